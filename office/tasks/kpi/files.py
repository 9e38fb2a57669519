"""The sheet as a workbook and as a paper, both with the same tables."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from hub.catalogue import text
from hub.meeting.base import Refused
from hub.meeting.rules.thresholds import percent as hundredths
from office.kit.download import download, make_file
from office.kit.rendering import paper_mark
from office.kit.written import number
from office.official.document import Block, Official, Paragraph, Picture, Style, Table
from office.official.files import official_pdf
from office.petitions.report.paper import share
from office.petitions.report.workbook import Sheets, as_workbook
from office.record.annexes.contents import Chart
from office.record.annexes.files import drawn
from office.tasks.kpi.figures import targets_of
from office.tasks.kpi.pages import figures_of, note_of, period_told
from office.tasks.kpi.rules import EXTENSIBLE, MEASURES, line_of, verdict
from office.tasks.views.conditions import visible

if TYPE_CHECKING:
    from collections.abc import Iterator

    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.tasks.kpi.figures import Figures, Line
    from office.tasks.kpi.rules import Target

SUMMARY_WIDTHS = (50, 18, 18, 22, 22, 28)


def as_file(ask: Ask) -> Response:
    kind, language = ask.query.get("kind", "pdf"), ask.here.language
    if kind not in ("pdf", "xlsx"):
        raise Refused("doors.no_page")
    with ask.site.office.connect() as connection:
        figures = figures_of(connection, ask)
        totals = {it: figures.total(it) for it in MEASURES}
        sheets = _sheets(figures, totals, targets_of(connection, figures.period.year, language))
        unfit = figures.unfit()
        sheets |= _missed(ask, figures) if kind == "xlsx" else {}
    note = note_of(ask) + (f". {text(language, 'kpi.unfit', count=unfit)}" if unfit else "")
    if kind == "xlsx":
        note = f"{note} {paper_mark(ask.site.at_hand(), language)}".strip()
        made = make_file(as_workbook, text(language, "kpi.title"), note, sheets)
    else:
        made = make_file(with_chart, _paper(ask, figures, note, sheets), _chart(language, totals))
    return download(ask, made, f"kpi-{figures.period}.{kind}")


def _sheets(figures: Figures, totals: dict[str, Line], targets: dict[str, Target]) -> Sheets:
    say = partial(text, figures.language)
    heads = [say(f"kpi.{it}") for it in ("measure", "part", "whole", "share", "target", "verdict")]
    rows = list(_summary(figures.language, totals, targets))
    sheets: Sheets = {say("kpi.summary"): ([*heads, say("kpi.how"), say("kpi.basis")], rows)}
    for measure in (it for it in MEASURES if totals[it].whole):
        more = [say("kpi.extended")] if measure in EXTENSIBLE else []
        first = say(f"kpi.{line_of(measure)}")
        heads = [first, say(f"kpi.part_{measure}"), say(f"kpi.whole_{measure}"), say("kpi.share")]
        lines = [*figures.lines(measure), totals[measure]._replace(label=say("kpi.sum"))]
        cells = [[*_cells(it), *[it.extended] * len(more)] for it in lines]
        sheets[say(f"kpi.tab_{measure}")] = [*heads, *more], cells
    return sheets


def _cells(line: Line) -> list[Any]:
    label = f"{line.label}: {line.note}" if line.note else line.label
    return [label, line.part, line.whole, share(line.part, line.whole)]


def _missed(ask: Ask, figures: Figures) -> Sheets:
    say, rows = partial(text, figures.language), figures.missed_tasks(visible(ask))
    heads = [say(f"kpi.{it}") for it in ("code", "task", "body", "first_due", "due", "done_on")]
    return {say("kpi.tab_missed"): (heads, rows)} if rows else {}


def _summary(
    language: str, totals: dict[str, Line], targets: dict[str, Target]
) -> Iterator[list[Any]]:
    say = partial(text, language)
    for measure, line in totals.items():
        percent, basis = targets[measure]
        judged = say(f"kpi.is_{verdict(line.part, line.whole, percent)}")
        counts = [line.part, line.whole, share(line.part, line.whole) if line.whole else ""]
        target = say("kpi.at_least", percent=percent) if percent else ""
        how = say(f"kpi.how_{measure}")
        yield [say(f"kpi.name_{measure}"), *counts, target, judged, how, basis]


def _paper(ask: Ask, figures: Figures, note: str, sheets: Sheets) -> Official:
    language = figures.language
    return Official(
        kind=text(language, "kpi.title").upper(),
        title=period_told(language, figures.period),
        council=ask.site.council(),
        blocks=(Paragraph(note), *_blocks(language, sheets)),
        mark=paper_mark(ask.site.at_hand(), language),
        made_at=ask.now,
        language=language,
        numbered=False,
    )


def _blocks(language: str, sheets: Sheets) -> Iterator[Block]:
    def table(heads: list[str], rows: list[list[Any]], widths: tuple[int, ...]) -> Table:
        told = ([number(language, it) if type(it) is int else it for it in row] for row in rows)
        wide = min(len(heads), len(widths))
        return Table(tuple(heads[:wide]), tuple(tuple(it[:wide]) for it in told), widths[:wide])

    (_, (heads, summary)), *others = sheets.items()
    yield table(heads, summary, SUMMARY_WIDTHS)
    for name, (heads, rows) in others:
        yield Paragraph(name, Style.HEADING)
        yield table(heads, rows, (60, 26, 26, 22, 26))
    yield Paragraph(text(language, "kpi.how"), Style.HEADING)
    for name, *_, how, basis in summary:
        cited = f" {text(language, 'kpi.basis')}: {basis}" if basis else ""
        yield Paragraph(f"{name}. {how}{cited}", bold=(name,))


def _chart(language: str, totals: dict[str, Line]) -> Chart:
    bars = tuple(
        (text(language, f"kpi.tab_{it}"), hundredths(part, whole), share(part, whole))
        for it, (_, part, whole, *_) in totals.items()
        if whole
    )
    return Chart("", text(language, "kpi.chart"), bars)


def with_chart(paper: Official, chart: Chart) -> bytes:
    """Run in a child process. The chart follows the note and the summary."""
    pictures = (Picture(drawn(chart), chart.description),) if chart.bars else ()
    return official_pdf(replace(paper, blocks=(*paper.blocks[:2], *pictures, *paper.blocks[2:])))
