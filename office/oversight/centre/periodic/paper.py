"""Writes a frozen report as an official paper and as a workbook, always in Vietnamese.

Its `edition` is the version of the wording with which it must always print.
"""

from collections.abc import Iterator, Mapping
from functools import partial
from typing import Any

from hub.catalogue import text
from hub.clock import localtime
from office.casework.petitions.report.paper import OFFICIAL
from office.casework.petitions.report.workbook import Sheets, as_workbook
from office.kit.formats import format_number
from office.kit.tabular.cells import format_value
from office.oversight.centre.charts import lay_out_trend
from office.oversight.centre.periodic import differences, first_edition
from office.oversight.centre.periodic.snapshot import FrozenReport, OverdueCase, Revised
from office.oversight.centre.rules import CLASSES, Category, Count, sum_of
from office.text.official.document import (
    Annex,
    Block,
    Cell,
    Official,
    Paragraph,
    Picture,
    Signer,
    Style,
    Table,
)
from office.text.official.files import MAKERS, place_of

FORMATS = ("pdf", "docx", "xlsx")
OWING, OWING_WITH_TIES = 3, 6  # bodies named in the text
DRAWN = 8  # bodies in the chart
_COLUMNS = ("received", "due", *CLASSES)
_WIDTHS = (5.5, 23.5, 8, 8, 9, 8.5, 9.5, 8, 10, 10)
_say = partial(text, OFFICIAL)
_figure = partial(format_number, OFFICIAL)


def file_of(frozen: FrozenReport, kind: str) -> bytes:
    """Return a report as PDF, DOCX or XLSX. Call it in a child process or a job."""
    if kind == "xlsx":
        note = f"{_method(frozen)} {frozen.head.mark}".strip()
        return as_workbook(frozen.title, note, sheets_of(frozen))
    return MAKERS[kind](
        official_of(frozen, {name: chart_of(frozen, name) for name in charts_in(frozen)})
    )


def bars_of(frozen: FrozenReport) -> list[tuple[str, Count, str]]:
    """Return the label, counts and share of each kind of work that had due cases."""
    drawn = (row for row in frozen.lines if row.count.due)
    return [
        (_say(f"centre.work_{report_row.work}"), report_row.count, _stated(report_row.count))
        for report_row in drawn
    ]


def charts_in(frozen: FrozenReport) -> dict[str, str]:
    if frozen.edition == 1:
        return {"shares": _say("periodic.chart")} if frozen.total.due else {}
    names = [name for name, rows in (("trend", frozen.months), ("debts", frozen.debts)) if rows]
    return {name: _say(f"periodic.chart_{name}", place=at) for at, name in enumerate(names, 1)}


def chart_of(frozen: FrozenReport, name: str) -> bytes:
    from office.oversight.centre.periodic.chart import debts_png, shares_png, trend_png

    caption = charts_in(frozen)[name]
    if name == "debts":
        drawn = frozen.debts[:DRAWN]
        return debts_png(caption, [debt._replace(name=_body_named(debt.name)) for debt in drawn])
    if trend := lay_out_trend(frozen.months):
        return trend_png(caption, trend, {row: _say(f"centre.line_{row}") for row in trend.lines})
    legend = [_say(f"centre.short_{category}") for category in CLASSES]
    return shares_png(caption, bars_of(frozen), legend)


def name_of(frozen: FrozenReport, kind: str) -> str:
    return f"bao-cao-{frozen.period}-{frozen.code.replace(' ', '')}.{kind}"


def official_of(frozen: FrozenReport, charts: Mapping[str, bytes] | None = None) -> Official:
    """Return the paper. A page passes no charts, because it draws them itself."""
    return Official(
        kind=_say("outgoing.type_report").upper(),
        title=frozen.title,
        council=frozen.head.council,
        place=place_of(frozen.head.council),
        blocks=tuple(_body(frozen, charts or {})),
        signers=(Signer("chair", _say("periodic.signer"), ""),),
        recipients=tuple(_say("periodic.recipients").split("; ")),
        annexes=tuple(_annexes(frozen)),
        mark=frozen.head.mark,
        made_at=frozen.at,
    )


