"""The list of resolutions, one of them, and its signed paper."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.base import Refused
from hub.web.download import file_answer
from office.documents.compare.rules import merged_words
from office.kit.files.content import kept_content
from office.kit.written import id_in
from office.publishing.petitions.public import named
from office.publishing.promises.public import promises
from office.publishing.resolutions import public
from office.publishing.resolutions.comparing import passages, text_of
from office.publishing.sessions.public import session
from portal.council.frame import show_page
from portal.council.paging import Paged
from portal.kit.page import Page
from portal.resolutions.articles import changed_places, parts_of, place_name
from portal.resolutions.filtering import FACETS, FORCES, Filters

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from portal.kit.visit import Visit

DRAWING = {it.__name__: it for it in (merged_words, text_of, changed_places, place_name)}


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
    chosen = _text_named(visit, it, "text")
    texts = it.texts[: chosen or None]
    values |= {"parts": parts_of(texts, marked=not chosen), "chosen": chosen}
    in_force = (one for one in reversed(it.texts) if one.since <= visit.today)
    values["applying"] = next(in_force, None) if it.force == "amended" else None
    values["included"] = [one.key for one in texts]
    return show_page(visit, "resolutions/one.html", 200, it=it, **DRAWING | values)


def compare(visit: Visit) -> Response:
    with visit.office.connect() as connection:
        it = _asked(connection, visit)
        linked = _linked(connection, it, visit.now)
    if len(texts := it.texts) < 2:
        raise Refused("doors.no_page")
    sides = _text_named(visit, it, "old") or 1, _text_named(visit, it, "new") or len(texts)
    span = texts[min(sides) - 1 : max(sides)]
    return show_page(
        visit, "resolutions/compare.html", 200, it=it, old=span[0], new=span[-1], linked=linked,
        changed=[one for one in passages(span) if one.by],
        frozen=id_in(visit.query.get("version", "")), **DRAWING,
    )  # fmt: skip


def _text_named(visit: Visit, it: public.Resolution, name: str) -> int:
    """Texts count from 1, the one as issued; 0 if none is named."""
    if (number := id_in(visit.query.get(name, ""))) > len(it.texts):
        raise Refused("doors.no_page")
    return number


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
        "linked": _linked(connection, it, now),
    }


def _linked(connection: Connection, it: public.Resolution, now: int) -> set[str]:
    return {one.key for one in it.relations if public.versions(connection, one.key, now)}


ROUTES = [
    Page("/resolutions", every, cache=10),
    Page("/resolutions/{key}", one, cache=10),
    Page("/resolutions/{key}/compare", compare, cache=10),
    Page("/resolutions/{key}/pdf", paper),
]
