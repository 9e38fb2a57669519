"""Counts all kinds of work by one rule, for the desk, lists, wall, report and data API."""

from collections import defaultdict
from datetime import date
from functools import lru_cache
from typing import Any

from sqlalchemy import ColumnElement, Connection, Select, case, false, func, literal_column, select

from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace import (
    for_delegation,
)
from office.oversight.centre.holders import body_on, counts_on
from office.oversight.centre.periods import PROVINCE, Period, Scope
from office.oversight.centre.rules import PLACED, Category, Count, Work
from office.oversight.centre.work_kinds import Shape, shape_of


def category_conditions(shape: Shape, today: date) -> dict[Category, ColumnElement[bool]]:
    """Return the SQL condition of each category, for cases with a deadline.

    An extension changes only whether a case is overdue.
    """
    passed = shape.due < func.coalesce(shape.stopped_on, today)
    done = ~shape.open & shape.proven
    late = done & (shape.done_on > shape.due)
    return {
        Category.DUE: ~shape.open | passed,
        Category.ON_TIME: done & (shape.done_on <= shape.due),
        Category.UNPROVEN: ~shape.open & ~shape.proven,
        Category.LATE: late,
        Category.EXTENDED: late & shape.extended,
        Category.MISSED: shape.open & passed,
        Category.OVERDUE: shape.overdue,
        Category.WAITING: shape.open & ~passed,
        Category.OPEN: shape.open,
        Category.DONE: ~shape.open,
    }


@lru_cache(maxsize=2 * len(Work))
def _classes(work: Work, today: date) -> dict[Category, ColumnElement[bool]]:
    """Return `category_conditions` for one kind of work, cached."""
    return category_conditions(shape_of(work, today), today)


@lru_cache(maxsize=2 * len(Work))
def _counts(work: Work, today: date) -> list[ColumnElement[int]]:
    """Return the SQL counts for the fields of `Count` from `due` on."""
    rule = _classes(work, today)
    return [func.count().filter(rule[Category(field)]) for field in Count._fields[1:]]


def _body(
    work: Work, today: date, period: Period | None, category: Category = Category.DUE
) -> ColumnElement[str]:
    """Return the SQL for the body that held a case at the end of a past period, or holds it now.

    An answered letter is overdue if the Office is slow to pass the answer on. No body owes that.
    """
    shape = shape_of(work, today)
    body = body_on(work, shape, period.days[1]) if period and period.is_over(today) else shape.body
    is_debt = work is Work.LETTERS and category is Category.OVERDUE
    return case((shape.open, body), else_="") if is_debt else body


def _select(
    work: Work,
    today: date,
    scope: Scope,
    period: Period | None,
    *what: Any,
    category: Category = Category.DUE,
) -> Select[Any]:
    """Select from the cases of a scope, as they were held at the end of a period."""
    shape = shape_of(work, today)
    query = select(*what).select_from(shape.source).where(shape.counted)
    if for_delegation() and not shape.shared:
        query = query.where(false())
    if period and period.is_over(today):
        query = query.where(counts_on(work, period.days[1]))
    if scope.commune:
        query = query.where(shape.commune == scope.commune)
    return query.where(_body(work, today, period, category) == scope.body) if scope.body else query


@cached_sql
def _share(work: Work, today: date, scope: Scope, period: Period) -> Select[*tuple[Any, ...]]:
    query = _select(work, today, scope, period, *_counts(work, today)[:2])
    return query.where(shape_of(work, today).due.between(*period.days))


@cached_sql
def _due_and_received(
    work: Work, today: date, scope: Scope, period: Period, by: str
) -> tuple[Select[Any], Select[Any]]:
    """Return the queries that count a period's due and received cases, grouped `by` a column."""
    shape = shape_of(work, today)
    groups = {"body": _body(work, today, period), "commune": shape.commune}
    column = [groups[by].label("grouped")] if by else []
    group = [literal_column("grouped", groups[by].type)] if by else []
    due = _select(work, today, scope, period, *column, *_counts(work, today))
    new = _select(work, today, scope, period, *column, func.count())
    return (
        due.where(shape.due.between(*period.days)).group_by(*group),
        new.where(shape.received_on.between(*period.days)).group_by(*group),
    )


