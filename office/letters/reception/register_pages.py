"""A year of the register as a page, and as PDF or XLSX."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import hall_time
from office.kit.download import download, make_file
from office.kit.lists import ListPage
from office.kit.rendering import show
from office.letters.reception import register
from office.letters.reception.papers import register_file
from office.letters.reception.paths import REGISTER
from office.letters.reception.tables import entries
from office.registers.books import paper_mark, path_of, year_of

if TYPE_CHECKING:
    from collections.abc import Iterator

    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.lists.listing import Selection

HEADINGS = (
    *("reception.number", "reception.day", "reception.who", "reception.id_number"),
    *("reception.content", "reception.kind", "reception.people", "reception.host"),
    *("reception.result", "reception.note"),
)


def page(ask: Ask) -> Response:
    year = year_of(ask)
    with ask.site.office.connect() as connection:
        book = register.listing(connection, ask, ask.here.path, year)
        of_year = book.table.c.year == year
        listed = ListPage(connection, ask, book, of_year)
        late = select(book.table).where(of_year, book.table.c.standing == "late")
        longest = connection.execute(late.order_by(book.table.c.due).limit(1)).mappings().first()
        kept = {*connection.scalars(select(entries.c.year).distinct()), hall_time(ask.now).year}
        lines = register.lines_of(connection, ask, listed.rows)
    values: dict[str, Any] = {"list": listed, "lines": lines, "year": year, "longest": longest}
    values["years"] = {it: path_of(ask, REGISTER, it) for it in sorted(kept - {year})}
    return show(ask, "reception/register.html", today=hall_time(ask.now).date(), **values)


def as_file(ask: Ask) -> Response:
    """Made while the page waits: a stored copy would keep a name that is protected later."""
    year, language = year_of(ask), ask.here.language
    kind = "xlsx" if ask.query.get("format") == "xlsx" else "pdf"
    with ask.site.office.connect() as connection:
        book = register.listing(connection, ask, REGISTER, year)
        selection = book.selection(ask.query)
        rows = connection.execute(book.rows(selection).where(book.table.c.year == year))
        lines = register.lines_of(connection, ask, rows.mappings())
    title = text(language, "reception.register_of", year=year)
    table = [[text(language, it) for it in HEADINGS], *(_cells(it, language) for it in lines[::-1])]
    heading = title, " · ".join(filter(None, _notes(ask, book, selection)))
    content = make_file(register_file, kind, heading, table, language, ask.now)
    return download(ask, content, f"{title}.{kind}")


def _notes(ask: Ask, book: register.Register, selection: Selection) -> Iterator[str]:
    say = partial(text, ask.here.language)
    yield ask.site.council()
    yield say("parts.as_of", time=f"{hall_time(ask.now):%H:%M %d/%m/%Y}")
    # The words are not repeated: they may be a name.
    yield say("reception.searched") if selection.words else ""
    for column in book.filters:
        if column.name in selection.filters:
            yield book.describe(column, selection, ask.here.language)
    yield paper_mark(ask)


def _cells(line: register.Line, language: str) -> list[Any]:
    say, who = partial(text, language), line["who"].writer
    hidden = say("reception.withheld" if line["who"].protected else "letters.unopened")
    result = line["told"], line["code"] and say("reception.letter_of", code=line["code"])
    corrects = line["earlier"] and say("reception.corrects", number=line["earlier"])
    return [
        *(line["number"], line["day"]),
        ", ".join(filter(None, (who.name, who.address))) if who else hidden,
        who.id_number if who else "",
        *(line["subject"], say(f"letters.kind_{line['kind']}"), line["people"], line["host"]),
        "; ".join(filter(None, (*result, line["asked"] or line["body"]))),
        f"{corrects}: {line['reason']}" if corrects else "",
    ]
