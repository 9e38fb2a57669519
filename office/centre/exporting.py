"""A list with its raw days and flags, or the desk's table, as CSV or XLSX."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from hub.meeting.base import Refused
from office.centre.choosing import Choice
from office.centre.desk import COLUMNS, Sheet
from office.centre.listing import about, title_of
from office.centre.periods import period_in
from office.centre.rules import Work
from office.centre.selection import Selection
from office.centre.telling import reads_titles, told
from office.kit.download import download, make_file
from office.kit.rendering import paper_mark
from office.kit.rights import actor_of
from office.kit.written import number
from office.petitions.report.workbook import as_workbook

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.centre.rules import Count

MOST = 60_000  # more than a province has in a year
# A CSV file is read by programs: its headings are these, in every language.
HEADS = (
    *("code", "title", "commune", "body", "received_on", "first_due", "stopped_on", "done_on"),
    *("open", "proven", "extended", "rating", "class", "days_late", "taken_on"),
)
Rows = list[list[Any]]


def of_list(ask: Ask) -> Response:
    kind, language = _kind(ask), ask.here.language
    with ask.site.office.connect() as connection:
        chosen = Selection(Choice(connection, ask), ask.query)
        if chosen.count() > MOST:
            raise Refused("centre.too_many", limit=number(language, MOST))
        found, note = chosen.rows(0, MOST), _note(ask, chosen.choice, *about(chosen))
    titled = reads_titles(actor_of(ask), chosen.work)
    rows = [_line(chosen, row, titled=titled, worded=kind == "xlsx") for row in found]
    if kind == "csv":
        made = make_file(_csv, [list(HEADS), *rows])
    else:
        heads, name = [text(language, f"centre.head_{it}") for it in HEADS], "centre.list"
        title = title_of(chosen, len(rows))
        made = make_file(as_workbook, title, note, {text(language, name): (heads, rows)})
    return download(ask, made, f"{chosen.work}-{chosen.klass}-{chosen.period or 'all'}.{kind}")


def of_desk(ask: Ask) -> Response:
    kind, say = _kind(ask), partial(text, ask.here.language)
    period = period_in(ask.query.get("period", ""), ask.today)
    with ask.site.office.connect() as connection:
        sheet = Sheet(Choice(connection, ask), period)
        bodies = {it: sheet.figures.by_body(it, period) for it in Work if kind == "xlsx"}
    if kind == "csv":
        head = ["period", "work", *COLUMNS, "percent", "taken_on"]
        lines = [[str(period), *it, ask.today] for it in _figures(sheet.totals, str)]
        return download(ask, make_file(_csv, [head, *lines]), f"figures-{period}.csv")
    heads = [*(say(f"centre.klass_{it}") for it in COLUMNS), f"{say('centre.on_time')}, %"]
    every = list(_figures(sheet.totals, lambda work: say(f"centre.work_{work}")))
    sheets = {say("centre.figures"): ([say("centre.work"), *heads], every)}
    for work, counts in bodies.items():
        rows = list(_figures(counts, lambda body: body or say("centre.without_body")))
        sheets[say(f"centre.work_{work}").replace("'", "’")] = [say("centre.body"), *heads], rows
    note = _note(ask, sheet.choice, period.named(ask.here.language), sheet.choice.where)
    made = make_file(as_workbook, say("centre.name"), note, sheets)
    return download(ask, made, f"figures-{period}.xlsx")


def _kind(ask: Ask) -> str:
    if (kind := ask.query.get("kind", "csv")) not in ("csv", "xlsx"):
        raise Refused("doors.no_page")
    return kind


def _note(ask: Ask, choice: Choice, *said: str) -> str:
    mark = paper_mark(ask.site.at_hand(), choice.language)
    return " · ".join(filter(None, (*said, choice.as_of, mark)))


def _figures(counts: Mapping[Any, Count], named: Any) -> Iterator[list[Any]]:
    return ([named(key), *count, count.percent] for key, count in counts.items())


def _line(chosen: Selection, row: Mapping[Any, Any], *, titled: bool, worded: bool) -> list[Any]:
    choice, done, klass = chosen.choice, not row["open"], row["klass"]
    title = told(choice.language, chosen.work, row, titled=titled).title
    place = choice.places[row["commune"]].title if row["commune"] else ""
    days = row["received_on"], row["due"], row["stopped_on"], row["done_on"] if done else None
    flags = (int(bool(it)) for it in (row["open"], done and row["proven"], row["extended"]))
    klass = text(choice.language, f"centre.klass_{klass}") if klass and worded else klass
    ends = row["rating"], klass, row["days_late"], choice.today
    return [row["code"], title, place, row["body"], *days, *flags, *ends]


def _csv(rows: Rows) -> bytes:
    from hub.record.question_tables import as_csv

    return as_csv([["" if it is None else str(it) for it in row] for row in rows])
