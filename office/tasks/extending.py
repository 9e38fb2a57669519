"""More time, asked for and decided. It moves `due` and never `first_due`."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.derived_columns import blank
from office.tasks import records, telling
from office.tasks.rules import UNDECIDED, ExtensionState, check_later, check_open
from office.tasks.tables import extensions

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection, RowMapping

    from office.kit.changes import Change


def undecided(connection: Connection, task: int) -> RowMapping | None:
    asked = select(extensions).filter_by(task=task).where(extensions.c.state.in_(UNDECIDED))
    return connection.execute(asked).mappings().first()


def ask(c: Change, task: int, wanted: date, reason: str) -> int:
    row, today = records.read(c.connection, task), hall_time(c.now).date()
    check_open(row["status"])
    check_later(wanted, row["due"], today)
    if not reason.strip():
        raise Refused("tasks.reason_needed")
    if undecided(c.connection, task):
        raise Refused("tasks.asked_already")
    whose = {"task": task, "owner": c.by.actor, "body": row["body"], "day": today}
    said = {"state": ExtensionState.ASKED, "asked_due": wanted, "reason": reason}
    telling.tell_owner(c, row, "tasks.notice_extension_asked", reason=reason)
    return int(c.insert(extensions, **blank(extensions) | whose | said))


def refer(c: Change, extension: int) -> None:
    """Put it before the Standing Committee; then only `DECIDE_REFERRED` may decide it."""
    _undecided(c, extension)
    c.update(extensions, extension, state=ExtensionState.REFERRED)


def decide(c: Change, extension: int, due: date | None, verdict: str = "") -> None:
    """Grant `due`, which need not be the day asked for; refuse with None and a reason."""
    task, today = _undecided(c, extension), hall_time(c.now).date()
    before = records.read(c.connection, task)["due"]
    if due:
        check_later(due, before, before)  # a decision may come late
        records.amend(c, task, due=due)
    elif not verdict.strip():
        raise Refused("tasks.reason_needed")
    state = ExtensionState.GRANTED if due else ExtensionState.REFUSED
    decided = {"verdict": verdict, "decided_by": c.by.actor, "decided_on": today}
    c.update(extensions, extension, state=state, granted_due=due, **decided)
    row, key = records.read(c.connection, task), f"tasks.notice_extension_{state}"
    telling.tell_lead(c.connection, row, key, c.now, reason=verdict)


def _undecided(c: Change, extension: int) -> int:
    row = records.read(c.connection, extension, extensions)
    if row["state"] not in UNDECIDED:
        raise Refused("tasks.moved_on")
    return int(row["task"])
