"""More time, asked for and decided. It moves `due` and never `first_due`."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.clock import localtime
from hub.errors import UserError
from office.assignments.rules import check_extension, check_later
from office.kit.derived_columns import empty_text_values
from office.tasks import notifications, store
from office.tasks.rules import UNDECIDED, ExtensionState, check_open
from office.tasks.tables import extensions

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection, RowMapping

    from office.kit.changes import Change


def undecided(connection: Connection, task: int) -> RowMapping | None:
    query = select(extensions).filter_by(task=task).where(extensions.c.state.in_(UNDECIDED))
    return connection.execute(query).mappings().first()


def ask(tx: Change, task: int, wanted: date, reason: str) -> int:
    row, today = store.read(tx.connection, task), localtime(tx.now).date()
    check_open(row["status"])
    check_extension(wanted, row["due"], today, pending=bool(undecided(tx.connection, task)))
    if not reason.strip():
        raise UserError("tasks.reason_needed")
    whose = {"task": task, "owner": tx.by.actor, "body": row["body"], "day": today}
    said = {"state": ExtensionState.ASKED, "asked_due": wanted, "reason": reason}
    notifications.notify_owner(tx, row, "tasks.notice_extension_asked", reason=reason)
    return int(tx.insert(extensions, **empty_text_values(extensions) | whose | said))


def refer(tx: Change, extension: int) -> None:
    """Put it before the Standing Committee; then only `DECIDE_REFERRED` may decide it."""
    _undecided(tx, extension)
    tx.update(extensions, extension, state=ExtensionState.REFERRED)


def decide(tx: Change, extension: int, due: date | None, verdict: str = "") -> None:
    """Grant `due`, which need not be the day asked for; refuse with None and a reason."""
    task, today = _undecided(tx, extension), localtime(tx.now).date()
    before = store.read(tx.connection, task)["due"]
    if due:
        check_later(due, before, before)  # a decision may come late
        store.amend(tx, task, due=due)
    elif not verdict.strip():
        raise UserError("tasks.reason_needed")
    state = ExtensionState.GRANTED if due else ExtensionState.REFUSED
    decided = {"verdict": verdict, "decided_by": tx.by.actor, "decided_on": today}
    tx.update(extensions, extension, state=state, granted_due=due, **decided)
    row, key = store.read(tx.connection, task), f"tasks.notice_extension_{state}"
    notifications.notify_lead(tx.connection, row, key, tx.now, reason=verdict)


def _undecided(tx: Change, extension: int) -> int:
    row = store.read(tx.connection, extension, extensions)
    if row["state"] not in UNDECIDED:
        raise UserError("tasks.moved_on")
    return int(row["task"])
