"""Exports a list of cases, or a period's table of figures, as CSV or XLSX."""

from collections.abc import Iterator, Mapping
from functools import partial
from typing import Any

from starlette.responses import Response

from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.petitions.report.workbook import as_workbook
from office.kit.download import download, make_file
from office.kit.formats import format_number
from office.kit.rendering import paper_mark
from office.kit.rights import actor_of
from office.oversight.centre.case_rows import CaseRow, reads_titles, summarize_work
from office.oversight.centre.desk import COLUMNS, PeriodTable
from office.oversight.centre.filters import PageScope
from office.oversight.centre.lists import about, title_of
from office.oversight.centre.periods import parse_period
from office.oversight.centre.rules import Count, Work
from office.oversight.centre.selection import Selection

MOST = 60_000  # more than a province has in a year
# A CSV file is read by programs: its headings are these, in every language.
HEADS = (
    *("code", "title", "commune", "body", "received_on", "first_due", "stopped_on", "done_on"),
    *("open", "proven", "extended", "rating", "class", "days_late", "taken_on"),
    *("owed_by", "days_overdue"),
)
Rows = list[list[Any]]


def export_list(request: PageRequest) -> Response:
    kind, language = _kind(request), request.user.language
    chosen = Selection(PageScope(request), request.query)
    if chosen.count() > MOST:
        raise UserError("centre.too_many", limit=format_number(language, MOST))
    result, note = chosen.rows(0, MOST), _note(request, chosen.choice, *about(chosen))
    titled = reads_titles(actor_of(request), Work.INCOMING)
    rows = [_cells(chosen, row, titled=titled, worded=kind == "xlsx") for row in result]
    if kind == "csv":
        created = make_file(_csv, [list(HEADS), *rows])
    else:
        heads, name = [text(language, f"centre.head_{head}") for head in HEADS], "centre.list"
        title = title_of(chosen, len(rows))
        created = make_file(as_workbook, title, note, {text(language, name): (heads, rows)})
    return download(
        request, created, f"{chosen.work}-{chosen.category}-{chosen.period or 'all'}.{kind}"
    )


def export_table(request: PageRequest) -> Response:
    """Send a period's figures by kind of work. An XLSX file also has them by body."""
    kind, t = _kind(request), partial(text, request.user.language)
    period = parse_period(request.query.get("period", ""), request.today)
    sheet = PeriodTable(PageScope(request), period)
    bodies = {
        entry: sheet.figures.by_body(entry, period) for entry in sheet.totals if kind == "xlsx"
    }
    if kind == "csv":
        head = ["period", "work", *COLUMNS, "percent", "taken_on"]
        lines: Rows = [
            [str(period), *figure, request.today] for figure in _figures(sheet.totals, str)
        ]
        return download(request, make_file(_csv, [head, *lines]), f"figures-{period}.csv")
    heads = [*(t(f"centre.klass_{category}") for category in COLUMNS), f"{t('centre.on_time')}, %"]
    every = list(_figures(sheet.totals, lambda work: t(f"centre.work_{work}")))
    sheets = {t("centre.figures"): ([t("centre.work"), *heads], every)}
    for work, counts in bodies.items():
        rows = list(_figures(counts, lambda body: body or t("centre.without_body")))
        sheets[t(f"centre.work_{work}").replace("'", "’")] = [t("centre.body"), *heads], rows
    note = _note(request, sheet.choice, period.named(request.user.language), sheet.choice.where)
    result = make_file(as_workbook, t("centre.name"), note, sheets)
    return download(request, result, f"figures-{period}.xlsx")


def _kind(request: PageRequest) -> str:
    if (kind := request.query.get("kind", "csv")) not in ("csv", "xlsx"):
        raise NotFound
    return kind


def _note(request: PageRequest, choice: PageScope, *parts: str) -> str:
    mark = paper_mark(request.site.at_hand(), choice.language)
    return " · ".join(filter(None, (*parts, choice.as_of, mark)))


def _figures(counts: Mapping[Any, Count], named: Any) -> Iterator[list[Any]]:
    """Yield a row for each count: its label from `named(key)`, its figures and its percentage."""
    return ([named(key), *count, count.percent] for key, count in counts.items())


def _cells(chosen: Selection, case: CaseRow, *, titled: bool, worded: bool) -> list[Any]:
    """Return the cells of a case under `HEADS`. With `worded`, its category is translated."""
    choice, done, category = chosen.choice, not case.open, case.category
    title = summarize_work(choice.language, Work(case.work), case, titled=titled).title
    place = choice.places[case.commune].title if case.commune else ""
    days = case.received_on, case.due, case.stopped_on, case.done_on if done else None
    flags = (int(bool(entry)) for entry in (case.open, done and case.proven, case.extended))
    category = (
        text(choice.language, f"centre.klass_{category}") if category and worded else category
    )
    ends = case.rating, category, case.days_late, choice.today, case.owed_by, case.days_overdue
    return [case.code, title, place, case.body, *days, *flags, *ends]


def _csv(rows: Rows) -> bytes:
    from hub.record.question_tables import as_csv

    return as_csv([["" if entry is None else str(entry) for entry in row] for row in rows])