def share(count: Count) -> str:
    """Return the share done on time as a percentage, or a dash for too few cases."""
    permille = count.permille
    return "–" if permille is None else f"{_tenths(permille)}\u00a0%"


def _stated(count: Count) -> str:
    """Return the share done on time, or two numbers if there are too few cases for a share."""
    few = count.due and count.permille is None
    return f"{count.on_time}/{count.due}" if few else share(count)


def _heading(frozen: FrozenReport, figure: str) -> str:
    is_renamed = figure == Category.MISSED and frozen.by_first_deadline
    return _say(f"centre.klass_{Category.OVERDUE if is_renamed else figure}")


def _table(frozen: FrozenReport, whole: Count) -> Table:
    # Shares of different kinds of work say nothing about each other.
    alike = all(bool(row.count.due) == bool(row.year_before.due) for row in frozen.lines)
    before = sum_of([row.year_before for row in frozen.lines if alike or frozen.edition == 1])
    rows = [
        (str(place), *_row(_say(f"centre.work_{row.work}"), row.count, row.year_before))
        for place, row in enumerate(frozen.lines, 1)
    ]
    total = "", *_row(_say("periodic.sum"), whole, before)
    named = (
        _say("periodic.late") if column == "late" else _heading(frozen, column)
        for column in _COLUMNS
    )
    earlier = _say("periodic.share_of", period=frozen.year_before)
    heads = _say("periodic.place"), _say("periodic.work"), *named, _say("periodic.share"), earlier
    bold = (
        Cell(len(rows) + 1, at, 1, 1, ((value, "b"),)) for at, value in enumerate(total) if value
    )
    return Table(heads, (*rows, total), _WIDTHS, tuple(bold))


def _body(frozen: FrozenReport, charts: Mapping[str, bytes]) -> Iterator[Block]:
    pictures = {
        name: [Picture(charts.get(name, b""), caption)]
        for name, caption in charts_in(frozen).items()
    }
    opening = "periodic.opening_where" if frozen.where else "periodic.opening"
    yield Paragraph(
        _say(opening, subjects=frozen.subjects, period=frozen.named, where=frozen.where)
    )
    yield _part(1, "results", _results(frozen, frozen.total))
    yield _table(frozen, frozen.total)
    if frozen.revised:
        yield Paragraph(_revision(frozen.revised, frozen.total))
    yield from pictures.get("shares", ())
    if trend := lay_out_trend(frozen.months):
        first_month, last_month = (
            f"{month.month}/{month.year}" for month in (trend.months[0], trend.months[-1])
        )
        span = _say("periodic.months", first=first_month, last=last_month)
        yield Paragraph(f"{span} {trend.summary(OFFICIAL)}")
        yield from pictures["trend"]
    yield _part(2, "owing", first_edition.owing(frozen) if frozen.edition == 1 else _owing(frozen))
    yield from pictures.get("debts", ())
    if frozen.comment:
        first, *others = filter(None, frozen.comment.splitlines())
        yield _part(3, "comment", first)
        yield from map(Paragraph, others)
    yield Paragraph(_method(frozen), Style.BASIS)


def _part(place: int, name: str, content: str) -> Paragraph:
    heading = f"{place}. {_say(f'periodic.part_{name}')}."
    return Paragraph(f"{heading} {content}", bold=(heading,))


def _results(frozen: FrozenReport, whole: Count) -> str:
    backlog = sum(row.backlog for row in frozen.lines)
    owing = sum(debt.cases for debt in frozen.debts)
    overdue = whole.missed if frozen.by_first_deadline else owing - backlog
    figures = whole._asdict() | {"overdue": overdue}
    counted = {name: _figure(entry) for name, entry in figures.items()}
    key = "none" if not whole.due else "few" if whole.permille is None else "many"
    sentences = [
        _say(f"periodic.results_{key}", period=frozen.named, share=share(whole), **counted)
    ]
    if frozen.edition == 1:
        sentences += [_say("periodic.overdue_own", **counted)] if whole.due else []
        sentences += _comparison(frozen)
        sentences += [_say("periodic.backlog", count=_figure(backlog))] if backlog else []
    else:
        sentences += (
            _comparison(frozen) if frozen.is_over else []
        )  # a part is not like a whole period
        owed = {"total": _figure(overdue + backlog), "earlier": _figure(backlog)}
        key = "both" if backlog and overdue else "earlier" if backlog else "own"
        sentences += (
            [_say(f"periodic.overdue_{key}", **counted, **owed)] if whole.due or backlog else []
        )
    return " ".join(sentences if frozen.is_over else [*sentences, _say("periodic.not_over")])


