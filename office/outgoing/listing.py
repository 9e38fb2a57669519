"""The outgoing register's three tabs, its strip with the next numbers, and its printed form."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.clock import hall_time
from office.kit.lists import ListColumn
from office.kit.rendering import show
from office.outgoing.flow import UNISSUED, State
from office.outgoing.reading import hidden, lines_of
from office.outgoing.sending import Delivery, with_delivery
from office.outgoing.series import NORMATIVE, RESOLUTION, TYPE_CODES, clock_doubt, next_number
from office.outgoing.tables import outgoing
from office.registers.books import OUT, Book, numbered_in, page_of, year_of
from office.registers.printing import Printer
from office.registers.rights import OVERSEE

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection
    from starlette.responses import Response

    from hub.web.asking import Ask

KINDS = {it: f"outgoing.type_{it}" for it in TYPE_CODES if it != NORMATIVE}
BOOK = Book(
    path=OUT,
    table=outgoing,
    columns=(ListColumn("notation", "outgoing.notation"),),
    filters=(
        ListColumn("kind", "outgoing.type", KINDS),
        ListColumn("day", "outgoing.day"),
        ListColumn("signer", "outgoing.signer"),
    ),
    order=(outgoing.c.day.desc(), outgoing.c.series, outgoing.c.number.desc(), outgoing.c.id),
)
QUEUE = replace(BOOK, filters=(BOOK.filters[0], BOOK.filters[2]), order=(outgoing.c.id,))
PRINTED = {"notation": 33, "day": 20, "heading": 54, "signer": 25, "to": 37, "kept_by": 20}
PRINTED |= {"copies": 13, "sent_on": 20, "receipts": 32, "remarks": 22}
PRINTER = Printer(
    "outgoing.printing",
    "outgoing.book",
    BOOK,
    tuple(ListColumn(it, f"outgoing.printed_{it}") for it in PRINTED),
    OVERSEE,
    widths=tuple(PRINTED.values()),
    hidden=hidden,
    lines=lines_of,
)
NAMED_SERIES = 3


def book(ask: Ask) -> Response:
    return _show(ask, BOOK, numbered_in(year_of(ask)), "book")


def waiting(ask: Ask) -> Response:
    return _show(ask, QUEUE, outgoing.c.state.in_(UNISSUED), "waiting")


def refused(ask: Ask) -> Response:
    return _show(ask, BOOK, with_delivery(Delivery.REFUSED), "refused")


def _show(ask: Ask, listed: Book, which: ColumnElement[bool], tab: str) -> Response:
    unseen = hidden(ask)
    visible = which & ~unseen if listed.selection(ask.query).words else which
    with ask.site.office.connect() as connection:
        values = page_of(connection, ask, listed, visible, [PRINTER.job])
        rows = values["list"].rows
        among = outgoing.c.id.in_([row["id"] for row in rows])
        withheld = set(connection.scalars(select(outgoing.c.id).where(among, unseen)))
        values["lines"] = lines_of(connection, rows, withheld, ask.here.language)
        values |= _strip(connection, ask, ~unseen)
    return show(ask, "outgoing/book.html", tab=tab, **values)


def _strip(connection: Connection, ask: Ask, seen: ColumnElement[bool]) -> dict[str, Any]:
    today, state, series = hall_time(ask.now).date(), outgoing.c.state, outgoing.c.series
    ready = select(state, series, func.count(), func.min(outgoing.c.id)).group_by(state, series)
    found = connection.execute(ready.where(seen, state.in_((State.SIGNED, State.ENTERED)))).all()
    signed = [row for row in found if row.state == State.SIGNED]
    named = sorted({row.series for row in signed or found}) or [NORMATIVE, RESOLUTION]
    doubts = (clock_doubt(connection, one, today) for one in named)
    return {
        "signed": bool(signed),
        "ready": sum(row[2] for row in signed or found),
        "entered": sum(row[2] for row in found if row not in signed) if signed else 0,
        "first": min((row[3] for row in found), default=0),
        "numbers": [next_number(connection, it, today).notation for it in named[:NAMED_SERIES]],
        "doubt": next(filter(None, doubts), None),
    }
