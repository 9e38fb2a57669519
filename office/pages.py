"""All pages of the office: each slice brings its own, the table says who sees which."""

from __future__ import annotations

from typing import TYPE_CHECKING

from starlette.routing import Mount
from starlette.staticfiles import StaticFiles

from office.accounts import devices, displays
from office.accounts import people as accounts
from office.kit.rendering import STATIC
from office.session.details import pages as details
from office.session.groups import pages as groups
from office.session.importing.pages import ImportPages
from office.session.paper import counts, desk_counts, sheet_counts
from office.session.paper import pages as paper
from office.session.people import card_pages
from office.session.people import pages as people
from office.session.questioning import pages as questioning
from office.session.recordings import pages as recordings
from office.session.rehearsing.pages import RehearsalPages
from office.session.seats.pages import SeatPages
from office.session.settings import pages as settings
from office.session.start import pages as start
from office.session.what_if import pages as what_if

if TYPE_CHECKING:
    from starlette.routing import BaseRoute, Route

UPLOADS: tuple[str, ...] = (
    "/office/import",
    "/office/import/{upload}/store",
    "/office/sessions/{session}/seats/plan",
)


def office_pages() -> list[Route]:
    """Return the pages with what they keep between two looks."""
    return [
        *start.ROUTES,
        *details.ROUTES,
        *RehearsalPages().routes(),
        *ImportPages().routes(),
        *settings.ROUTES,
        *people.ROUTES,
        *card_pages.ROUTES,
        *SeatPages().routes(),
        *paper.ROUTES,
        *sheet_counts.ROUTES,
        *counts.ROUTES,
        *desk_counts.ROUTES,
        *what_if.ROUTES,
        *questioning.ROUTES,
        *groups.ROUTES,
        *recordings.ROUTES,
    ]


def office_routes() -> list[BaseRoute]:
    """Return the routes; they need `app.state.site`, and `guard.protection` before them."""
    return [
        Mount("/static/office", StaticFiles(directory=STATIC)),
        *office_pages(),
        *accounts.ROUTES,
        *devices.ROUTES,
        *displays.ROUTES,
    ]