def _revision(revised: Revised, whole: Count) -> str:
    earlier = {"day": format_value(localtime(revised.at).date()), "code": revised.code}
    why = differences.in_words(OFFICIAL, revised.differences)
    sentences = [
        _say("periodic.revised" if why else "periodic.revised_unknown", why=why, **earlier)
    ]
    if (before := _stated(revised.count)) != _stated(whole):
        sentences.append(_say("periodic.revised_share", before=before, now=_stated(whole)))
    return " ".join(sentences)


def compared(count: Count, before: Count) -> str:
    """Return in words how a share has moved, from the rounded shares that a reader sees."""
    if count.permille is None or before.permille is None:
        return ""
    more = count.permille - before.permille
    key = "higher" if more > 0 else "lower" if more else "equal"
    return _say(f"periodic.{key}", points=_tenths(abs(more)))


def _comparison(frozen: FrozenReport) -> list[str]:
    """Return the sentence that compares each kind of work with the year before, if any.

    The total is not compared, since it also moves when a kind of work is newly counted.
    """
    each = ((row.work, compared(row.count, row.year_before)) for row in frozen.lines)
    content = ", ".join(f"{_say(f'centre.noun_{work}')} {moved}" for work, moved in each if moved)
    return [_say("periodic.compared", period=frozen.year_before, each=content)] if content else []


def _tenths(count: int) -> str:
    """Format a number of tenths with a decimal comma: 875 is "87,5"."""
    return f"{count // 10},{count % 10}"


def _row(label: str, count: Count, before: Count) -> tuple[str, ...]:
    """Return a row's cells. The late cases that were given more time stand in brackets."""
    cells = {column: _figure(getattr(count, column)) for column in _COLUMNS}
    cells["late"] += f" ({_figure(count.extended)})" if count.late else ""
    return label, *cells.values(), _stated(count), _stated(before)


def _owing(frozen: FrozenReport) -> str:
    """Name the bodies that owe most in all, and those that owe as much as the last of them."""
    if not (debts := frozen.debts):
        return _say("periodic.nobody_owes", period=frozen.named)
    fewest = debts[:OWING][-1].cases
    named = [debt for debt in debts[:OWING_WITH_TIES] if debt.cases >= fewest]
    noun = _say("centre.noun_all")
    each = (
        _say("periodic.owes", body=_body_named(debt.name), count=_figure(debt.cases), noun=noun)
        for debt in named
    )
    sentences = [f"{'; '.join(each)}."]
    if others := debts[len(named) :]:
        cases = _figure(sum(debt.cases for debt in others))
        sentences.append(_say("periodic.others_owe", count=len(others), cases=cases))
    listed = (overdue for row in frozen.lines for overdue in row.overdue)
    oldest = max(listed, key=lambda overdue: overdue.late)
    sentences.append(_say("periodic.oldest", count=oldest.late, title=oldest.title.rstrip(".")))
    return " ".join([*sentences, _say("periodic.held_then")] if frozen.is_over else sentences)


def _holder(overdue: OverdueCase) -> str:
    """Return the body that owes a case, with its hand-over if there was one."""
    body, handover = _body_named(overdue.body), overdue.handover
    if handover is None:
        return body
    given = handover.former == overdue.body
    other = handover.next if given else handover.former
    # Whether the listed body passed the case on or received it, and from or to whom, if anybody.
    key = ("given" if other else "returned") if given else ("taken" if other else "routed")
    return _say(f"periodic.handover_{key}", body=body, other=other, day=format_value(handover.day))


