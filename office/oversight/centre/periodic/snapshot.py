"""Takes the figures of a period once. Every file of a report is drawn from these alone."""

from datetime import date
from hashlib import sha256

from msgspec import Struct, json
from sqlalchemy import Connection, func, literal_column, select

from hub.catalogue import text
from hub.clock import localtime
from office.casework.petitions.report.paper import OFFICIAL
from office.council.places.tables import KINDS, StoredCommune, communes
from office.kit.changes import Change
from office.kit.database.records import fetch_first
from office.kit.text import gist
from office.oversight.centre.case_rows import CaseRow, summarize_publicly
from office.oversight.centre.figures import Figures
from office.oversight.centre.holders import handovers_of
from office.oversight.centre.overview import count_months
from office.oversight.centre.periodic.differences import Cases, Difference, cases_behind, explain
from office.oversight.centre.periodic.tables import reports
from office.oversight.centre.periods import Period, Scope
from office.oversight.centre.rows import days_overdue, rows_of
from office.oversight.centre.rules import (
    Category,
    Count,
    Debt,
    Handover,
    Month,
    Work,
    rank_debts,
    sum_of,
)
from office.oversight.centre.work_kinds import shape_of

LISTED = 100  # overdue cases of one kind of work, the oldest first
EDITION = 3  # of the wording; see `first_edition.py` and `by_first_deadline`
COMPARED = 10  # earlier reports of the same period, the latest first


class OverdueCase(Struct, frozen=True, omit_defaults=True):
    code: str
    title: str
    body: str
    due: date
    late: int = 0  # days; fewer than the calendar says if its clock stands still
    handover: Handover | None = None


# Defaults are not encoded, so a new field leaves the codes of older reports as they are.
class ReportRow(Struct, frozen=True, kw_only=True, omit_defaults=True):
    work: Work
    count: Count
    year_before: Count
    backlog: int  # overdue from earlier periods
    bodies: dict[str, Count]
    overdue: list[OverdueCase]  # of earlier periods too, except in the first edition
    debts: tuple[Debt, ...] = ()  # all the overdue cases by body, listed or not
    cases: Cases | None = None


class Revised(Struct, frozen=True):
    """An earlier report of the same period whose figures were different, and why."""

    at: int
    code: str
    count: Count
    differences: list[Difference]  # none if that report did not keep its cases


class Letterhead(Struct, frozen=True):
    """The council's name, and the label that its papers bear in a demonstration or rehearsal."""

    council: str
    mark: str


