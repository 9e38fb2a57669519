"""The report to the session in the official form: people's passages around counted sentences."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from msgspec.structs import replace
from sqlalchemy import select

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.rules.thresholds import percent as hundredths
from office.kit.rendering import percent
from office.kit.tables.cells import written
from office.kit.written import number
from office.official.document import Annex, Block, Official, Paragraph, Style, Table
from office.official.wording import place_of
from office.petitions.evaluation.pile import DENIED
from office.petitions.report.figures import RESULTS, Figures, result_label, sum_of
from office.petitions.report.wording import OFFICIAL, wording_of
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from sqlalchemy import Connection

    from office.petitions.report.figures import Line

ANNEXED = ("level", "body", "place", "committee")
WIDTHS = (4, 20, 6, *(7,) * len(RESULTS))
MOST_QUOTED = 50
_say = partial(text, OFFICIAL)
_figure = partial(number, OFFICIAL)


def share(part: int, whole: int) -> str:
    return percent(hundredths(part, whole))


def official_of(connection: Connection, round: str | None, council: str, now: int) -> Official:
    """Return the paper without annexes, signer and mark."""
    figures = Figures(connection, round, hall_time(now).date(), OFFICIAL)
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
    return {it: _say(f"report.annex_{it}") for it in annexed}


def with_annexes(connection: Connection, round: str | None, made: Official) -> Official:
    figures = Figures(connection, round, hall_time(made.made_at).date(), OFFICIAL)
    titles = annex_titles(round).items()
    annexes = (Annex(title, (_table(it, figures.by(it)),)) for it, title in titles)
    return replace(made, annexes=tuple(annexes))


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
    yield Paragraph(_say("report.paper_as_of", day=written(figures.today)))
    yield from _numbered(parts)
    yield Paragraph(_say("report.paper_end"))


def title_of(round: str | None) -> str:
    return _say("report.paper_title") + (f" ({round})" if round else "")


def _numbered(parts: Mapping[str, Sequence[Block]]) -> Iterator[Block]:
    filled = (name for name, blocks in parts.items() if blocks)
    for numeral, name in zip(("I", "II", "III", "IV", "V"), filled, strict=False):
        yield Paragraph(f"{numeral}. {_say(f'report.part_{name}')}", Style.PART)
        yield from parts[name]


def _passage(typed: str) -> list[Block]:
    return [Paragraph(line) for line in typed.splitlines() if line]


def _told(key: str, summary: Mapping[str, int], **more: str) -> str:
    return _say(key, **{name: _figure(count) for name, count in summary.items()}, **more)


def _either(sentence: str, summary: Mapping[str, int], *two: str) -> list[str]:
    """Word a sentence of two figures without the one that is nought."""
    some = [name for name in two if summary[name]]
    return (
        [_told(f"report.paper_{sentence if some[1:] else some[0] + '_only'}", summary)]
        if some
        else []
    )


def _intake(summary: Mapping[str, int], levels: Sequence[Line]) -> Iterator[Block]:
    steps = [
        _told(f"report.paper_{it}", summary) for it in ("merged", "split", "moved") if summary[it]
    ]
    sorted_out = _told("report.paper_sorted", summary, steps="; ".join(steps)) if steps else ""
    yield Paragraph(f"{_told('report.paper_received', summary)} {sorted_out}".strip())
    if levels:
        each = (
            f"{it.label}: {_figure(it.total)} ({share(it.total, summary['total'])})"
            for it in levels
        )
        yield Paragraph(_say("report.paper_levels", levels="; ".join(each)))


def _answers(summary: Mapping[str, int], figures: Figures) -> Iterator[Block]:
    undated = summary["answered"] - summary["on_time"] - summary["late"]
    said = [
        _told("report.paper_answered", summary, share=share(summary["answered"], summary["total"]))
    ]
    said += _either("timely", summary, "on_time", "late")
    said += [_say("report.paper_undated", count=_figure(undated))] if undated else []
    said += [_told("report.paper_unsent", summary)] if summary["unsent"] else []
    yield Paragraph(" ".join(said))
    if summary["owed"]:
        yield Paragraph(_told("report.paper_owed", summary))
    for body, count, overdue in figures.owing():
        key = "report.paper_owes_late" if overdue else "report.paper_owes"
        yield Paragraph(_say(key, body=body, count=_figure(count), overdue=_figure(overdue)))


def _results(summary: Mapping[str, int], fields: Sequence[Line]) -> Iterator[Block]:
    whole = sum_of(fields, OFFICIAL)
    if whole.total:
        yield Paragraph(_told("report.paper_results", summary))
    for result in (it for it in RESULTS if whole.counts[it]):
        count, label = whole.counts[result], result_label(OFFICIAL, result)
        counted = {"count": _figure(count), "share": share(count, whole.total)}
        yield Paragraph(_told("report.paper_result", summary, label=label, **counted))


def _voters(summary: Mapping[str, int], figures: Figures) -> Iterator[Block]:
    yield from map(Paragraph, _either("voters", summary, "confirmed", "denied"))
    denied = select(petitions).where(figures.scope, DENIED).order_by(petitions.c.id)
    for row in figures.connection.execute(denied.limit(MOST_QUOTED)).mappings():
        yield Paragraph(
            _say("report.paper_denied", **{it: row[it] for it in ("code", "body", "text")})
        )
    if (rest := summary["denied"] - MOST_QUOTED) > 0:
        yield Paragraph(_say("report.paper_more", count=_figure(rest)))


def _table(dimension: str, lines: Sequence[Line]) -> Table:
    def cells(place: object, line: Line) -> tuple[str, ...]:
        counts = (line.total, *(line.counts[result] for result in RESULTS))
        return (str(place), line.label, *map(_figure, counts))

    heads = (_say("report.ordinal"), _say(f"report.head_{dimension}"), _say("report.total"))
    rows = (*(cells(*it) for it in enumerate(lines, 1)), cells("", sum_of(lines, OFFICIAL)))
    return Table((*heads, *(result_label(OFFICIAL, it) for it in RESULTS)), rows, WIDTHS)
