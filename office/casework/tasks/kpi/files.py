"""Exports the KPI sheet as a workbook or as a PDF, both with the same tables."""

from collections.abc import Iterator
from functools import partial
from typing import Any

from msgspec.structs import replace
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import NotFound
from hub.meeting.rules.thresholds import percent as hundredths
from hub.web.requests import PageRequest
from office.casework.petitions.report.paper import share
from office.casework.petitions.report.workbook import Sheets, as_workbook
from office.casework.tasks.kpi.figures import Figures, IndicatorRow, targets_of
from office.casework.tasks.kpi.rules import EXTENSIBLE, MEASURES, Target, row_kind, verdict
from office.casework.tasks.kpi.views import figures_of, format_period, note_of
from office.casework.tasks.views.conditions import visible
from office.decisions.record.annexes.contents import Chart
from office.decisions.record.annexes.files import render_drawing
from office.kit.download import download, make_file
from office.kit.formats import format_number
from office.kit.rendering import paper_mark
from office.text.official.document import Block, Official, Paragraph, Picture, Style, Table
from office.text.official.files import official_pdf

SUMMARY_WIDTHS = (50, 18, 18, 22, 22, 28)


def as_file(request: PageRequest) -> Response:
    kind, language = request.query.get("kind", "pdf"), request.user.language
    if kind not in ("pdf", "xlsx"):
        raise NotFound
    figures = figures_of(request)
    totals = {measure: figures.total(measure) for measure in MEASURES}
    sheets = _sheets(figures, totals, targets_of(request.db, figures.period.year, language))
    unfit = figures.unfit()
    sheets |= _missed(request, figures) if kind == "xlsx" else {}
    note = note_of(request) + (f". {text(language, 'kpi.unfit', count=unfit)}" if unfit else "")
    if kind == "xlsx":
        note = f"{note} {paper_mark(request.site.at_hand(), language)}".strip()
        result = make_file(as_workbook, text(language, "kpi.title"), note, sheets)
    else:
        result = make_file(
            with_chart, _paper(request, figures, note, sheets), _chart(language, totals)
        )
    return download(request, result, f"kpi-{figures.period}.{kind}")


def _sheets(
    figures: Figures, totals: dict[str, IndicatorRow], targets: dict[str, Target]
) -> Sheets:
    """Return the headings and rows of the summary, and of each measure that counts anything."""
    t = partial(text, figures.language)
    heads = [
        t(f"kpi.{value}") for value in ("measure", "part", "whole", "share", "target", "verdict")
    ]
    rows = list(_summary(figures.language, totals, targets))
    sheets: Sheets = {t("kpi.summary"): ([*heads, t("kpi.how"), t("kpi.basis")], rows)}
    for measure in (value for value in MEASURES if totals[value].whole):
        more = [t("kpi.extended")] if measure in EXTENSIBLE else []
        first = t(f"kpi.{row_kind(measure)}")
        heads = [first, t(f"kpi.part_{measure}"), t(f"kpi.whole_{measure}"), t("kpi.share")]
        counted = [*figures.rows(measure), totals[measure]._replace(label=t("kpi.sum"))]
        cells = [[*_cells(row), *[row.extended] * len(more)] for row in counted]
        sheets[t(f"kpi.tab_{measure}")] = [*heads, *more], cells
    return sheets


def _cells(row: IndicatorRow) -> list[Any]:
    label = f"{row.label}: {row.note}" if row.note else row.label
    return [label, row.part, row.whole, share(row.part, row.whole)]


def _missed(request: PageRequest, figures: Figures) -> Sheets:
    t, rows = partial(text, figures.language), figures.missed_tasks(visible(request))
    heads = [t(f"kpi.{value}") for value in ("code", "task", "body", "first_due", "due", "done_on")]
    return {t("kpi.tab_missed"): (heads, rows)} if rows else {}


def _summary(
    language: str, totals: dict[str, IndicatorRow], targets: dict[str, Target]
) -> Iterator[list[Any]]:
    t = partial(text, language)
    for measure, row in totals.items():
        percent, basis = targets[measure]
        judged = t(f"kpi.is_{verdict(row.part, row.whole, percent)}")
        counts = [row.part, row.whole, share(row.part, row.whole) if row.whole else ""]
        target = t("kpi.at_least", percent=percent) if percent else ""
        how = t(f"kpi.how_{measure}")
        yield [t(f"kpi.name_{measure}"), *counts, target, judged, how, basis]


def _paper(request: PageRequest, figures: Figures, note: str, sheets: Sheets) -> Official:
    """Lay the tables out as an unnumbered official document, with `note` above them."""
    language = figures.language
    return Official(
        kind=text(language, "kpi.title").upper(),
        title=format_period(language, figures.period),
        council=request.site.council(),
        blocks=(Paragraph(note), *_blocks(language, sheets)),
        mark=paper_mark(request.site.at_hand(), language),
        made_at=request.now,
        language=language,
        numbered=False,
    )


def _blocks(language: str, sheets: Sheets) -> Iterator[Block]:
    """Yield the paper's tables, followed by how each measure is counted."""

    def table(heads: list[str], rows: list[list[Any]], widths: tuple[int, ...]) -> Table:
        formatted = (
            [format_number(language, value) if type(value) is int else value for value in row]
            for row in rows
        )
        wide = min(len(heads), len(widths))
        return Table(
            tuple(heads[:wide]), tuple(tuple(entry[:wide]) for entry in formatted), widths[:wide]
        )

    (_, (heads, summary)), *others = sheets.items()
    yield table(heads, summary, SUMMARY_WIDTHS)
    for name, (heads, rows) in others:
        yield Paragraph(name, Style.HEADING)
        yield table(heads, rows, (60, 26, 26, 22, 26))
    yield Paragraph(text(language, "kpi.how"), Style.HEADING)
    for name, *_, how, basis in summary:
        cited = f" {text(language, 'kpi.basis')}: {basis}" if basis else ""
        yield Paragraph(f"{name}. {how}{cited}", bold=(name,))


def _chart(language: str, totals: dict[str, IndicatorRow]) -> Chart:
    """Return a bar chart of the percentage reached by each measure that counts anything."""
    bars = tuple(
        (text(language, f"kpi.tab_{value}"), hundredths(part, whole), share(part, whole))
        for value, (_, part, whole, *_) in totals.items()
        if whole
    )
    return Chart("", text(language, "kpi.chart"), bars)


def with_chart(paper: Official, chart: Chart) -> bytes:
    """Return the paper as a PDF, with the chart after the summary. This runs in a child process."""
    pictures = (Picture(render_drawing(chart), chart.description),) if chart.bars else ()
    return official_pdf(replace(paper, blocks=(*paper.blocks[:2], *pictures, *paper.blocks[2:])))