class FrozenReport(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """All figures of a report as they were counted. Its check code is a digest of them."""

    period: str
    scope: str
    named: str  # the period in words
    year_before: str
    where: str  # the scope in words
    at: int
    is_over: bool  # else the period was still running
    head: Letterhead
    comment: str
    lines: list[ReportRow]
    edition: int = 1
    months: tuple[Month, ...] = ()
    revised: Revised | None = None

    @property
    def total(self) -> Count:
        return sum_of([row.count for row in self.lines])

    @property
    def by_first_deadline(self) -> bool:
        """Whether this is an older report, which calls every missed first deadline overdue."""
        return self.edition < 3

    @property
    def debts(self) -> list[Debt]:
        """Return the ranking that the text, the chart and the annex all give."""
        return rank_debts(debt for row in self.lines for debt in row.debts)

    @property
    def subjects(self) -> str:
        """Name the kinds of work that were counted."""
        has_tasks = any(row.work is Work.TASKS for row in self.lines)
        return text(OFFICIAL, "periodic.subjects_all" if has_tasks else "periodic.subjects_placed")

    @property
    def title(self) -> str:
        named = text(OFFICIAL, "periodic.paper_title", subjects=self.subjects, period=self.named)
        return f"{named}, {self.where}" if self.where else named

    @property
    def code(self) -> str:
        """The check code that is printed on the report: the start of its SHA-256 digest."""
        digest = sha256(json.encode(self)).hexdigest()
        return f"{digest[:4]} {digest[4:8]}"


def take(
    connection: Connection, period: Period, scope: Scope, now: int, head: Letterhead, comment: str
) -> FrozenReport:
    """Count a period's figures for a report.

    Call it outside a change: a year's figures take longer than other writers should wait.
    """
    figures = Figures(connection, localtime(now).date(), scope)
    commune = fetch_first(connection, StoredCommune, select(communes).filter_by(id=scope.commune))
    rows = [_count_row(figures, work, period) for work in figures.works]
    last_month = min(Period.around(period.days[1]), Period.around(figures.today).before)
    return FrozenReport(
        period=str(period),
        scope=str(scope),
        named=period.named(OFFICIAL),
        year_before=period.year_before.named(OFFICIAL),
        where=f"{KINDS[commune.kind]} {commune.name}" if commune else scope.body,
        at=now,
        is_over=period.is_over(figures.today),
        head=head,
        comment=comment,
        lines=rows,
        edition=EDITION,
        months=tuple(count_months(figures, last_month)),
        revised=_find_revised(figures, period, rows),
    )


def keep(tx: Change, frozen: FrozenReport) -> int:
    named = {value: getattr(frozen, value) for value in ("period", "scope", "title", "code", "at")}
    return int(tx.insert(reports, **named, owner=tx.by.actor, frozen=json.encode(frozen).decode()))


def decode_report(stored: str) -> FrozenReport:
    return json.decode(stored, type=FrozenReport)


def differences_since(
    figures: Figures, period: Period, frozen: FrozenReport
) -> list[Difference] | None:
    """Return why today's figures are not a report's, or None if they are."""
    cases = {work: cases_behind(figures, work, period) for work in figures.works}
    return _compare(figures, period, frozen, figures.totals(period), cases)


def _compare(
    figures: Figures,
    period: Period,
    frozen: FrozenReport,
    counts: dict[Work, Count],
    cases: dict[Work, Cases],
) -> list[Difference] | None:
    rows = [row for row in frozen.lines if row.work in counts]
    differences = [
        difference
        for row in rows
        if row.cases is not None
        for difference in explain(figures, row.work, period, row.cases, cases[row.work], frozen.at)
    ]
    same = all(row.count == counts[row.work] for row in rows)
    return None if same and not differences else differences


def _find_revised(figures: Figures, period: Period, rows: list[ReportRow]) -> Revised | None:
    """Return the latest earlier report of this period whose figures differ, with the reasons.

    Reports with today's figures are skipped: preparing one twice must not lose the explanation.
    """
    query = select(reports.c.frozen).filter_by(period=str(period), scope=str(figures.scope))
    stored = figures.connection.scalars(query.order_by(reports.c.id.desc()).limit(COMPARED)).all()
    counts = {row.work: row.count for row in rows}
    cases = {row.work: row.cases or {} for row in rows}
    for earlier in map(decode_report, stored):
        if (differences := _compare(figures, period, earlier, counts, cases)) is not None:
            return Revised(earlier.at, earlier.code, earlier.total, differences)
    return None


def _count_row(figures: Figures, work: Work, period: Period) -> ReportRow:
    """Count one kind of work. Its debts and its listed cases come from one selection."""
    connection, shape = figures.connection, shape_of(work, figures.today)
    count_by_body, late = figures.by_body(work, period), days_overdue(shape, figures.today)
    count = sum_of(list(count_by_body.values()))
    owed = figures.cases(work, None, Category.OVERDUE, shape.id, held=period)
    owed = owed.where(shape.due <= period.days[1])
    holder = figures.body(work, period, Category.OVERDUE).label("holder")
    grouped = owed.with_only_columns(holder, func.count(), func.max(late))
    debts = [Debt(*row) for row in connection.execute(grouped.group_by(literal_column("holder")))]
    ids = connection.scalars(owed.order_by(late.desc(), shape.id).limit(LISTED)).all()
    handovers = handovers_of(connection, work, ids)
    return ReportRow(
        work=work,
        count=count,
        year_before=figures.total(work, period.year_before),
        backlog=figures.backlog(work, period),
        bodies={body or "": counted for body, counted in count_by_body.items()},
        overdue=[
            _overdue(work, period, row, handovers) for row in rows_of(figures, work, ids, period)
        ],
        debts=tuple(rank_debts(debts)),
        cases=cases_behind(figures, work, period),
    )


def _overdue(work: Work, period: Period, row: CaseRow, handovers: list[Handover]) -> OverdueCase:
    """Describe an overdue case with the hand-over that matters.

    That is the first one after the period, or else the last one by which it came already late.
    """
    assert row.owed_by is not None  # it is overdue
    while_late = [each for each in handovers if each.case == row.id and each.day > row.owed_by]
    after_period = [each for each in while_late if each.day > period.days[1]]
    handover = after_period[0] if after_period else while_late[-1] if while_late else None
    summary = summarize_publicly(OFFICIAL, work, row)
    return OverdueCase(
        summary.code, gist(summary.title), row.body, row.owed_by, row.days_overdue, handover
    )
