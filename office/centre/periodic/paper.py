"""A frozen report in the official form and as a workbook. It is always in Vietnamese."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from hub.clock import localtime
from office.centre.periodic.snapshot import Frozen, sum_of
from office.centre.rules import CLASSES, Count
from office.kit.formats import format_number
from office.kit.tables.cells import format_value
from office.official.document import Annex, Cell, Official, Paragraph, Picture, Signer, Style, Table
from office.official.files import MAKERS, place_of
from office.petitions.report.paper import OFFICIAL
from office.petitions.report.workbook import Sheets, as_workbook

if TYPE_CHECKING:
    from collections.abc import Iterator

    from office.official.document import Block

FORMATS = ("pdf", "docx", "xlsx")
OWING = 3  # bodies named in the text
_COLUMNS = ("received", "due", *CLASSES)
_WIDTHS = (5.5, 23.5, 8, 8, 9, 8.5, 9.5, 8, 10, 10)
_say = partial(text, OFFICIAL)
_figure = partial(format_number, OFFICIAL)


def file_of(frozen: Frozen, kind: str) -> bytes:
    """Run in a child process or a job."""
    if kind == "xlsx":
        note = f"{_method(frozen)} {frozen.head.mark}".strip()
        return as_workbook(frozen.title, note, sheets_of(frozen))
    return MAKERS[kind](official_of(frozen, chart_of(frozen)))


def bars_of(frozen: Frozen) -> list[tuple[str, Count, str]]:
    drawn = (line for line in frozen.lines if line.count.due)
    return [
        (_say(f"centre.work_{report_row.work}"), report_row.count, _stated(report_row.count))
        for report_row in drawn
    ]


def chart_of(frozen: Frozen) -> bytes:
    from office.centre.periodic.chart import shares_png

    legend = [_say(f"centre.short_{klass}") for klass in CLASSES]
    return shares_png(_say("periodic.chart"), bars_of(frozen), legend)


def name_of(frozen: Frozen, kind: str) -> str:
    return f"bao-cao-{frozen.period}-{frozen.code.replace(' ', '')}.{kind}"


def official_of(frozen: Frozen, chart: bytes = b"") -> Official:
    """A page draws the chart itself."""
    return Official(
        kind=_say("outgoing.type_report").upper(),
        title=frozen.title,
        council=frozen.head.council,
        place=place_of(frozen.head.council),
        blocks=tuple(_body(frozen, chart)),
        signers=(Signer("chair", _say("periodic.signer"), ""),),
        recipients=tuple(_say("periodic.recipients").split("; ")),
        annexes=tuple(_annexes(frozen)),
        mark=frozen.head.mark,
        made_at=frozen.at,
    )


def share(count: Count) -> str:
    permille = count.permille
    return "–" if permille is None else f"{_tenths(permille)}\u00a0%"


def _stated(count: Count) -> str:
    """Too few cases for a share are given as numbers."""
    few = count.due and count.permille is None
    return f"{count.on_time}/{count.due}" if few else share(count)


def _table(frozen: Frozen, whole: Count) -> Table:
    before = sum_of([line.year_before for line in frozen.lines])
    rows = [
        (str(place), *_row(_say(f"centre.work_{line.work}"), line.count, line.year_before))
        for place, line in enumerate(frozen.lines, 1)
    ]
    total = "", *_row(_say("periodic.sum"), whole, before)
    named = (
        _say("periodic.late" if column == "late" else f"centre.klass_{column}")
        for column in _COLUMNS
    )
    earlier = _say("periodic.share_of", period=frozen.year_before)
    heads = _say("periodic.place"), _say("periodic.work"), *named, _say("periodic.share"), earlier
    bold = (
        Cell(len(rows) + 1, at, 1, 1, ((value, "b"),)) for at, value in enumerate(total) if value
    )
    return Table(heads, (*rows, total), _WIDTHS, tuple(bold))


def _body(frozen: Frozen, chart: bytes) -> Iterator[Block]:
    whole = sum_of([line.count for line in frozen.lines])
    opening = "periodic.opening_where" if frozen.where else "periodic.opening"
    yield Paragraph(_say(opening, period=frozen.named, where=frozen.where))
    yield _part(1, "results", _results(frozen, whole))
    yield _table(frozen, whole)
    if whole.due:
        yield Picture(chart, _say("periodic.chart"))
    yield _part(2, "owing", _owing(frozen))
    if frozen.comment:
        first, *others = filter(None, frozen.comment.splitlines())
        yield _part(3, "comment", first)
        yield from map(Paragraph, others)
    yield Paragraph(_method(frozen), Style.BASIS)


def _part(place: int, name: str, content: str) -> Paragraph:
    heading = f"{place}. {_say(f'periodic.part_{name}')}."
    return Paragraph(f"{heading} {content}", bold=(heading,))


def _results(frozen: Frozen, whole: Count) -> str:
    counted = {name: _figure(entry) for name, entry in whole._asdict().items()}
    key = "none" if not whole.due else "few" if whole.permille is None else "many"
    said = [_say(f"periodic.results_{key}", period=frozen.named, share=share(whole), **counted)]
    said += _comparison(frozen)
    if backlog := sum(line.backlog for line in frozen.lines):
        said.append(_say("periodic.backlog", count=_figure(backlog)))
    return " ".join(said if frozen.is_over else [*said, _say("periodic.not_over")])


def compared(count: Count, before: Count) -> str:
    """Subtract the shares as they are printed, so that a reader gets the same."""
    if count.permille is None or before.permille is None:
        return ""
    more = count.permille - before.permille
    key = "higher" if more > 0 else "lower" if more else "equal"
    return _say(f"periodic.{key}", points=_tenths(abs(more)))


def _comparison(frozen: Frozen) -> list[str]:
    """Kind by kind: the total also moves when a kind of work is newly counted."""
    each = ((line.work, compared(line.count, line.year_before)) for line in frozen.lines)
    content = ", ".join(f"{_say(f'centre.noun_{work}')} {moved}" for work, moved in each if moved)
    return [_say("periodic.compared", period=frozen.year_before, each=content)] if content else []


def _tenths(count: int) -> str:
    return f"{count // 10},{count % 10}"


def _row(label: str, count: Count, before: Count) -> tuple[str, ...]:
    cells = {column: _figure(getattr(count, column)) for column in _COLUMNS}
    cells["late"] += f" ({_figure(count.extended)})" if count.late else ""
    return label, *cells.values(), _stated(count), _stated(before)


def _owing(frozen: Frozen) -> str:
    owed = (
        (count.overdue, body, line.work)
        for line in frozen.lines
        for body, count in line.bodies.items()
    )
    most = sorted((entry for entry in owed if entry[0]), key=lambda entry: -entry[0])[:OWING]
    if not most:
        return _say("periodic.none_overdue", period=frozen.named)
    each = (
        _say(
            "periodic.owes",
            body=_body_named(body),
            count=_figure(count),
            noun=_say(f"centre.noun_{work}", count=count),
        )
        for count, body, work in most
    )
    listed = sorted(
        (overdue for line in frozen.lines for overdue in line.overdue),
        key=lambda overdue: -overdue.late,
    )
    oldest = (
        _say("periodic.oldest", count=overdue.late, title=overdue.title.rstrip("."))
        for overdue in listed[:1]
    )
    return " ".join((f"{'; '.join(each)}.", *oldest))


def _body_named(body: str) -> str:
    return body or _say("periodic.no_body")


def _method(frozen: Frozen) -> str:
    taken = localtime(frozen.at)
    payload = {"hour": f"{taken:%H:%M}", "day": format_value(taken.date()), "code": frozen.code}
    return _say("periodic.method", **payload)


def _annexes(frozen: Frozen) -> Iterator[Annex]:
    heads, blocks = [_say("periodic.place"), *_overdue_heads()[1:]], list["Block"]()
    for line in (report_row for report_row in frozen.lines if report_row.overdue):
        listed = {"listed": len(line.overdue), "count": _figure(line.count.overdue)}
        title = _say("periodic.listed", work=_say(f"centre.work_{line.work}"), **listed)
        rows = tuple(
            (
                str(place),
                # A letter's subject is not shown, so its number in the register names it.
                f"{overdue.title} {overdue.code}" if line.work == "letters" else overdue.title,
                _body_named(overdue.body),
                format_value(overdue.due),
                _figure(overdue.late),
            )
            for place, overdue in enumerate(line.overdue, 1)
        )
        blocks += [Paragraph(title, Style.HEADING), Table(tuple(heads), rows, (7, 43, 26, 15, 9))]
    if blocks:
        yield Annex(_say("periodic.annex"), tuple(blocks))


def _overdue_heads() -> list[str]:
    named = ("code", "title", "body", "first_due", "days_late")
    return [_say(f"centre.head_{value}") for value in named]


def sheets_of(frozen: Frozen) -> Sheets:
    counts = [_say(f"centre.klass_{field}") for field in Count._fields]
    work, tables = _say("periodic.work"), dict[str, list[list[Any]]]()
    for line in frozen.lines:
        name = _say(f"centre.work_{line.work}")
        rows: dict[str, list[list[Any]]] = {
            "sums": [[name, *line.count, share(line.count), line.backlog]],
            "year_before": [[name, *line.year_before, share(line.year_before)]],
            "bodies": [
                [name, _body_named(body), *count, share(count)]
                for body, count in line.bodies.items()
            ],
            "overdue": [
                [
                    name,
                    overdue.code,
                    overdue.title,
                    _body_named(overdue.body),
                    overdue.due,
                    overdue.late,
                ]
                for overdue in line.overdue
            ],
        }
        tables = {sheet: tables.get(sheet, []) + more for sheet, more in rows.items()}
    heads = {
        "sums": [work, *counts, _say("periodic.share"), _say("periodic.earlier")],
        "year_before": [work, *counts, _say("periodic.share")],
        "bodies": [work, _say("periodic.body"), *counts, _say("periodic.share")],
        "overdue": [work, *_overdue_heads()],
    }
    return {_say(f"periodic.sheet_{value}"): (heads[value], tables[value]) for value in heads}
