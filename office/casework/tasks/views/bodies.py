"""How each body has done with the tasks it leads, and the record of one."""

from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Connection, Select, func, select
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.casework.tasks.links import EXTENDED, body_link, list_link, timeliness
from office.casework.tasks.rules import OFFICIAL, Status
from office.casework.tasks.store import COUNTED, IS_OPEN, TASKS, overdue, status_on
from office.casework.tasks.tables import Task, helpers, tasks
from office.casework.tasks.views.conditions import visible
from office.kit.council.cached_sql import cached_sql
from office.kit.database.records import Record, fetch_all
from office.kit.paging import Paginator
from office.kit.rendering import render
from office.kit.tabular.cells import tidy

OPEN_ROWS, ENDED_ROWS = 20, 10
_LINKS = {"list_link": list_link, "body_link": body_link}


class TaskCounts(Record, frozen=True):
    total: int
    open: int
    overdue: int
    extended: int
    timely: int
    late: int


class BodyCounts(TaskCounts, frozen=True):
    body: str


class SourceCounts(TaskCounts, frozen=True):
    source: str


def _figures(today: date) -> Select[*tuple[Any, ...]]:
    timely = timeliness(today)
    parts = {"open": IS_OPEN, "overdue": overdue(today), "extended": EXTENDED}
    parts |= {"timely": timely["yes"], "late": timely["no"]}
    counts = (func.count().filter(condition).label(name) for name, condition in parts.items())
    return select(func.count().label("total"), *counts).select_from(tasks)


def count_statuses(
    connection: Connection, today: date, where: ColumnElement[bool]
) -> dict[Status, int]:
    """Return how many of the tasks that meet `where` have each official status today."""
    rows = connection.execute(_by_status(today, where))
    return dict.fromkeys(OFFICIAL, 0) | {Status(status): total for status, total in rows}


@cached_sql
def _by_status(today: date, where: ColumnElement[bool]) -> Select[Any, int]:
    shown = select(status_on(today).label("status")).where(where).subquery()
    return select(shown.c.status, func.count()).group_by(shown.c.status)


def count_by_body(request: PageRequest) -> dict[str, object]:
    """Return the board's table of bodies. Those with the most overdue tasks come first."""
    query = _figures(request.today).add_columns(tasks.c.body).where(visible(request), COUNTED)
    order = query.selected_columns.overdue.desc(), func.min(tasks.c.body_order), tasks.c.body
    query = query.group_by(tasks.c.body).order_by(*order)
    rows = fetch_all(request.db, BodyCounts, query)  # counting them would group all tasks again
    paginator = Paginator(request, len(rows))
    return {"bodies": paginator.slice(rows), "paginator": paginator, **_LINKS}


def record(request: PageRequest) -> Response:
    """Show one body's figures, with its next open tasks and its latest ended ones."""
    body, counted = tidy(request.query.get("body", "")), visible(request) & COUNTED
    led = counted & (tasks.c.body == body)
    helped = tasks.c.id.in_(select(helpers.c.task).where(helpers.c.body == body))
    soonest = TASKS.where(led, IS_OPEN).order_by(tasks.c.due, tasks.c.id)
    latest = TASKS.where(led, ~IS_OPEN).order_by(tasks.c.due.desc(), tasks.c.id)
    by_source = (
        _figures(request.today).add_columns(tasks.c.source).where(led).group_by(tasks.c.source)
    )
    sources = fetch_all(request.db, SourceCounts, by_source.order_by(tasks.c.source))
    values: dict[str, object] = {
        "statuses": count_statuses(request.db, request.today, led),
        "helping": request.db.scalar(select(func.count(tasks.c.id)).where(counted, helped)),
        "soonest": fetch_all(request.db, Task, soonest.limit(OPEN_ROWS)),
        "latest": fetch_all(request.db, Task, latest.limit(ENDED_ROWS)),
    }
    names = _figures(request.today).selected_columns.keys()
    values |= {"sums": {name: sum(getattr(source, name) for source in sources) for name in names}}
    values |= {"body": body, "sources": sources, "today": request.today}
    return render(request, "views/record.html", 200, **values, **_LINKS)
