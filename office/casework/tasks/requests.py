"""Files and answers that a procedure asks of a body. Each is a task, found again by its key.

So the body sees it in its one list or on a link, is reminded, and reports with its files. The
procedure owns the task's lead and deadline, and calls `request_work` whenever they change.
"""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import Connection, Row, select

from db.engine import chunked
from office.casework.tasks import notifications, operations, store
from office.casework.tasks.operations import NewTask
from office.casework.tasks.passages import Origin
from office.casework.tasks.rules import OPEN, ReportState, Source, Status, status_on
from office.casework.tasks.tables import Task, reports, tasks
from office.kit.changes import Change
from office.kit.database.records import fetch_all

PREFIX = f"{Source.REQUEST}:"


@dataclass(frozen=True)
class Request:
    """A task that a procedure has asked for, with its latest report as a raw row."""

    task: Task
    report: Row[Any] | None  # the lead's last that was handed in; files are attached to it

    @property
    def path(self) -> str:
        return f"{store.PATH}/{self.task.id}"

    @property
    def is_open(self) -> bool:
        return self.task.status in OPEN

    @property
    def is_done(self) -> bool:
        return self.task.status == Status.DONE

    @property
    def awaits_acceptance(self) -> bool:
        return self.report is not None and self.report.state == ReportState.SENT

    def status_on(self, today: date) -> Status:
        return status_on(self.task, today)


def request_origin(key: str, title: str, path: str, quote: str = "") -> Origin:
    """Return the origin of the request with this key, for `request_work`.

    `title` and `path` name the procedure's page, and `quote` tells the body what it is about.
    """
    return Origin(
        source=Source.REQUEST,
        subject=PREFIX + key,
        source_title=title,
        source_path=path,
        quote=quote,
    )


def request_work(
    tx: Change, origin: Origin, new: NewTask, *, owner: str = "", paper: int | None = None
) -> int:
    """Give the task, or bring the one with this origin up to date, and return its id.

    A task that is done is left as it is. `owner` accepts the reports, by default whoever makes the
    change. `paper` is the outgoing paper that asks for the work.
    """
    key = origin.subject.removeprefix(PREFIX)
    earlier = load_requests(tx.connection, [key]).get(key)
    if earlier is None or not (earlier.is_open or earlier.is_done):
        task_id = operations.give(tx, origin, new)
        store.amend(tx, task_id, paper=paper, **operations.giver(tx, owner or tx.by.actor))
        return task_id
    task = earlier.task
    if earlier.is_done:
        return task.id
    values: dict[str, Any] = {
        "title": new.title,
        "quote": origin.quote,
        "source_title": origin.source_title,
        "source_path": origin.source_path,
        "paper": paper,
    }
    if new.due != task.first_due:
        values |= _moved_deadline(task, new.due, new.due_basis)
    if changed := {name: value for name, value in values.items() if getattr(task, name) != value}:
        store.amend(tx, task.id, **changed)
    if new.lead.body != task.body:
        operations.reassign(tx, task.id, new.lead, new.person)
    elif changed.keys() & {"due", "quote"}:
        updated = store.get_task(tx.connection, task.id)
        notifications.notify_lead(tx.connection, updated, "tasks.notice_updated", tx.now)
    return task.id


def move_deadlines(tx: Change, subject: str, due: date, basis: str) -> None:
    """Give the open tasks of a subject the deadline that their source now sets, and tell them."""
    query = store.TASKS.filter_by(subject=subject).where(store.IS_OPEN, tasks.c.first_due != due)
    for task in fetch_all(tx.connection, Task, query):
        store.amend(tx, task.id, **_moved_deadline(task, due, basis))
        updated = store.get_task(tx.connection, task.id)
        notifications.notify_lead(tx.connection, updated, "tasks.notice_updated", tx.now)


def _moved_deadline(task: Task, due: date, basis: str) -> dict[str, Any]:
    """Return the columns for a new first deadline. More time that was granted is not taken away."""
    extended = task.due > task.first_due
    return {"due": max(due, task.due) if extended else due, "first_due": due, "due_basis": basis}


def withdraw_requests(tx: Change, keys: Collection[str], reason: str) -> None:
    """Cancel the requests with these keys that are still open. A missed deadline still counts."""
    for request in load_requests(tx.connection, keys).values():
        if request.is_open:
            operations.cancel(tx, request.task.id, reason)


def load_requests(connection: Connection, keys: Collection[str]) -> dict[str, Request]:
    """Return the newest task of each key that has one."""
    requests = {}
    for subjects in chunked([PREFIX + key for key in keys]):
        query = store.TASKS.where(tasks.c.subject.in_(subjects)).order_by(tasks.c.id)
        handed_in = (
            select(reports)
            .join(tasks)
            .where(tasks.c.subject.in_(subjects), reports.c.body == tasks.c.body)
            .where(reports.c.state != ReportState.DRAFT)
            .order_by(reports.c.id)
        )
        last = {report.task: report for report in connection.execute(handed_in)}
        for task in fetch_all(connection, Task, query):
            requests[task.subject.removeprefix(PREFIX)] = Request(task, last.get(task.id))
    return requests


def accepted_reports(tx: Change, prefix: str) -> Iterator[tuple[str, Row[Any]]]:
    """For the hook `changed`: yield the reports that `tx` accepted, with their requests' keys."""
    for ids in chunked(list(tx.touched.get(reports.name, {}))):
        query = (
            select(reports, tasks.c.subject)
            .join(tasks)
            .where(reports.c.id.in_(ids), reports.c.state == ReportState.ACCEPTED)
            .where(tasks.c.subject.startswith(PREFIX + prefix, autoescape=True))
        )
        for report in tx.connection.execute(query).all():
            yield report.subject.removeprefix(PREFIX), report
