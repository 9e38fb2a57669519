"""A year of the incoming register, on the screen and in print."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import false

from office.incoming.book import IMPORTER, UNDOING, clock_doubt, next_serial
from office.incoming.tables import READ, State, incoming
from office.kit.acts import act_key, changes_of, done_by
from office.kit.changes import change
from office.kit.lists import ListColumn
from office.kit.rendering import show
from office.kit.rights import actor_of, permitted
from office.kit.search.sources import Hit, joined
from office.registers.books import IN, Book, page_of, year_of
from office.registers.printing import Printer
from office.registers.rights import OVERSEE

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import ColumnElement, Connection
    from starlette.responses import Response

    from hub.web.asking import Ask

    Line = Mapping[Any, Any]

STATE = ListColumn("state", "registers.state", {it: f"incoming.state_{it}" for it in State})
BOOK = Book(
    path=IN,
    table=incoming,
    columns=(ListColumn("serial", "incoming.serial"),),
    filters=(STATE, *(ListColumn(it, f"incoming.{it}") for it in ("arrived", "sender"))),
    order=(incoming.c.number.desc(), incoming.c.serial.desc()),
)
PRINTED = {"arrived": 20, "serial": 13, "sender": 32, "notation": 34, "dated": 20, "heading": 57}
PRINTED |= {"handler": 28, "passed_on": 20, "receipt": 24, "note": 26}


def _lines(_: Connection, rows: list[Line], __: set[int], language: str) -> list[Line]:
    def line(row: Line) -> Line:
        returned = STATE.show(row["state"], language) if row["state"] == State.RETURNED else ""
        note = joined(returned, row["outcome"], row["note"])
        return {**row, "heading": row["title"], "note": note}

    return list(map(line, rows))


PRINTER = Printer(
    "incoming.printing",
    "incoming.book",
    BOOK,
    tuple(ListColumn(it, f"incoming.{it}") for it in PRINTED),
    OVERSEE,
    widths=tuple(PRINTED.values()),
    hidden=lambda _: false(),
    lines=_lines,
)
JOBS = (PRINTER.job, IMPORTER.job, UNDOING.job)


def readable(ask: Ask) -> ColumnElement[bool]:
    return permitted(actor_of(ask), READ, incoming)


def hit_of(row: Any) -> Hit:
    title = joined(row.notation and f"Số {row.notation}", row.title)
    facts = joined(f"Số đến {row.serial}/{row.year}", row.sender, row.handler, row.note)
    return Hit(title, f"{IN}/{row.id}", facts, day=row.arrived)


def book(ask: Ask) -> Response:
    visible = readable(ask) & (incoming.c.year == year_of(ask))
    with ask.site.office.connect() as connection:
        values = page_of(connection, ask, BOOK, visible, JOBS)
        values |= {
            "following": next_serial(connection, values["today"].year),
            "doubt": values["keeps"] and clock_doubt(connection, values["today"]),
            "drafts": IMPORTER.waiting(connection, ask),
            "done": done_by(connection, ask, incoming),
        }
    return show(ask, "incoming/book.html", importer=IMPORTER, **values)


def undo_import(ask: Ask) -> Response:
    with change(ask.site.office, ask.by, ask.now) as c:
        made = changes_of(c.connection, ask.form.get("undo", ""), ask.session.person)
        UNDOING.start(c, ask, "undo", made, size=1)
    return ask.go(f"{IN}?done={act_key(ask)}")
