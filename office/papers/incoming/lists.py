"""A year of the incoming register, on the screen and in print."""

from collections.abc import Iterator
from typing import Any

from sqlalchemy import ColumnElement, Connection, Row, false
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.kit.acts import get_action_summary, submission_key, undoable_changes
from office.kit.changes import change
from office.kit.lists import ListColumn
from office.kit.rendering import render
from office.kit.rights import actor_of, permitted
from office.kit.search.sources import Hit, joined
from office.papers.incoming.book import IMPORTER, UNDOING, clock_doubt, next_serial
from office.papers.incoming.tables import READ, IncomingPaper, State, incoming
from office.papers.registers.books import IN, Book, count_of, page_of, path_of, year_of
from office.papers.registers.exports import Printer
from office.papers.registers.permissions import OVERSEE
from office.papers.registers.tabs import Tab

STATE = ListColumn(
    "state", "registers.state", {state: f"incoming.state_{state}" for state in State}
)
BOOK = Book(
    path=IN,
    table=incoming,
    columns=(ListColumn("serial", "incoming.serial"),),
    filters=(STATE, *(ListColumn(value, f"incoming.{value}") for value in ("arrived", "sender"))),
    order=(incoming.c.number.desc(), incoming.c.serial.desc()),
)
PRINTED = {"arrived": 20, "serial": 13, "sender": 32, "notation": 34, "dated": 20, "heading": 57}
PRINTED |= {"handler": 28, "passed_on": 20, "receipt": 24, "note": 26}


class _PrintedEntry(IncomingPaper, frozen=True):
    heading: str


def _entries(
    _: Connection, papers: list[IncomingPaper], __: set[int], language: str
) -> list[_PrintedEntry]:
    """Return the papers as they are printed. The note also says what became of each."""

    def line(paper: IncomingPaper) -> _PrintedEntry:
        returned = STATE.show(paper.state, language) if paper.state == State.RETURNED else ""
        note = joined(returned, paper.outcome, paper.note)
        values = paper.as_dict()
        values["note"] = note
        return _PrintedEntry(**values, heading=paper.title)

    return list(map(line, papers))


PRINTER = Printer(
    "incoming.printing",
    "incoming.book",
    BOOK,
    tuple(ListColumn(value, f"incoming.{value}") for value in PRINTED),
    OVERSEE,
    widths=tuple(PRINTED.values()),
    record=IncomingPaper,
    hidden=lambda _: false(),
    lines=_entries,
)
JOBS = (PRINTER.job, IMPORTER.job, UNDOING.job)


def readable(request: PageRequest) -> ColumnElement[bool]:
    return permitted(actor_of(request), READ, incoming)


def hit_of(row: Row[Any]) -> Hit:
    paper = IncomingPaper.from_row(row)
    returned = STATE.show(paper.state, "vi") if paper.state == State.RETURNED else ""
    title = joined(returned, paper.notation and f"Số {paper.notation}", paper.title)
    facts = joined(f"Số đến {paper.serial}/{paper.year}", paper.sender, paper.handler, paper.note)
    return Hit(title, f"{IN}/{paper.id}", facts, day=paper.arrived)


def tabs(connection: Connection, request: PageRequest, year: int) -> Iterator[Tab]:
    count = count_of(connection, incoming, incoming.c.year == year, readable(request))
    yield Tab("incoming.title", path_of(request, IN, year), count)


def book(request: PageRequest) -> Response:
    visible = readable(request) & (incoming.c.year == year_of(request))
    values = page_of(request, BOOK, visible, JOBS)
    values |= {
        "following": next_serial(request.db, values["today"].year),
        "doubt": values["keeps"] and clock_doubt(request.db, values["today"]),
        "drafts": IMPORTER.waiting(request.db, request),
        "done": get_action_summary(request.db, request, incoming),
    }
    return render(request, "incoming/book.html", importer=IMPORTER, **values)


def undo_import(request: PageRequest) -> Response:
    with change(request.site.office, request.acting_user, request.now) as tx:
        changes = undoable_changes(
            tx.connection, request.form.get("undo", ""), request.session.person
        )
        UNDOING.start(tx, request, "undo", changes, size=1)
    return request.redirect(f"{IN}?done={submission_key(request)}")
