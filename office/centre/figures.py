"""The one rule by which all work is counted. Desk, lists, wall, report and data API ask here."""

from __future__ import annotations

from collections import defaultdict
from functools import lru_cache
from typing import TYPE_CHECKING, Any

from sqlalchemy import false, func, select

from office.centre.periods import PROVINCE, Period, Scope
from office.centre.rules import Count, Klass, Work
from office.centre.work_kinds import Shape, shape_of
from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace import (
    for_delegation,
)

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import ColumnElement, Connection, Select


def classes_of(shape: Shape, today: date) -> dict[Klass, ColumnElement[bool]]:
    """Say which cases with a deadline belong to each figure. An extension changes none."""
    passed = shape.due < func.coalesce(shape.stopped_on, today)
    done = ~shape.open & shape.proven
    late = done & (shape.done_on > shape.due)
    return {
        Klass.DUE: ~shape.open | passed,
        Klass.ON_TIME: done & (shape.done_on <= shape.due),
        Klass.UNPROVEN: ~shape.open & ~shape.proven,
        Klass.LATE: late,
        Klass.EXTENDED: late & shape.extended,
        Klass.OVERDUE: shape.open & passed,
        Klass.WAITING: shape.open & ~passed,
        Klass.OPEN: shape.open,
    }


@lru_cache(maxsize=2 * len(Work))
def _classes(work: Work, today: date) -> dict[Klass, ColumnElement[bool]]:
    return classes_of(shape_of(work, today), today)


@lru_cache(maxsize=2 * len(Work))
def _counts(work: Work, today: date) -> list[ColumnElement[int]]:
    rule = _classes(work, today)
    return [func.count().filter(rule[Klass(field)]) for field in Count._fields[1:]]


def _select(shape: Shape, scope: Scope, *what: Any) -> Select[Any]:
    query = select(*what).select_from(shape.source).where(shape.counted)
    if for_delegation() and not shape.shared:
        query = query.where(false())
    if scope.commune:
        query = query.where(shape.commune == scope.commune)
    return query.where(shape.body == scope.body) if scope.body else query


@cached_sql
def _share(work: Work, today: date, scope: Scope, days: tuple[date, date]) -> Select[Any]:
    shape = shape_of(work, today)
    return _select(shape, scope, *_counts(work, today)[:2]).where(shape.due.between(*days))


@cached_sql
def _due_and_received(
    work: Work,
    today: date,
    scope: Scope,
    days: tuple[date, date],
    body: str | None,
    *by: ColumnElement[Any],
) -> tuple[Select[Any], Select[Any]]:
    shape = shape_of(work, today)
    due = _select(shape, scope, *by, *_counts(work, today)).where(shape.due.between(*days))
    due = due if body is None else due.where(shape.body == body)
    new = _select(shape, scope, *by, func.count()).where(shape.received_on.between(*days))
    return due.group_by(*by), new.group_by(*by)


class Figures:
    """The figures as they stand today, also those of a past period."""

    def __init__(self, connection: Connection, today: date, scope: Scope = PROVINCE) -> None:
        self.connection, self.today, self.scope = connection, today, scope

    def total(self, work: Work, period: Period, *, received: bool = True) -> Count:
        """Without `received` that figure stays 0, which saves a query."""
        return self._count(work, period.days, received=received)[()]

    def totals(self, period: Period, *, received: bool = True) -> dict[Work, Count]:
        return {work: self.total(work, period, received=received) for work in Work}

    def share(self, work: Work, period: Period) -> Count:
        """Count only what a percentage needs, in half the time; the other figures stay 0."""
        counted = _share(work, self.today, self.scope, period.days)
        due, on_time = self.connection.execute(counted).one()
        return Count(due=due, on_time=on_time)

    def by_month(self, work: Work, last: Period, months: int = 12) -> dict[Period, Count]:
        """Return the months up to the end of a period, the earliest first."""
        end = Period.around(last.days[1])
        return {period: self.total(work, period) for period in map(end.moved, range(1 - months, 1))}

    def by_body(self, work: Work, period: Period, *, received: bool = True) -> dict[str, Count]:
        """Return who owes most first. What no body has yet stands under the empty name."""
        return self._ranked(work, period, shape_of(work, self.today).body, received=received)

    def owing(self, work: Work, period: Period, most: int) -> dict[str, Count]:
        """Return the bodies with most overdue cases, without counting the others' work."""
        body = shape_of(work, self.today).body.label("grouped")
        counted = self.cases(work, period, Klass.OVERDUE, body).group_by(body)
        worst = counted.order_by(func.count().desc(), body).limit(most)
        return {
            name: self._count(work, period.days, received=False, body=name)[()]
            for name in self.connection.scalars(worst).all()
        }

    def by_commune(self, work: Work, period: Period) -> dict[int | None, Count]:
        """Return the most overdue first. Only feedback and petitions have a commune."""
        return self._ranked(work, period, shape_of(work, self.today).commune, received=True)

    def backlog(self, work: Work, before: date | None = None) -> int:
        """Return how many are overdue whatever their period, or with a deadline before a day."""
        counted = self.cases(work, None, Klass.OVERDUE, func.count())
        earlier = counted.where(shape_of(work, self.today).due < (before or self.today))
        return self.connection.scalar(earlier) or 0

    def cases(self, work: Work, period: Period | None, klass: Klass, *what: Any) -> Select[Any]:
        """Select from exactly the cases behind a figure. Without a period, from those of all."""
        shape = shape_of(work, self.today)
        query, day = _select(shape, self.scope, *what), shape.received_on
        if klass is not Klass.RECEIVED:
            query, day = query.where(_classes(work, self.today)[klass]), shape.due
        return query.where(day.between(*period.days) if period else day.is_not(None))

    def _ranked(
        self, work: Work, period: Period, by: ColumnElement[Any], *, received: bool
    ) -> dict[Any, Count]:
        result = self._count(work, period.days, by.label("grouped"), received=received).items()
        ranked = sorted(result, key=lambda entry: (-entry[1].overdue, -entry[1].due, str(entry[0])))
        return {key: count for (key,), count in ranked}

    def _count(
        self,
        work: Work,
        days: tuple[date, date],
        *by: ColumnElement[Any],
        received: bool,
        body: str | None = None,
    ) -> dict[tuple[Any, ...], Count]:
        due, new = _due_and_received(work, self.today, self.scope, days, body, *by)
        width = len(by)
        result: dict[tuple[Any, ...], Count] = defaultdict(Count)
        for row in self.connection.execute(due):
            result[row[:width]] = Count(0, *row[width:])
        for row in self.connection.execute(new) if received else ():
            result[row[:width]] = result[row[:width]]._replace(received=row[width])
        return result
