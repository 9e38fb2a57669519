"""The page for one year of a register, with the tabs that lead to the other register."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Any

from sqlalchemy import ColumnElement, Connection, Select, Table, func, select

from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from hub.errors import NotFound
from hub.web.requests import PageRequest
from office.kit.formats import parse_id
from office.kit.forms.fields import YEARS
from office.kit.jobs import JobKind
from office.kit.jobs.display import recent_jobs
from office.kit.lists import Listing, ListPage
from office.kit.lists.listing import Selection
from office.kit.registry import implementations_of
from office.kit.rights import actor_of, may
from office.papers.registers.permissions import KEEP
from office.papers.registers.tabs import REGISTER_TABS, Tab

IN, OUT = "/office/incoming", "/office/outgoing"
WAITING, REFUSED = f"{OUT}/waiting", f"{OUT}/refused"


@dataclass(frozen=True, kw_only=True)
class Book(Listing):
    """A list in one fixed order, the newest entry first."""

    order: tuple[ColumnElement[Any], ...]

    def rows(self, selection: Selection) -> Select[Any]:
        """Select the entries that match the filters, always in `order`."""
        return select(self.table).where(self.where(selection)).order_by(*self.order)


def year_of(request: PageRequest) -> int:
    raw_value = request.path.get("year") or request.form.get("year")
    year = parse_id(raw_value) if raw_value else localtime(request.now).year
    if year not in YEARS:
        raise NotFound
    return year


def path_of(request: PageRequest, book: str, year: int) -> str:
    return book if year == localtime(request.now).year else f"{book}/year/{year}"


def count_of(connection: Connection, table: Table, *which: ColumnElement[bool]) -> int:
    return connection.scalar(select(func.count()).select_from(table).where(*which)) or 0


def page_of(
    request: PageRequest,
    book: Book,
    visible: ColumnElement[bool],
    jobs: Iterable[JobKind],
) -> dict[str, Any]:
    """Return the template values for `registers/book.html`."""
    year, column = year_of(request), book.table.c.year
    stored_years = request.db.scalars(select(column).distinct().where(column.is_not(None)))
    return {
        "year": year,
        "years": {
            listed_year: path_of(request, book.path, listed_year)
            for listed_year in sorted({*stored_years, year}, reverse=True)
        },
        "book": book.path,
        "jobs": recent_jobs(request.db, request, jobs),  # before the rows, which a job may add to
        "list": ListPage(request.db, request, replace(book, path=request.user.path), visible),
        "tabs": _tabs(request, year),
        "keeps": may(actor_of(request), KEEP, None),
        "today": localtime(request.now).date(),
    }


def _tabs(request: PageRequest, year: int) -> list[Tab]:
    """Return the tabs of all registers, that of incoming papers first."""
    tabs: list[Tab] = []
    for tabs_of in implementations_of(REGISTER_TABS):
        tabs += tabs_of(request.db, request, year)
    return sorted(tabs, key=lambda tab: not tab.path.startswith(IN))


def paper_mark(request: PageRequest) -> str:
    """Return the words that mark a sheet printed in a demonstration or rehearsal, or ""."""
    mark = request.site.mark()
    return text(LANGUAGES[0], f"office.paper_mark_{mark}") if mark else ""
