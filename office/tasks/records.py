"""Reads and amends a task, and says in SQL what `rules.py` says of one."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import case, select

from hub.meeting.base import Refused
from office.kit.derived_columns import keys_of
from office.tasks.rules import OPEN, UNDECIDED, ReportState, Status
from office.tasks.tables import extensions, helpers, reports, tasks

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date

    from sqlalchemy import ColumnElement, Connection, RowMapping, Table

    from office.kit.changes import Change

PATH = "/office/tasks"  # for those inside the council
WORK = "/office/work"  # for whoever does the work
COUNTED = tasks.c.status != Status.WITHDRAWN
IS_OPEN = tasks.c.status.in_(OPEN)
TO_JUDGE = tasks.c.id.in_(select(reports.c.task).where(reports.c.state == ReportState.SENT))
TO_EXTEND = tasks.c.id.in_(select(extensions.c.task).where(extensions.c.state.in_(UNDECIDED)))
ON_TIME = (tasks.c.status == Status.DONE) & (tasks.c.done_on <= tasks.c.first_due)


def overdue(today: date) -> ColumnElement[bool]:
    return IS_OPEN & (tasks.c.due < today)


def status_on(today: date) -> ColumnElement[str]:
    return case((overdue(today), Status.OVERDUE.value), else_=tasks.c.status)


def read(connection: Connection, id: int, table: Table = tasks) -> RowMapping:
    """Return a task, or with `table` a report or an extension."""
    row = connection.execute(select(table).filter_by(id=id)).mappings().first()
    if row is None:
        raise Refused("doors.no_page")
    return row


def helpers_of(connection: Connection, task: int) -> Sequence[RowMapping]:
    found = select(helpers).filter_by(task=task).order_by(helpers.c.id)
    return connection.execute(found).mappings().all()


def amend(c: Change, task: int, /, **values: Any) -> None:
    """Set columns, and those that follow from them."""
    row = read(c.connection, task)
    c.update(tasks, task, **values, **keys_of(tasks, {**row, **values}))
