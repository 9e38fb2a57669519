"""The report to the session in the official form: people's passages around counted sentences."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from msgspec.structs import replace
from sqlalchemy import select

from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.rules.thresholds import percent as hundredths
from office.kit.formats import format_number
from office.kit.rendering import format_percent
from office.kit.tables.cells import format_value
from office.official.document import Annex, Block, Official, Paragraph, Style, Table
from office.official.texts import place_of
from office.petitions.evaluation.queue import DENIED
from office.petitions.report.figures import RESULTS, Figures, result_label, sum_of
from office.petitions.report.texts import OFFICIAL, wording_of
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from sqlalchemy import Connection

    from office.petitions.report.figures import ReportRow

ANNEXED = ("level", "body", "place", "committee")
WIDTHS = (4, 20, 6, *(7,) * len(RESULTS))
MOST_QUOTED = 50
_say = partial(text, OFFICIAL)
_figure = partial(format_number, OFFICIAL)


def share(part: int, whole: int) -> str:
    return format_percent(hundredths(part, whole))


def official_of(connection: Connection, round: str | None, council: str, now: int) -> Official:
    """Return the paper without annexes, signer and mark."""
    figures = Figures(connection, round, localtime(now).date(), OFFICIAL)
    own = wording_of(connection, round)
    return Official(
        kind=_say("report.kind"),
        title=title_of(round),
        council=council,
        place=place_of(council),
        blocks=tuple(_body(figures, own)),
        recipients=tuple(filter(None, own["recipients"].splitlines())),
        made_at=now,
    )


def annex_titles(round: str | None) -> dict[str, str]:
    annexed = ("round", *ANNEXED) if round is None else ANNEXED
    return {value: _say(f"report.annex_{value}") for value in annexed}


def with_annexes(connection: Connection, round: str | None, official: Official) -> Official:
    figures = Figures(connection, round, localtime(official.made_at).date(), OFFICIAL)
    titles = annex_titles(round).items()
    annexes = (Annex(title, (_table(value, figures.by(value)),)) for value, title in titles)
    return replace(official, annexes=tuple(annexes))


def _body(figures: Figures, own: Mapping[str, str]) -> Iterator[Block]:
    summary, fields = figures.summary(), figures.by("field")
    results = [*_results(summary, fields), _table("field", fields), *_voters(summary, figures)]
    parts = {
        "intake": [*_intake(summary, figures.by("level"))],
        "answers": [*_answers(summary, figures)],
        "results": results,
        "assessment": _passage(own["assessment"]),
        "proposals": _passage(own["proposals"]),
    }
    yield from _passage(own["opening"])
    yield Paragraph(_say("report.paper_as_of", day=format_value(figures.today)))
    yield from _numbered(parts)
    yield Paragraph(_say("report.paper_end"))


def title_of(round: str | None) -> str:
    return _say("report.paper_title") + (f" ({round})" if round else "")


def _numbered(parts: Mapping[str, Sequence[Block]]) -> Iterator[Block]:
    filled = (name for name, blocks in parts.items() if blocks)
    for numeral, name in zip(("I", "II", "III", "IV", "V"), filled, strict=False):
        yield Paragraph(f"{numeral}. {_say(f'report.part_{name}')}", Style.PART)
        yield from parts[name]


def _passage(raw_value: str) -> list[Block]:
    return [Paragraph(line) for line in raw_value.splitlines() if line]


def _format_summary(key: str, summary: Mapping[str, int], **more: str) -> str:
    return _say(key, **{name: _figure(count) for name, count in summary.items()}, **more)


def _either(sentence: str, summary: Mapping[str, int], *two: str) -> list[str]:
    """Word a sentence of two figures without the one that is nought."""
    some = [name for name in two if summary[name]]
    return (
        [_format_summary(f"report.paper_{sentence if some[1:] else some[0] + '_only'}", summary)]
        if some
        else []
    )


def _intake(summary: Mapping[str, int], levels: Sequence[ReportRow]) -> Iterator[Block]:
    steps = [
        _format_summary(f"report.paper_{value}", summary)
        for value in ("merged", "split", "moved")
        if summary[value]
    ]
    sorted_out = (
        _format_summary("report.paper_sorted", summary, steps="; ".join(steps)) if steps else ""
    )
    yield Paragraph(f"{_format_summary('report.paper_received', summary)} {sorted_out}".strip())
    if levels:
        each = (
            f"{level.label}: {_figure(level.total)} ({share(level.total, summary['total'])})"
            for level in levels
        )
        yield Paragraph(_say("report.paper_levels", levels="; ".join(each)))


def _answers(summary: Mapping[str, int], figures: Figures) -> Iterator[Block]:
    undated = summary["answered"] - summary["on_time"] - summary["late"]
    said = [
        _format_summary(
            "report.paper_answered", summary, share=share(summary["answered"], summary["total"])
        )
    ]
    said += _either("timely", summary, "on_time", "late")
    said += [_say("report.paper_undated", count=_figure(undated))] if undated else []
    said += [_format_summary("report.paper_unsent", summary)] if summary["unsent"] else []
    yield Paragraph(" ".join(said))
    if summary["owed"]:
        yield Paragraph(_format_summary("report.paper_owed", summary))
    for body, count, overdue in figures.owing():
        key = "report.paper_owes_late" if overdue else "report.paper_owes"
        yield Paragraph(_say(key, body=body, count=_figure(count), overdue=_figure(overdue)))


def _results(summary: Mapping[str, int], fields: Sequence[ReportRow]) -> Iterator[Block]:
    whole = sum_of(fields, OFFICIAL)
    if whole.total:
        yield Paragraph(_format_summary("report.paper_results", summary))
    for result in (entry for entry in RESULTS if whole.counts[entry]):
        count, label = whole.counts[result], result_label(OFFICIAL, result)
        counted = {"count": _figure(count), "share": share(count, whole.total)}
        yield Paragraph(_format_summary("report.paper_result", summary, label=label, **counted))


def _voters(summary: Mapping[str, int], figures: Figures) -> Iterator[Block]:
    yield from map(Paragraph, _either("voters", summary, "confirmed", "denied"))
    denied = select(petitions).where(figures.scope, DENIED).order_by(petitions.c.id)
    for row in figures.connection.execute(denied.limit(MOST_QUOTED)).mappings():
        yield Paragraph(_say("report.paper_denied", body=row["body"], text=row["text"]))
    if (rest := summary["denied"] - MOST_QUOTED) > 0:
        yield Paragraph(_say("report.paper_more", count=_figure(rest)))


def _table(dimension: str, lines: Sequence[ReportRow]) -> Table:
    def cells(place: object, line: ReportRow) -> tuple[str, ...]:
        counts = (line.total, *(line.counts[result] for result in RESULTS))
        return (str(place), line.label, *map(_figure, counts))

    heads = (_say("report.ordinal"), _say(f"report.head_{dimension}"), _say("report.total"))
    rows = (*(cells(*line) for line in enumerate(lines, 1)), cells("", sum_of(lines, OFFICIAL)))
    return Table((*heads, *(result_label(OFFICIAL, result) for result in RESULTS)), rows, WIDTHS)
