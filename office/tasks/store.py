"""Reads and amends a task, and says in SQL what `rules.py` says of one."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import case, select

from office.kit.council.cached_sql import cached_sql
from office.kit.derived_columns import derived_values
from office.kit.registry import slices
from office.kit.shortcuts import get_row_or_404
from office.tasks.rules import OPEN, SUSPENDING, UNDECIDED, ReportState, Status
from office.tasks.tables import extensions, helpers, reports, tasks

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence
    from datetime import date

    from sqlalchemy import ColumnElement, Connection, RowMapping, Table

    from office.kit.changes import Change

PATH = "/office/tasks"  # for those inside the council
WORK = "/office/work"  # for whoever does the work
OWN = "/my/tasks"  # the same for a card and PIN
COUNTED = tasks.c.status != Status.WITHDRAWN
IS_OPEN = tasks.c.status.in_(OPEN)
TO_REVIEW = tasks.c.source_change > ""  # unlike `!=`, this uses the index
SUSPENDED = tasks.c.source_change.in_(SUSPENDING)
TO_JUDGE = tasks.c.id.in_(select(reports.c.task).where(reports.c.state == ReportState.SENT))
TO_EXTEND = tasks.c.id.in_(select(extensions.c.task).where(extensions.c.state.in_(UNDECIDED)))
# It was overdue when it was imported, and has got no new deadline since.
BACKLOG = IS_OPEN & tasks.c.imported_on.is_not(None) & (tasks.c.due < tasks.c.imported_on)
ON_TIME = (tasks.c.status == Status.DONE) & (tasks.c.done_on <= tasks.c.first_due)


@cached_sql
def overdue(today: date) -> ColumnElement[bool]:
    return IS_OPEN & (tasks.c.due < today)


@cached_sql
def status_on(today: date) -> ColumnElement[str]:
    return case((overdue(today), Status.OVERDUE.value), else_=tasks.c.status)


def read(connection: Connection, id: int, table: Table = tasks) -> RowMapping:
    """Return a task, or with `table` a report or an extension."""
    return get_row_or_404(connection, table, id)


def has_missed_deadline(connection: Connection, task: RowMapping, today: date) -> bool:
    """Return whether an open task is past its first deadline, by which all figures judge it.

    A report of "done" that came in time and is still unread is not the lead's delay.
    """
    if task["status"] not in OPEN or today <= task["first_due"]:
        return False
    unread = select(reports.c.id).filter_by(
        task=task["id"], body=task["body"], state=ReportState.SENT, claim=Status.DONE
    )
    return connection.scalar(unread.where(reports.c.day <= task["first_due"]).limit(1)) is None


def helpers_of(connection: Connection, task: int) -> Sequence[RowMapping]:
    query = select(helpers).filter_by(task=task).order_by(helpers.c.id)
    return connection.execute(query).mappings().all()


def amend(tx: Change, task: int, /, **values: Any) -> None:
    """Set columns, and those that follow from them."""
    row = read(tx.connection, task)
    tx.update(tasks, task, **values, **derived_values(tasks, {**row, **values}))


def is_correctable(connection: Connection, task: Mapping[Any, Any]) -> bool:
    """Say whether a task is done, and the procedure that gave it still takes corrected files."""
    queries = (entry.correctable_subjects for entry in slices())
    return task["status"] == Status.DONE and any(
        connection.scalar(query.where(query.selected_columns.subject == task["subject"]))
        for query in queries
        if query is not None
    )
