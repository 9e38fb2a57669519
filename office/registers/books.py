"""A year of a register as a page, under the tabs that lead to the other one."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import func, select

from hub.catalogue import LANGUAGES, text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.incoming.tables import READ, incoming
from office.kit.forms.fields import YEARS
from office.kit.jobs.telling import recent_jobs
from office.kit.lists import Listing, ListPage
from office.kit.rights import actor_of, may, permitted
from office.kit.written import id_in
from office.outgoing.flow import IN_BOOK, UNISSUED
from office.outgoing.sending import Delivery, with_delivery
from office.outgoing.tables import outgoing
from office.registers.rights import KEEP, OVERSEE

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from sqlalchemy import ColumnElement, Connection, Select, Table

    from hub.web.asking import Ask
    from office.kit.jobs import JobKind
    from office.kit.lists.listing import Selection

IN, OUT = "/office/incoming", "/office/outgoing"
WAITING, REFUSED = f"{OUT}/waiting", f"{OUT}/refused"


@dataclass(frozen=True, kw_only=True)
class Book(Listing):
    """A list in one fixed order, the newest entry first."""

    order: tuple[ColumnElement[Any], ...]

    def rows(self, selection: Selection) -> Select[Any]:
        return select(self.table).where(self.where(selection)).order_by(*self.order)


class Tab(NamedTuple):
    label: str
    path: str
    papers: int


def year_of(ask: Ask) -> int:
    typed = ask.path.get("year") or ask.form.get("year")
    year = id_in(typed) if typed else hall_time(ask.now).year
    if year not in YEARS:
        raise Refused("doors.no_page")
    return year


def path_of(ask: Ask, book: str, year: int) -> str:
    return book if year == hall_time(ask.now).year else f"{book}/year/{year}"


def count_of(connection: Connection, table: Table, *which: ColumnElement[bool]) -> int:
    return connection.scalar(select(func.count()).select_from(table).where(*which)) or 0


def page_of(
    connection: Connection,
    ask: Ask,
    book: Book,
    visible: ColumnElement[bool],
    jobs: Iterable[JobKind],
) -> dict[str, Any]:
    """Return what `registers/book.html` draws."""
    year, column = year_of(ask), book.table.c.year
    kept = connection.scalars(select(column).distinct().where(column.is_not(None)))
    return {
        "year": year,
        "years": {it: path_of(ask, book.path, it) for it in sorted({*kept, year}, reverse=True)},
        "book": book.path,
        "jobs": recent_jobs(connection, ask, jobs),  # before the rows, which a job may add to
        "list": ListPage(connection, ask, replace(book, path=ask.here.path), visible),
        "tabs": list(_tabs(connection, ask, year)),
        "keeps": may(actor_of(ask), KEEP, None),
        "today": hall_time(ask.now).date(),
    }


def _tabs(connection: Connection, ask: Ask, year: int) -> Iterator[Tab]:
    readable = permitted(actor_of(ask), READ, incoming)
    arrived = count_of(connection, incoming, incoming.c.year == year, readable)
    yield Tab("incoming.title", path_of(ask, IN, year), arrived)
    if not may(actor_of(ask), OVERSEE, None):
        return
    for label, path, which in (
        ("outgoing.title", path_of(ask, OUT, year), numbered_in(year)),
        ("outgoing.waiting", WAITING, outgoing.c.state.in_(UNISSUED)),
        ("outgoing.refused", REFUSED, with_delivery(Delivery.REFUSED)),
    ):
        yield Tab(label, path, count_of(connection, outgoing, which))


def numbered_in(year: int) -> ColumnElement[bool]:
    return outgoing.c.state.in_(IN_BOOK) & (outgoing.c.year == year)


def paper_mark(ask: Ask) -> str:
    """Return what a printed sheet says of a demonstration."""
    mark = ask.site.mark()
    return text(LANGUAGES[0], f"office.paper_mark_{mark}") if mark else ""
