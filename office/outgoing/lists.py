"""The outgoing register's three tabs, its strip with the next numbers, and its printed form."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from typing import TYPE_CHECKING, Any

from sqlalchemy import case, func, select

from hub.clock import localtime
from hub.web.rendering import may_see
from office.kit.hooks import Tab
from office.kit.lists import ListColumn
from office.kit.lists.listing import TitledColumn
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.outgoing.issuers import issuer_names
from office.outgoing.operations import IN_BOOK, UNISSUED, State
from office.outgoing.queries import hidden, known, lines_of
from office.outgoing.recipients import Delivery, with_delivery
from office.outgoing.series import (
    NORMATIVE,
    RESOLUTION,
    TYPE_CODES,
    body_of,
    clock_doubt,
    next_number,
    series_of,
)
from office.outgoing.tables import outgoing
from office.registers.books import OUT, REFUSED, WAITING, Book, count_of, page_of, path_of, year_of
from office.registers.exports import Printer
from office.registers.permissions import OVERSEE

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from sqlalchemy import ColumnElement, Connection
    from starlette.responses import Response

    from hub.web.requests import PageRequest

KINDS = {value: f"outgoing.type_{value}" for value in TYPE_CODES if value != NORMATIVE}
ISSUER = TitledColumn("series", "outgoing.body")


class OutgoingBook(Book):
    """Its filter `series` takes issuing bodies, and matches all their series."""

    def condition(self, name: str, values: tuple[str, ...]) -> ColumnElement[bool]:
        if name == ISSUER.name:
            values = tuple(series_of(body, type) for body in values for type in TYPE_CODES)
        return super().condition(name, values)

    def options(self, connection: Connection, name: str, visible: ColumnElement[bool]) -> list[str]:
        values = super().options(connection, name, visible)
        return sorted(set(map(body_of, values))) if name == ISSUER.name else values


BOOK = OutgoingBook(
    path=OUT,
    table=outgoing,
    columns=(ListColumn("notation", "outgoing.notation"),),
    filters=(
        ListColumn("kind", "outgoing.type", KINDS),
        ListColumn("day", "outgoing.day"),
        ListColumn("signer", "outgoing.signer"),
        ISSUER,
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
    tuple(ListColumn(value, f"outgoing.printed_{value}") for value in PRINTED),
    OVERSEE,
    widths=tuple(PRINTED.values()),
    hidden=hidden,
    lines=lines_of,
)
NAMED_SERIES = 3


def numbered_in(year: int) -> ColumnElement[bool]:
    return outgoing.c.state.in_(IN_BOOK) & (outgoing.c.year == year)


def tabs(connection: Connection, request: PageRequest, year: int) -> Iterator[Tab]:
    if not may(actor_of(request), OVERSEE, None):
        return
    listed = known(request)
    for label, path, condition in (
        ("outgoing.title", path_of(request, OUT, year), numbered_in(year)),
        ("outgoing.waiting", WAITING, outgoing.c.state.in_(UNISSUED) & listed),
        ("outgoing.refused", REFUSED, with_delivery(Delivery.REFUSED) & listed),
    ):
        yield Tab(label, path, count_of(connection, outgoing, condition))


def book(request: PageRequest) -> Response:
    return _render_page(request, BOOK, numbered_in(year_of(request)), "book")


def waiting_context(
    request: PageRequest, signable: Collection[int], first: Collection[int]
) -> dict[str, Any]:
    """List the unissued papers that the user sees in the register or, by these ids, as a signer."""
    own = outgoing.c.id.in_(signable)
    queue = replace(QUEUE, order=(case((outgoing.c.id.in_(first), 0), else_=1), *QUEUE.order))
    if may_see(request.site, request.user, OUT):
        which = (outgoing.c.state.in_(UNISSUED) & known(request)) | own
        return _context(request, queue, which, hidden(request) & ~own)
    return _context(request, queue, own, ~own) | {"tabs": [], "years": {}, "keeps": False}


def refused(request: PageRequest) -> Response:
    return _render_page(request, BOOK, with_delivery(Delivery.REFUSED) & known(request), "refused")


def _render_page(
    request: PageRequest, listed: Book, which: ColumnElement[bool], tab: str
) -> Response:
    context = _context(request, listed, which, hidden(request))
    return render(request, "outgoing/book.html", tab=tab, signable={}, **context)


def _context(
    request: PageRequest, listed: Book, which: ColumnElement[bool], unseen: ColumnElement[bool]
) -> dict[str, Any]:
    visible = which & ~unseen if listed.selection(request.query).words else which
    with request.site.office.connect() as connection:
        values = page_of(
            connection, request, _with_issuers(connection, request, listed), visible, [PRINTER.job]
        )
        rows = values["list"].rows
        among = outgoing.c.id.in_([row["id"] for row in rows])
        withheld = set(connection.scalars(select(outgoing.c.id).where(among, unseen)))
        values["lines"] = lines_of(connection, rows, withheld, request.user.language)
        values |= _strip(connection, request, ~unseen)
    return values


def _with_issuers(connection: Connection, request: PageRequest, listed: Book) -> Book:
    named = replace(ISSUER, titles=issuer_names(connection, request.user.language, date.min))
    return replace(listed, filters=tuple(named if one is ISSUER else one for one in listed.filters))


def print_book(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        listing = _with_issuers(connection, request, BOOK)
    return replace(PRINTER, listing=listing).start(request)


def _strip(
    connection: Connection, request: PageRequest, seen: ColumnElement[bool]
) -> dict[str, Any]:
    today, state, series = localtime(request.now).date(), outgoing.c.state, outgoing.c.series
    ready = select(state, series, func.count(), func.min(outgoing.c.id)).group_by(state, series)
    rows = connection.execute(ready.where(seen, state.in_((State.SIGNED, State.ENTERED)))).all()
    signed = [row for row in rows if row.state == State.SIGNED]
    named = sorted({row.series for row in signed or rows}) or [NORMATIVE, RESOLUTION]
    doubts = (clock_doubt(connection, entry, today) for entry in named)
    return {
        "signed": bool(signed),
        "ready": sum(row[2] for row in signed or rows),
        "entered": sum(row[2] for row in rows if row not in signed) if signed else 0,
        "first": min((row[3] for row in rows), default=0),
        "numbers": [
            next_number(connection, entry, today).notation for entry in named[:NAMED_SERIES]
        ],
        "doubt": next(filter(None, doubts), None),
    }
