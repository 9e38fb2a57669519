"""All issued resolutions with their state on a day, one of them, and the search for them."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any
from urllib.parse import urlencode

from msgspec import convert
from sqlalchemy import select

from hub.clock import localtime
from hub.meeting.agenda.purposes import plain
from hub.meeting.base import UserError
from office.kit.files.content import send_file
from office.kit.formats import parse_id, to_iso_date
from office.kit.hooks import Slot
from office.kit.paging import PAGE_SIZE, Paginator
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.search.sources import Hit, TableSearch, joined
from office.official.document import Official
from office.outgoing.operations import State
from office.outgoing.tables import outgoing
from office.record.resolutions.effect import NUMBERED, Effects
from office.record.resolutions.store import ISSUED, path_of, rows_where
from office.record.resolutions.tables import resolutions, texts
from office.record.resolutions.text.pieces import Piece

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest

STATES = ("in_force", "amended", "not_yet", "expired", "replaced", "annulled", "void")


def every(request: PageRequest) -> Response:
    if "from" in request.query:  # released addresses count rows instead of pages
        query = dict(request.query)
        query["page"] = str(parse_id(query.pop("from")) // PAGE_SIZE + 1)
        return request.redirect(f"{request.user.path}?{urlencode(query)}")
    with request.site.office.connect() as connection:
        effects = Effects(connection)
    day, error = _day(request)
    words, state = set(plain(request.query.get("q", "")[:200]).split()), request.query.get("state")
    listed = [
        resolution
        for resolution in effects.issued.values()
        if words <= set(plain(f"{resolution.notation} {resolution.title}").split())
        and (not state or state == effects.state(resolution, day))
    ]
    older = [name for name in effects.older() if words <= set(plain(name[0]).split())]
    paginator = Paginator(request, len(listed))
    values = {"listed": paginator.slice(listed), "older": older}
    paging = {"paginator": paginator, "states": STATES, "asked": request.query}
    shown = {"effects": effects, "on": day, "refusal": error}
    return render(request, "resolutions/issued.html", **values, **paging, **shown)


def index(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        row, effects = _get_resolution(connection, request), Effects(connection)
    day, error = _day(request)
    values = {"row": row, "one": effects.issued[row.id], "effects": effects, "on": day}
    own = {"pieces": _pieces(row), "work": path_of(row.session, row.item), "refusal": error}
    values["sections"] = load_sections(
        request, Slot.RESOLUTION, f"resolution:{row.session}:{row.item}"
    )
    return render(request, "resolutions/one_issued.html", **values, **own)


def signed(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        row = _get_resolution(connection, request)
    if not row.pdf or row.state != State.ISSUED:
        raise UserError("doors.no_page")
    return send_file(request, row.pdf, f"{row.notation.replace('/', '-')}.pdf", inline=True)


def _get_resolution(connection: Connection, request: PageRequest) -> Row[Any]:
    rows = rows_where(connection, (resolutions.c.id == parse_id(request.path["id"])) & NUMBERED)
    if not rows:
        raise UserError("doors.no_page")
    return rows[0]


def _day(request: PageRequest) -> tuple[date, UserError | None]:
    today = localtime(request.now).date()
    try:
        return date.fromisoformat(
            to_iso_date(request.query.get("day", "")) or today.isoformat()
        ), None
    except UserError as error:
        return today, error


def _pieces(row: Row[Any]) -> list[Piece]:
    if not row.locked:
        return []
    official = convert(row.locked, Official)
    annexed = (block for annex in official.annexes for block in annex.blocks)
    return [Piece(f"p{at}", block) for at, block in enumerate((*official.blocks, *annexed))]


def _hit(row: Row[Any]) -> Hit:
    words = " ".join(piece.text for piece in _pieces(row))
    return Hit(joined(row.notation, row.title), f"{ISSUED}/{row.id}", words, day=row.day)


def _findable(request: PageRequest) -> ColumnElement[bool]:
    papers = resolutions.join(outgoing, outgoing.c.id == resolutions.c.paper)
    return texts.c.id.in_(select(resolutions.c.id).select_from(papers).where(NUMBERED))


SEARCH = TableSearch("resolutions.noun", texts, _hit, _findable)
