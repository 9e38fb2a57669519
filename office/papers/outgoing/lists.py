"""The outgoing register's three tabs, its strip with the next numbers, and its printed form.

The tabs list the numbered papers, those that wait, and those that a recipient refused.
"""

from collections.abc import Collection, Iterator
from dataclasses import replace
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Connection, case, func, select
from starlette.responses import Response

from hub.clock import localtime
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.kit.database.records import Record, fetch_all
from office.kit.lists import ListColumn
from office.kit.lists.listing import TitledColumn
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.papers.outgoing.issuers import issuer_names
from office.papers.outgoing.operations import IN_BOOK, UNISSUED, State
from office.papers.outgoing.queries import entries_of, hidden, known
from office.papers.outgoing.recipients import Delivery, with_delivery
from office.papers.outgoing.series import (
    NORMATIVE,
    RESOLUTION,
    TYPE_CODES,
    body_of,
    clock_doubt,
    next_number,
    series_of,
)
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.registers.books import (
    OUT,
    REFUSED,
    WAITING,
    Book,
    count_of,
    page_of,
    path_of,
    year_of,
)
from office.papers.registers.exports import Printer
from office.papers.registers.permissions import OVERSEE
from office.papers.registers.tabs import Tab

KINDS = {value: f"outgoing.type_{value}" for value in TYPE_CODES if value != NORMATIVE}
ISSUER = TitledColumn("series", "outgoing.body")


class OutgoingBook(Book):
    """The register's list. Its filter `series` takes issuing bodies, and matches their series."""

    def condition(self, name: str, values: tuple[str, ...]) -> ColumnElement[bool]:
        """Return a filter's condition. The chosen issuing bodies stand for all their series."""
        if name == ISSUER.name:
            values = tuple(series_of(body, type) for body in values for type in TYPE_CODES)
        return super().condition(name, values)

    def options(self, connection: Connection, name: str, visible: ColumnElement[bool]) -> list[str]:
        """Return the values to offer in a filter's menu: for `series`, the issuing bodies."""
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
    record=OutgoingPaper,
    hidden=hidden,
    lines=entries_of,
)
NAMED_SERIES = 3


def numbered_in(year: int) -> ColumnElement[bool]:
    """Match the papers that got a number in this year, annulled or not."""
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
    """Return the template values for the list of unissued papers.

    It has those that the user sees in the register, and the ids in `signable`, which they see as a
    signer. The ids in `first` come first.
    """
    as_signer = outgoing.c.id.in_(signable)
    queue = replace(QUEUE, order=(case((outgoing.c.id.in_(first), 0), else_=1), *QUEUE.order))
    if may_see(request.site, request.user, OUT):
        which = (outgoing.c.state.in_(UNISSUED) & known(request)) | as_signer
        return _context(request, queue, which, hidden(request) & ~as_signer)
    return _context(request, queue, as_signer, ~as_signer) | {
        "tabs": [],
        "years": {},
        "keeps": False,
    }


def refused(request: PageRequest) -> Response:
    return _render_page(request, BOOK, with_delivery(Delivery.REFUSED) & known(request), "refused")


def _render_page(
    request: PageRequest, listed: Book, which: ColumnElement[bool], tab: str
) -> Response:
    context = _context(request, listed, which, hidden(request))
    return render(request, "outgoing/book.html", tab=tab, signable={}, **context)


def _context(
    request: PageRequest, listed: Book, which: ColumnElement[bool], withheld: ColumnElement[bool]
) -> dict[str, Any]:
    """Return the template values for a list of the papers that match `which`.

    A paper that matches `withheld` shows only its number, and no search for words finds it.
    """
    visible = which & ~withheld if listed.selection(request.query).words else which
    values = page_of(request, _with_issuers(request, listed), visible, [PRINTER.job])
    papers = [OutgoingPaper.from_mapping(row) for row in values["list"].rows]
    among = outgoing.c.id.in_([paper.id for paper in papers])
    withheld_ids = set(request.db.scalars(select(outgoing.c.id).where(among, withheld)))
    values["lines"] = entries_of(request.db, papers, withheld_ids, request.user.language)
    values |= _next_step_values(request, ~withheld)
    return values


def _with_issuers(request: PageRequest, listed: Book) -> Book:
    named = replace(ISSUER, titles=issuer_names(request.db, request.user.language, date.min))
    return replace(
        listed, filters=tuple(named if column is ISSUER else column for column in listed.filters)
    )


def print_book(request: PageRequest) -> Response:
    listing = _with_issuers(request, BOOK)
    return replace(PRINTER, listing=listing).start(request)


class _ReadyCount(Record, frozen=True):
    state: str
    series: str
    papers: int
    first_id: int


def _next_step_values(request: PageRequest, visible: ColumnElement[bool]) -> dict[str, Any]:
    """Return the template values that say how many papers wait for a number, and which is next.

    Signed papers come first. Entered ones are offered only when none of those waits.
    """
    today, state, series = localtime(request.now).date(), outgoing.c.state, outgoing.c.series
    query = select(
        state, series, func.count().label("papers"), func.min(outgoing.c.id).label("first_id")
    )
    query = query.where(visible, state.in_((State.SIGNED, State.ENTERED))).group_by(state, series)
    groups = fetch_all(request.db, _ReadyCount, query)
    signed = [group for group in groups if group.state == State.SIGNED]
    offered = signed or groups
    named = sorted({group.series for group in offered}) or [NORMATIVE, RESOLUTION]
    doubts = (clock_doubt(request.db, key, today) for key in named)
    return {
        "signed": bool(signed),
        "ready": sum(group.papers for group in offered),
        "entered": sum(group.papers for group in groups if group not in offered),
        "first": min((group.first_id for group in groups), default=0),
        "numbers": [next_number(request.db, key, today).notation for key in named[:NAMED_SERIES]],
        "doubt": next(filter(None, doubts), None),
    }