class Figures:
    """Counts cases as they stand today. Those of a past period go to who held each case then."""

    def __init__(self, connection: Connection, today: date, scope: Scope = PROVINCE) -> None:
        self.connection, self.today, self.scope = connection, today, scope

    @property
    def works(self) -> list[Work]:
        """Return the kinds of work that can be counted here. The others have no figure, not 0."""
        return [
            work
            for work in (PLACED if self.scope.commune else Work)
            if not (self.scope.body and work is Work.INCOMING)
            and (shape_of(work, self.today).shared or not for_delegation())
        ]

    def total(self, work: Work, period: Period) -> Count:
        return self._count(work, period)[()]

    def totals(self, period: Period) -> dict[Work, Count]:
        return {work: self.total(work, period) for work in self.works}

    def share(self, work: Work, period: Period) -> Count:
        """Count only what a percentage needs, in half the time; the other figures stay 0."""
        due, on_time = self.connection.execute(_share(work, self.today, self.scope, period)).one()
        return Count(due=due, on_time=on_time)

    def by_month(self, work: Work, last: Period, months: int = 12) -> dict[Period, Count]:
        """Return the months up to the end of a period, the earliest first."""
        end = Period.around(last.days[1])
        return {period: self.total(work, period) for period in map(end.moved, range(1 - months, 1))}

    def by_body(self, work: Work, period: Period) -> dict[str, Count]:
        """Return the counts by body, the most missed first. Cases without a body are under ""."""
        return self._ranked(work, period, "body")

    def by_commune(self, work: Work, period: Period) -> dict[int | None, Count]:
        """Return the counts by commune, the most missed first. Only `PLACED` work has communes."""
        return self._ranked(work, period, "commune")

    def body(
        self, work: Work, period: Period | None, category: Category = Category.DUE
    ) -> ColumnElement[str]:
        """Return who held a case at the end of a past period, or else who holds it now."""
        return _body(work, self.today, period, category)

    def backlog(self, work: Work, period: Period | None = None) -> int:
        """Return how many are overdue whatever their period, or of those before a period."""
        query = (
            self.earlier(work, period, func.count())
            if period
            else self.cases(work, None, Category.OVERDUE, func.count())
        )
        return self.connection.scalar(query) or 0

    def earlier(self, work: Work, period: Period, *what: Any) -> Select[Any]:
        """Select from the overdue cases whose first deadline lies before a period."""
        query = self.cases(work, None, Category.OVERDUE, *what, held=period)
        return query.where(shape_of(work, self.today).due < period.days[0])

    def cases(
        self,
        work: Work,
        period: Period | None,
        category: Category,
        *what: Any,
        held: Period | None = None,
    ) -> Select[*tuple[Any, ...]]:
        """Select the columns `what` from exactly the cases that a figure counts.

        Without a period, select from all periods. A case then belongs to the body that holds it
        now, or that held it at the end of `held`.
        """
        shape = shape_of(work, self.today)
        query = _select(work, self.today, self.scope, period or held, *what, category=category)
        day = shape.received_on
        if category is not Category.RECEIVED:
            query = query.where(_classes(work, self.today)[category])
            day = shape.done_on if category is Category.DONE else shape.due
        if period:
            return query.where(day.between(*period.days))
        return query if category is Category.OVERDUE else query.where(day.is_not(None))

    def _ranked(self, work: Work, period: Period, by: str) -> dict[Any, Count]:
        result = self._count(work, period, by).items()
        ranked = sorted(result, key=lambda entry: (-entry[1].missed, -entry[1].due, str(entry[0])))
        return {key: count for (key,), count in ranked}

    def _count(self, work: Work, period: Period, by: str = "") -> dict[tuple[Any, ...], Count]:
        """Count a period's cases.

        The keys are tuples: of the group's value, or empty without `by`.
        """
        due, new = _due_and_received(work, self.today, self.scope, period, by)
        width = 1 if by else 0
        result: dict[tuple[Any, ...], Count] = defaultdict(Count)
        for row in self.connection.execute(due):
            result[row[:width]] = Count(0, *row[width:])
        for row in self.connection.execute(new):
            result[row[:width]] = result[row[:width]]._replace(received=row[width])
        return result
