"""The council's emblem and its statement of accessibility."""

from __future__ import annotations

from typing import TYPE_CHECKING

from starlette.responses import Response

from hub.meeting.base import Refused
from office.kit.files.content import read_kept
from office.publishing.look.public import look_of
from portal.council.frame import show_page
from portal.kit.page import Page

if TYPE_CHECKING:
    from portal.kit.visit import Visit


def emblem(visit: Visit) -> Response:
    with visit.office.connect() as connection:
        digest = look_of(connection).emblem
    if not digest:
        raise Refused("doors.no_page")
    lasting = {"cache-control": "max-age=86400"}  # pages name it with its digest
    return Response(read_kept(visit.settings, digest), headers=lasting, media_type="image/png")


def accessibility(visit: Visit) -> Response:
    return show_page(visit, "council/accessibility.html")


ROUTES = [Page("/emblem.png", emblem, cache=10), Page("/accessibility", accessibility, cache=10)]
