"""Loads and amends tasks, and expresses the rules of `rules.py` as SQL conditions."""

from collections.abc import Sequence
from datetime import date
from typing import Any, TypedDict, Unpack

from sqlalchemy import ColumnElement, Connection, Select, case, func, select

from office.casework.tasks.rules import ENDING, OPEN, SUSPENDING, UNDECIDED, ReportState, Status
from office.casework.tasks.tables import (
    Task,
    TaskExtension,
    TaskHelper,
    TaskReport,
    extensions,
    helpers,
    reports,
    tasks,
)
from office.kit.changes import Change
from office.kit.council.cached_sql import cached_sql
from office.kit.database.records import Record, fetch_all, fetch_first, get_or_404
from office.kit.derived_columns import derived_values
from office.kit.hooks import Hook
from office.kit.registry import implementations_of
from office.kit.shortcuts import or_404

PATH = "/office/tasks"  # for those inside the council
WORK = "/office/work"  # for whoever does the work
OWN = "/my/tasks"  # the same for a card and PIN
COUNTED = tasks.c.status != Status.WITHDRAWN
IS_OPEN = tasks.c.status.in_(OPEN)
TO_REVIEW = tasks.c.source_change > ""  # unlike `!=`, this uses the index
SUSPENDED = tasks.c.source_change.in_(SUSPENDING)
_LATER, _ITS_TASK = reports.alias("later_report").c, tasks.alias("reported_task").c
_OVERTAKEN = select(_LATER.id).where(
    _LATER.task == reports.c.task,
    _LATER.id > reports.c.id,
    _LATER.state.concat("") == ReportState.ACCEPTED,  # keeps the database on the index by task
    _ITS_TASK.id == _LATER.task,
    (_LATER.body == reports.c.body) & reports.c.claim.not_in(ENDING)
    | _ITS_TASK.status.not_in(OPEN),
)
# A later accepted report settles its body's reports of progress, and all once the task has ended.
AWAITS_VERDICT = (reports.c.state == ReportState.SENT) & ~_OVERTAKEN.correlate(reports).exists()
TO_JUDGE = tasks.c.id.in_(select(reports.c.task).where(AWAITS_VERDICT))
TO_EXTEND = tasks.c.id.in_(select(extensions.c.task).where(extensions.c.state.in_(UNDECIDED)))
ON_TIME = (tasks.c.status == Status.DONE) & (tasks.c.done_on <= tasks.c.first_due)
_FINAL = reports.alias("final_report").c
_FINAL_DAY = select(func.min(_FINAL.day)).where(
    _FINAL.task == tasks.c.id,
    _FINAL.body == tasks.c.body,
    _FINAL.state.concat("") == ReportState.SENT,  # keeps the database on the index by task
    _FINAL.claim.in_(ENDING),
)
# The day of the lead's report that would end an open task, while that report awaits its verdict.
HANDED_IN_ON = case((IS_OPEN, _FINAL_DAY.correlate(tasks).scalar_subquery())).label("handed_in_on")
TASKS = select(tasks, HANDED_IN_ON)
# It was overdue when it was imported, and still is.
BACKLOG = (
    IS_OPEN
    & tasks.c.imported_on.is_not(None)
    & (tasks.c.due < tasks.c.imported_on)
    & (tasks.c.due < func.coalesce(HANDED_IN_ON, tasks.c.imported_on))
)
# The `subject` of each task whose lead may send corrected files once it is done.
CORRECTABLE_SUBJECTS: Hook[Select[*tuple[Any, ...]]] = Hook()


class TaskSummary(Record, frozen=True):
    """The columns of a task that a notice quotes."""

    id: int
    code: str
    title: str
    body: str
    due: date


@cached_sql
def overdue(today: date) -> ColumnElement[bool]:
    """Return the condition that a task is overdue, as `rules.days_overdue` counts it."""
    is_past = tasks.c.due < today  # this part can use the index
    return IS_OPEN & is_past & (tasks.c.due < func.coalesce(HANDED_IN_ON, today))


@cached_sql
def status_on(today: date) -> ColumnElement[str]:
    """Return a task's status as it is shown on a day, which may be "overdue"."""
    return case((overdue(today), Status.OVERDUE.value), else_=tasks.c.status)


def get_task(connection: Connection, id: int) -> Task:
    """Return a task, or raise NotFound. The caller checks the user's rights."""
    return or_404(find_task(connection, id))


def get_report(connection: Connection, id: int) -> TaskReport:
    """Return a report, or raise NotFound. The caller checks the user's rights."""
    return get_or_404(connection, TaskReport, id)


def get_extension(connection: Connection, id: int) -> TaskExtension:
    """Return a request for more time, or raise NotFound. The caller checks the user's rights."""
    return get_or_404(connection, TaskExtension, id)


def find_task(connection: Connection, id: int, *conditions: ColumnElement[bool]) -> Task | None:
    return fetch_first(connection, Task, TASKS.where(tasks.c.id == id, *conditions))


def has_missed_deadline(task: Task, today: date) -> bool:
    """Return whether an open task is past its first deadline, by which all figures judge it.

    The wait for the verdict on a final report is not the lead's delay.
    """
    return task.status in OPEN and (task.handed_in_on or today) > task.first_due


def helpers_of(connection: Connection, task: int) -> Sequence[TaskHelper]:
    """Return the bodies that co-operate on a task, in the order in which they were added."""
    query = select(helpers).filter_by(task=task).order_by(helpers.c.id)
    return fetch_all(connection, TaskHelper, query)


class TaskColumns(TypedDict, total=False):
    """The columns that may change after a task is given."""

    owner: str
    owner_unit: int | None
    source: str
    subject: str
    source_title: str
    source_path: str
    quote: str
    session: int | None
    paper: int | None
    title: str
    product: str
    body: str
    unit: int | None
    person: str
    first_due: date
    due: date
    due_basis: str
    status: str
    remark: str
    reported_on: date | None
    done_on: date | None
    amount: int | None
    amount_done: int | None
    amount_of: str
    source_seen: str
    source_kept: str
    source_change: str


def amend(tx: Change, task: int, /, **values: Unpack[TaskColumns]) -> None:
    """Update some columns of a task, and its derived columns for search and sorting."""
    before = get_task(tx.connection, task)
    tx.update(tasks, task, **values, **derived_values(tasks, {**before.as_dict(), **values}))


def is_correctable(connection: Connection, task: Task) -> bool:
    """Return whether a task is done, but its lead may still hand in corrected files.

    Each part of the office that gives tasks says for which of its sources (`subject`) that is so.
    """
    return task.status == Status.DONE and any(
        connection.scalar(query.where(query.selected_columns.subject == task.subject))
        for query in implementations_of(CORRECTABLE_SUBJECTS)
    )
