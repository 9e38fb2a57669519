"""Requests for more time on a task, and the decisions on them.

Granting a request moves the task's `due`, and never its original deadline `first_due`.
"""

from datetime import date

from sqlalchemy import Connection, select

from hub.clock import localtime
from hub.errors import UserError
from office.casework.assignments.rules import check_extension, check_later
from office.casework.tasks import notifications, store
from office.casework.tasks.rules import UNDECIDED, ExtensionState, check_open
from office.casework.tasks.tables import TaskExtension, extensions
from office.kit.changes import Change
from office.kit.database.records import fetch_first
from office.kit.derived_columns import empty_text_values


def undecided(connection: Connection, task: int) -> TaskExtension | None:
    query = select(extensions).filter_by(task=task).where(extensions.c.state.in_(UNDECIDED))
    return fetch_first(connection, TaskExtension, query)


def ask(tx: Change, task_id: int, wanted: date, reason: str) -> int:
    """Store the lead's request for a later deadline, tell the giver, and return its id."""
    task, today = store.get_task(tx.connection, task_id), localtime(tx.now).date()
    check_open(task.status)
    check_extension(wanted, task.due, today, pending=bool(undecided(tx.connection, task_id)))
    if not reason.strip():
        raise UserError("tasks.reason_needed")
    asker = {"task": task_id, "owner": tx.by.actor, "body": task.body, "day": today}
    request = {"state": ExtensionState.ASKED, "asked_due": wanted, "reason": reason}
    notifications.notify_owner(tx, task, "tasks.notice_extension_asked", reason=reason)
    return int(tx.insert(extensions, **empty_text_values(extensions) | asker | request))


def refer(tx: Change, extension: int) -> None:
    """Refer a request to the Standing Committee. Then only `DECIDE_REFERRED` may decide it."""
    _require_undecided(tx, extension)
    tx.update(extensions, extension, state=ExtensionState.REFERRED)


def decide(tx: Change, extension: int, due: date | None, verdict: str = "") -> None:
    """Decide a request, and tell the lead.

    `due` is the deadline that is granted, which need not be the one asked for. To refuse, pass None
    and a reason.
    """
    task_id, today = _require_undecided(tx, extension), localtime(tx.now).date()
    before = store.get_task(tx.connection, task_id).due
    if due:
        check_later(due, before, before)  # a decision may come late
        store.amend(tx, task_id, due=due)
    elif not verdict.strip():
        raise UserError("tasks.reason_needed")
    state = ExtensionState.GRANTED if due else ExtensionState.REFUSED
    decided = {"verdict": verdict, "decided_by": tx.by.actor, "decided_on": today}
    tx.update(extensions, extension, state=state, granted_due=due, **decided)
    task, key = store.get_task(tx.connection, task_id), f"tasks.notice_extension_{state}"
    notifications.notify_lead(tx.connection, task, key, tx.now, reason=verdict)


def _require_undecided(tx: Change, id: int) -> int:
    extension = store.get_extension(tx.connection, id)
    if extension.state not in UNDECIDED:
        raise UserError("tasks.moved_on")
    return extension.task
