"""Counts what is overdue now, who owes it, and how much came in and was finished each month."""

from collections import Counter
from itertools import dropwhile
from typing import NamedTuple

from sqlalchemy import func, literal_column

from office.oversight.centre.figures import Figures
from office.oversight.centre.periods import YEAR, Period
from office.oversight.centre.rows import days_overdue
from office.oversight.centre.rules import Category, Debt, Month, Work, rank_debts
from office.oversight.centre.work_kinds import shape_of


class Overview(NamedTuple):
    overdue: dict[Work, int]  # only the kinds that have some, the most first
    bodies: list[Debt]
    communes: list[Debt]  # named by their ids
    months: list[Month]
    counted: list[Work]

    @property
    def total(self) -> int:
        return sum(self.overdue.values())


def count_overview(figures: Figures) -> Overview:
    """Count the overdue cases of all periods, and the last twelve finished months."""
    overdue, bodies, communes = Counter[Work](), list[Debt](), list[Debt]()
    for work in figures.works:
        shape = shape_of(work, figures.today)
        holder = figures.body(work, None, Category.OVERDUE)
        groups = holder.label("holder"), shape.commune.label("located")
        longest = func.max(days_overdue(shape, figures.today))
        query = figures.cases(work, None, Category.OVERDUE, *groups, func.count(), longest)
        query = query.group_by(literal_column("holder"), literal_column("located"))
        for body, commune, count, days in figures.connection.execute(query):
            overdue[work] += count
            bodies.append(Debt(body, count, days))
            communes.append(Debt(str(commune or ""), count, days))
    months = count_months(figures, Period.around(figures.today).before)
    ranked = dict(overdue.most_common())
    return Overview(ranked, rank_debts(bodies), rank_debts(communes), months, figures.works)


def count_months(figures: Figures, last: Period) -> list[Month]:
    """Count twelve months up to `last`. Leave out those before the first that has a case."""
    periods = [last.moved(step) for step in range(1 - YEAR, 1)]
    received, done = (
        _by_month(figures, category, periods) for category in (Category.RECEIVED, Category.DONE)
    )
    months = (
        Month(period.year, period.month, received[period], done[period]) for period in periods
    )
    return list(dropwhile(lambda month: not (month.received or month.done), months))


def _by_month(figures: Figures, category: Category, periods: list[Period]) -> Counter[Period]:
    counts = Counter[Period]()
    for work in figures.works:
        shape = shape_of(work, figures.today)
        day = (shape.done_on if category is Category.DONE else shape.received_on).label(
            "counted_on"
        )
        # One query serves all months, unless hand-overs decide which cases belong to each.
        separately = figures.scope.body or (work is Work.TASKS and category is Category.RECEIVED)
        for span in periods if separately else [periods[0]._replace(months=YEAR)]:
            query = figures.cases(work, span, category, day, func.count())
            for on, count in figures.connection.execute(
                query.group_by(literal_column("counted_on"))
            ):
                counts[Period.around(on)] += count
    return counts
