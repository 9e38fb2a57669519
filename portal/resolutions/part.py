"""The list of resolutions, one of them, and its signed paper."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.base import Refused
from hub.web.download import file_answer
from office.kit.files.content import kept_content
from office.kit.written import id_in
from office.publishing.petitions.public import named
from office.publishing.promises.public import promises
from office.publishing.resolutions import public
from office.publishing.sessions.public import session
from portal.council.frame import show_page
from portal.council.paging import Paged
from portal.kit.page import Page
from portal.resolutions.articles import parts_of
from portal.resolutions.filtering import FACETS, FORCES, Filters

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from portal.kit.visit import Visit


def every(visit: Visit) -> Response:
    with visit.office.connect() as connection:
        found = public.resolutions(connection, visit.now)
    filters = Filters(visit, found)
    values = {"filters": filters, "paged": Paged(visit, filters.found()), "total": len(found)}
    return show_page(visit, "resolutions/every.html", 200, facets=FACETS, forces=FORCES, **values)


def one(visit: Visit) -> Response:
    with visit.office.connect() as connection:
        it = _asked(connection, visit)
        values = _related(connection, it, visit.now)
        versions = public.versions(connection, it.key, visit.now)
    values |= {"versions": versions, "frozen": id_in(visit.query.get("version", ""))}
    return show_page(
        visit, "resolutions/one.html", 200, it=it, parts=parts_of(it.official), **values
    )


def paper(visit: Visit) -> Response:
    with visit.office.connect() as connection:
        it = _asked(connection, visit)
    if not it.pdf:
        raise Refused("doors.no_page")
    return file_answer(kept_content(visit.settings, it.pdf), f"{it.key}.pdf", inline=True)


def _asked(connection: Connection, visit: Visit) -> public.Resolution:
    version = id_in(visit.query.get("version", ""))
    if found := public.resolution(connection, visit.path["key"], visit.now, version):
        return found
    raise Refused("doors.no_page")


def _related(connection: Connection, it: public.Resolution, now: int) -> dict[str, object]:
    """A link leads only to what is public itself."""
    held = session(connection, it.session, now) if it.session else None
    item = held.item_by_id.get(it.item) if held else None
    promised = [one for one in promises(connection, now) if it.key in dict(one.articles)]
    return {
        "held": held,
        "vote": held and item and held.vote_by_id.get(item.vote),
        "promised": promised,
        "petitions": named(connection, (key for one in promised for key in one.petitions), now),
        "linked": {one.key for one in it.relations if public.versions(connection, one.key, now)},
    }


ROUTES = [
    Page("/resolutions", every, cache=10),
    Page("/resolutions/{key}", one, cache=10),
    Page("/resolutions/{key}/pdf", paper),
]
