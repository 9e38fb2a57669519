"""All issued resolutions with their state on a day, one of them, and the search for them."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from msgspec import convert
from sqlalchemy import select

from hub.clock import hall_time
from hub.meeting.agenda.purposes import plain
from hub.meeting.base import Refused
from office.kit.files.content import send_file
from office.kit.rendering import show
from office.kit.search.sources import Hit, TableSearch, joined
from office.kit.written import id_in, iso_day
from office.official.document import Official
from office.outgoing.flow import State
from office.outgoing.tables import outgoing
from office.record.resolutions.effect import NUMBERED, Effects
from office.record.resolutions.records import ISSUED, path_of, rows_where
from office.record.resolutions.tables import resolutions, texts
from office.record.resolutions.text.pieces import Piece
from office.tasks.giving.given import given_for

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask

STATES = ("in_force", "amended", "not_yet", "expired", "replaced", "annulled", "void")
PAGE = 50


def every(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        effects = Effects(connection)
    day, refusal = _day(ask)
    words, state = set(plain(ask.query.get("q", "")[:200]).split()), ask.query.get("state")
    listed = [
        one
        for one in effects.issued.values()
        if words <= set(plain(f"{one.notation} {one.title}").split())
        and (not state or state == effects.state(one, day))
    ]
    older = [name for name in effects.older() if words <= set(plain(name[0]).split())]
    start = id_in(ask.query.get("from", ""))
    values = {"listed": listed[start : start + PAGE], "count": len(listed), "older": older}
    paging = {"start": start, "size": PAGE, "states": STATES, "asked": ask.query}
    shown = {"effects": effects, "on": day, "refusal": refusal}
    return show(
        ask, "resolutions/issued.html", 400 if refusal else 200, **values, **paging, **shown
    )


def front(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row, effects = _asked(connection, ask), Effects(connection)
    day, refusal = _day(ask)
    values = {"row": row, "one": effects.issued[row.id], "effects": effects, "on": day}
    own = {"pieces": _pieces(row), "work": path_of(row.session, row.item), "refusal": refusal}
    values["given"] = given_for(ask, f"resolution:{row.session}:{row.item}", in_parts=True)
    return show(ask, "resolutions/one_issued.html", 400 if refusal else 200, **values, **own)


def signed(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row = _asked(connection, ask)
    if not row.pdf or row.state != State.ISSUED:
        raise Refused("doors.no_page")
    return send_file(ask, row.pdf, f"{row.notation.replace('/', '-')}.pdf", inline=True)


def _asked(connection: Connection, ask: Ask) -> Row[Any]:
    rows = rows_where(connection, (resolutions.c.id == id_in(ask.path["id"])) & NUMBERED)
    if not rows:
        raise Refused("doors.no_page")
    return rows[0]


def _day(ask: Ask) -> tuple[date, Refused | None]:
    today = hall_time(ask.now).date()
    try:
        return date.fromisoformat(iso_day(ask.query.get("day", "")) or today.isoformat()), None
    except Refused as refusal:
        return today, refusal


def _pieces(row: Row[Any]) -> list[Piece]:
    if not row.locked:
        return []
    official = convert(row.locked, Official)
    annexed = (block for annex in official.annexes for block in annex.blocks)
    return [Piece(f"p{at}", block) for at, block in enumerate((*official.blocks, *annexed))]


def _hit(row: Row[Any]) -> Hit:
    words = " ".join(piece.text for piece in _pieces(row))
    return Hit(joined(row.notation, row.title), f"{ISSUED}/{row.id}", words, day=row.day)


def _findable(ask: Ask) -> ColumnElement[bool]:
    papers = resolutions.join(outgoing, outgoing.c.id == resolutions.c.paper)
    return texts.c.id.in_(select(resolutions.c.id).select_from(papers).where(NUMBERED))


SEARCH = TableSearch("resolutions.noun", texts, _hit, _findable)
