"""Takes the figures of a period once. Every file of a report is drawn from these alone."""

from __future__ import annotations

from datetime import date
from hashlib import sha256
from typing import TYPE_CHECKING

from msgspec import Struct, json
from sqlalchemy import select

from hub.catalogue import text
from hub.clock import localtime
from office.centre.case_rows import openly
from office.centre.figures import Figures
from office.centre.periodic.tables import reports
from office.centre.rows import oldest
from office.centre.rules import Count, Klass, Work
from office.kit.text import gist
from office.petitions.report.paper import OFFICIAL
from office.places.tables import KINDS, communes

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from office.centre.periods import Period, Scope
    from office.kit.changes import Change

LISTED = 100  # overdue cases of one kind of work, the oldest first


class Overdue(Struct, frozen=True, omit_defaults=True):
    code: str
    title: str
    body: str
    due: date
    late: int = 0  # days; fewer than the calendar says if its clock stands still


class ReportRow(Struct, frozen=True, kw_only=True):
    work: Work
    count: Count
    year_before: Count
    backlog: int  # overdue from earlier periods
    bodies: dict[str, Count]
    overdue: list[Overdue]


class Letterhead(Struct, frozen=True):
    council: str
    mark: str


class Frozen(Struct, frozen=True, kw_only=True):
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

    @property
    def title(self) -> str:
        named = text(OFFICIAL, "periodic.paper_title", period=self.named)
        return f"{named}, {self.where}" if self.where else named

    @property
    def code(self) -> str:
        digest = sha256(json.encode(self)).hexdigest()
        return f"{digest[:4]} {digest[4:8]}"


def take(
    connection: Connection, period: Period, scope: Scope, now: int, head: Letterhead, comment: str
) -> Frozen:
    """Read outside a change: a year's figures take longer than other writers should wait."""
    figures = Figures(connection, localtime(now).date(), scope)
    commune = connection.execute(select(communes).filter_by(id=scope.commune)).first()
    return Frozen(
        period=str(period),
        scope=str(scope),
        named=period.named(OFFICIAL),
        year_before=period.year_before.named(OFFICIAL),
        where=f"{KINDS[commune.kind]} {commune.name}" if commune else scope.body,
        at=now,
        is_over=period.days[1] < figures.today,
        head=head,
        comment=comment,
        lines=[_line(figures, work, period) for work in Work],
    )


def keep(tx: Change, frozen: Frozen) -> int:
    named = {value: getattr(frozen, value) for value in ("period", "scope", "title", "code", "at")}
    return int(tx.insert(reports, **named, owner=tx.by.actor, frozen=json.encode(frozen).decode()))


def decode_report(stored: str) -> Frozen:
    return json.decode(stored, type=Frozen)


def _line(figures: Figures, work: Work, period: Period) -> ReportRow:
    """The bodies' figures are summed, so that table and annex agree whatever is saved meanwhile."""
    bodies = figures.by_body(work, period)
    rows = oldest(figures, work, figures.cases(work, period, Klass.OVERDUE), LISTED)
    work_summaries = ((openly(OFFICIAL, work, row), row) for row in rows)
    return ReportRow(
        work=work,
        count=sum_of(list(bodies.values())),
        year_before=figures.total(work, period.year_before),
        backlog=figures.backlog(work, period.days[0]),
        bodies={body or "": count for body, count in bodies.items()},
        overdue=[
            Overdue(
                work_summary.code,
                gist(work_summary.title),
                row["body"],
                row["due"],
                row["days_late"],
            )
            for work_summary, row in work_summaries
        ],
    )


def sum_of(counts: list[Count]) -> Count:
    return Count(*map(sum, zip(*counts, strict=True)))