def _debt_heads() -> list[str]:
    return [_say("periodic.body"), _say("centre.klass_overdue"), _say("periodic.longest")]


def _body_named(body: str) -> str:
    return body or _say("periodic.no_body")


def _method(frozen: FrozenReport) -> str:
    """Return the note on how and when the figures were counted, with the check code."""
    taken = localtime(frozen.at)
    payload = {"hour": f"{taken:%H:%M}", "day": format_value(taken.date()), "code": frozen.code}
    return _say("periodic.method", **payload)


def _annexes(frozen: FrozenReport) -> Iterator[Annex]:
    """Yield the annex that ranks the bodies and lists the overdue cases, if there are any."""
    heads, blocks = [_say("periodic.place"), *_overdue_heads(frozen)[1:]], list["Block"]()
    if debts := frozen.debts:
        ranking = tuple(
            (str(place), _body_named(debt.name), _figure(debt.cases), _figure(debt.longest))
            for place, debt in enumerate(debts, 1)
        )
        table = Table((heads[0], *_debt_heads()), ranking, (7, 57, 18, 18))
        blocks += [Paragraph(_say("periodic.sheet_debts"), Style.HEADING), table]
    for row in (report_row for report_row in frozen.lines if report_row.overdue):
        owed = row.count.missed if frozen.edition == 1 else sum(debt.cases for debt in row.debts)
        listed = {"listed": len(row.overdue), "count": _figure(owed)}
        title = _say("periodic.listed", work=_say(f"centre.work_{row.work}"), **listed)
        rows = tuple(
            (
                str(place),
                # A letter's subject is not shown, so its number in the register names it.
                f"{overdue.title} {overdue.code}" if row.work == "letters" else overdue.title,
                _holder(overdue),
                format_value(overdue.due),
                _figure(overdue.late),
            )
            for place, overdue in enumerate(row.overdue, 1)
        )
        blocks += [Paragraph(title, Style.HEADING), Table(tuple(heads), rows, (7, 43, 26, 15, 9))]
    if blocks:
        yield Annex(_say("periodic.annex"), tuple(blocks))


def _overdue_heads(frozen: FrozenReport) -> list[str]:
    days = ("first_due", "days_late") if frozen.by_first_deadline else ("owed_by", "days_overdue")
    named = ("code", "title", "body", *days)
    return [_say(f"centre.head_{value}") for value in named]


def sheets_of(frozen: FrozenReport) -> Sheets:
    counts = [_heading(frozen, field) for field in Count._fields]
    work, tables = _say("periodic.work"), dict[str, list[list[Any]]]()
    for row in frozen.lines:
        name = _say(f"centre.work_{row.work}")
        rows: dict[str, list[list[Any]]] = {
            "sums": [[name, *row.count, share(row.count), row.backlog]],
            "year_before": [[name, *row.year_before, share(row.year_before)]]
            if any(row.year_before) or frozen.edition == 1
            else [],
            "bodies": [
                [name, _body_named(body), *count, share(count)]
                for body, count in row.bodies.items()
            ],
            "overdue": [
                [
                    name,
                    overdue.code,
                    overdue.title,
                    _holder(overdue),
                    overdue.due,
                    overdue.late,
                ]
                for overdue in row.overdue
            ],
        }
        tables = {sheet: tables.get(sheet, []) + more for sheet, more in rows.items()}
    heads = {
        "sums": [work, *counts, _say("periodic.share"), _say("periodic.earlier")],
        "year_before": [work, *counts, _say("periodic.share")],
        "bodies": [work, _say("periodic.body"), *counts, _say("periodic.share")],
        "overdue": [work, *_overdue_heads(frozen)],
    }
    if frozen.edition > 1:
        heads["debts"] = _debt_heads()
        tables["debts"] = [
            [_body_named(debt.name), debt.cases, debt.longest] for debt in frozen.debts
        ]
    return {_say(f"periodic.sheet_{value}"): (heads[value], tables[value]) for value in heads}
