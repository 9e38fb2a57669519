"""Loads and amends tasks, and expresses the rules of `rules.py` as SQL conditions."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Connection, case, select

from office.kit.changes import Change
from office.kit.council.cached_sql import cached_sql
from office.kit.database.records import Record, fetch_all, fetch_first, get_or_404
from office.kit.derived_columns import derived_values
from office.kit.registry import slices
from office.tasks.rules import OPEN, SUSPENDING, UNDECIDED, ReportState, Status
from office.tasks.tables import (
    Task,
    TaskExtension,
    TaskHelper,
    TaskReport,
    extensions,
    helpers,
    reports,
    tasks,
)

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


class TaskSummary(Record, frozen=True):
    """The columns of a task that a notice quotes."""

    id: int
    code: str
    title: str
    body: str
    due: date


@cached_sql
def overdue(today: date) -> ColumnElement[bool]:
    """Return the condition that a task is open and past its deadline."""
    return IS_OPEN & (tasks.c.due < today)


@cached_sql
def status_on(today: date) -> ColumnElement[str]:
    """Return a task's status as it is shown on a day, which may be "overdue"."""
    return case((overdue(today), Status.OVERDUE.value), else_=tasks.c.status)


def get_task(connection: Connection, id: int) -> Task:
    """Return a task, or raise NotFound. The caller checks the user's rights."""
    return get_or_404(connection, Task, id)


def get_report(connection: Connection, id: int) -> TaskReport:
    """Return a report, or raise NotFound. The caller checks the user's rights."""
    return get_or_404(connection, TaskReport, id)


def get_extension(connection: Connection, id: int) -> TaskExtension:
    """Return a request for more time, or raise NotFound. The caller checks the user's rights."""
    return get_or_404(connection, TaskExtension, id)


def find_task(connection: Connection, id: int, *conditions: ColumnElement[bool]) -> Task | None:
    """Return a task, or None if it does not exist or does not meet the conditions."""
    return fetch_first(connection, Task, select(tasks).filter_by(id=id).where(*conditions))


def has_missed_deadline(connection: Connection, task: Task, today: date) -> bool:
    """Return whether an open task is past its first deadline, by which all figures judge it.

    A report of "done" that came in time and is still unread is not the lead's delay.
    """
    if task.status not in OPEN or today <= task.first_due:
        return False
    unread = select(reports.c.id).filter_by(
        task=task.id, body=task.body, state=ReportState.SENT, claim=Status.DONE
    )
    return connection.scalar(unread.where(reports.c.day <= task.first_due).limit(1)) is None


def helpers_of(connection: Connection, task: int) -> Sequence[TaskHelper]:
    """Return the bodies that co-operate on a task, in the order in which they were added."""
    query = select(helpers).filter_by(task=task).order_by(helpers.c.id)
    return fetch_all(connection, TaskHelper, query)


def amend(tx: Change, task: int, /, **values: Any) -> None:
    """Update some columns of a task, and its derived columns for search and sorting."""
    before = get_task(tx.connection, task)
    tx.update(tasks, task, **values, **derived_values(tasks, before.as_dict() | values))


def is_correctable(connection: Connection, task: Task) -> bool:
    """Return whether a task is done, but its lead may still hand in corrected files.

    Each part of the office that gives tasks says for which of its sources (`subject`) that is so.
    """
    queries = (entry.correctable_subjects for entry in slices())
    return task.status == Status.DONE and any(
        connection.scalar(query.where(query.selected_columns.subject == task.subject))
        for query in queries
        if query is not None
    )
