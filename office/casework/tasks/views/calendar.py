"""Five weeks of deadlines, at most three a day."""

from collections import defaultdict
from datetime import date, timedelta
from functools import partial
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Connection, Select, func, select
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.casework.tasks.store import IS_OPEN, TASKS, overdue
from office.casework.tasks.tables import Task, tasks
from office.casework.tasks.views.conditions import calendar_day
from office.casework.tasks.views.scope import Scope
from office.casework.tasks.views.unreported import first_unreported_day
from office.council.deadlines.calculator import load_deadlines
from office.kit.council.cached_sql import cached_sql
from office.kit.database.records import fetch_all
from office.kit.formats import format_weekday
from office.kit.lists.listing import parse_filter_date
from office.kit.rendering import render
from office.kit.tabular.cells import format_value

WEEK = timedelta(days=7)
DAYS, IN_A_DAY = 35, 3
YEARS = range(2000, 2100)


class CalendarTask(Task, frozen=True):
    """A task on the `day` on which the calendar shows it. That day has `total` tasks."""

    day: date
    total: int


class Day(NamedTuple):
    """A day of the calendar. `more` of its tasks do not fit, and `link` lists them all."""

    day: date
    works: bool
    tasks: list[CalendarTask]
    more: int
    link: str


def calendar(request: PageRequest) -> Response:
    first = monday_of(request.query.get("week", ""), request.today)
    dates = [first + timedelta(days=at) for at in range(DAYS)]
    scope, works = Scope(request.db, request, request.query), load_deadlines(request.db).works
    result = _by_day(request.db, scope, first, dates[-1], request.today)
    silent = first_unreported_day(request, scope, first, dates[-1])
    days = [_day(scope, day, result[day], works=works(day)) for day in dates]
    values = {"scope": scope, "days": days, "silent": silent, "today": request.today, "week": WEEK}
    values["spoken"] = partial(format_weekday, request.user.language, this_year=request.today.year)
    return render(request, "views/calendar.html", 200, **values)


def monday_of(raw_value: str, today: date) -> date:
    """Return the Monday of the week of a typed day, or of this week if that is not valid."""
    day = parse_filter_date(raw_value)
    day = day if day and day.year in YEARS else today
    return day - timedelta(days=day.weekday())


def _day(scope: Scope, day: date, rows: list[CalendarTask], *, works: bool) -> Day:
    more = rows[0].total - len(rows) if rows else 0
    return Day(day, works, rows, more, scope.link(day=(format_value(day), format_value(day))))


def _by_day(
    connection: Connection, scope: Scope, first: date, last: date, today: date
) -> dict[date, list[CalendarTask]]:
    """Return the tasks that the calendar shows from `first` to `last`, by day."""
    result = defaultdict(list)
    for task in fetch_all(
        connection, CalendarTask, _first_of_each_day(scope.where, first, last, today)
    ):
        result[task.day].append(task)
    return result


@cached_sql
def _first_of_each_day(
    where: ColumnElement[bool], first: date, last: date, today: date
) -> Select[Any]:
    """Select the tasks that fit into each day.

    Open tasks come first, and today's own before those that are overdue.
    """
    due = tasks.c.due.between(first, last)
    within = due | overdue(today) if first <= today <= last else due & ~overdue(today)
    facts = tasks.c.id, tasks.c.due, IS_OPEN.label("open"), calendar_day(today).label("day")
    shown = select(*facts).where(where, within).subquery()
    order = shown.c.open.desc(), shown.c.due.desc(), shown.c.id
    place = func.row_number().over(partition_by=shown.c.day, order_by=order).label("place")
    total = func.count().over(partition_by=shown.c.day).label("total")
    ranked = select(shown.c.id, shown.c.day, place, total).subquery()
    rows = TASKS.add_columns(ranked.c.day, ranked.c.total).join(ranked, ranked.c.id == tasks.c.id)
    return rows.where(ranked.c.place <= IN_A_DAY).order_by(ranked.c.place)
