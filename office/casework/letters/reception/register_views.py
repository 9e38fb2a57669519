"""Shows a year of the register of citizens' visits as a page, or sends it as PDF or XLSX."""

from collections.abc import Iterator
from functools import partial
from typing import Any

from sqlalchemy import select
from starlette.responses import Response

from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.casework.letters.reception import register
from office.casework.letters.reception.papers import register_file
from office.casework.letters.reception.paths import REGISTER
from office.casework.letters.reception.register import EntryWithLetter
from office.casework.letters.reception.tables import entries
from office.kit.database.records import fetch_all, fetch_first
from office.kit.download import download, make_file
from office.kit.lists import ListPage
from office.kit.lists.listing import Selection
from office.kit.rendering import render
from office.kit.text import format_timestamp
from office.papers.registers.books import paper_mark, path_of, year_of

HEADINGS = (
    *("reception.number", "reception.day", "reception.who", "reception.id_number"),
    *("reception.content", "reception.kind", "reception.people", "reception.host"),
    *("reception.result", "reception.note"),
)


def page(request: PageRequest) -> Response:
    year = year_of(request)
    book = register.listing(request, request.user.path, year)
    of_year = book.table.c.year == year
    listed = ListPage(request.db, request, book, of_year)
    late = select(book.table).where(of_year, book.table.c.standing == "late")
    longest = fetch_first(request.db, EntryWithLetter, late.order_by(book.table.c.due).limit(1))
    years = {
        *request.db.scalars(select(entries.c.year).distinct()),
        localtime(request.now).year,
    }
    shown = register.shown_entries(request, map(EntryWithLetter.from_mapping, listed.rows))
    values: dict[str, Any] = {"list": listed, "entries": shown, "year": year, "longest": longest}
    values["years"] = {other: path_of(request, REGISTER, other) for other in sorted(years - {year})}
    return render(request, "reception/register.html", today=localtime(request.now).date(), **values)


def as_file(request: PageRequest) -> Response:
    """Send a year of the register as PDF or XLSX.

    It is made while the user waits: a stored copy would keep a name that is protected later.
    """
    year, language = year_of(request), request.user.language
    kind = "xlsx" if request.query.get("format") == "xlsx" else "pdf"
    book = register.listing(request, REGISTER, year)
    selection = book.selection(request.query)
    query = book.rows(selection).where(book.table.c.year == year)
    shown = register.shown_entries(request, fetch_all(request.db, EntryWithLetter, query))
    title = text(language, "reception.register_of", year=year)
    table = [
        [text(language, value) for value in HEADINGS],
        *(_cells(entry, language) for entry in shown[::-1]),
    ]
    heading = title, " · ".join(filter(None, _notes(request, book, selection)))
    content = make_file(register_file, kind, heading, table, language, request.now)
    return download(request, content, f"{title}.{kind}")


def _notes(request: PageRequest, book: register.Register, selection: Selection) -> Iterator[str]:
    t = partial(text, request.user.language)
    yield request.site.council()
    yield t("parts.as_of", time=format_timestamp(request.now))
    # The words are not repeated: they may be a name.
    yield t("reception.searched") if selection.words else ""
    for column in book.filters:
        if column.name in selection.filters:
            yield book.describe(column, selection, request.user.language)
    yield paper_mark(request)


def _cells(entry: register.ShownEntry, language: str) -> list[Any]:
    """Return an entry's cells in the order of `HEADINGS`. A secret visitor is not named."""
    t, visitor = partial(text, language), entry.visitor.writer
    hidden = t("reception.withheld" if entry.visitor.protected else "letters.unopened")
    result = entry.status, entry.code and t("reception.letter_of", code=entry.code)
    corrects = entry.earlier and t("reception.corrects", number=entry.earlier)
    return [
        *(entry.number, entry.day),
        ", ".join(filter(None, (visitor.name, visitor.address))) if visitor else hidden,
        visitor.id_number if visitor else "",
        *(entry.subject, t(f"letters.kind_{entry.kind}"), entry.people, entry.host),
        "; ".join(filter(None, (*result, entry.asked or entry.body))),
        f"{corrects}: {entry.reason}" if corrects else "",
    ]
