"""In whose name somebody works on a task: its lead, a helper, or one that was either."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import select

from hub.auth.service import DAY
from office.kit.changes import history
from office.kit.database.rows import decode
from office.kit.database.tables import changed_rows, changes
from office.kit.rights.bodies import Body
from office.tasks.rules import OPEN
from office.tasks.store import helpers_of, is_correctable
from office.tasks.tables import helpers, tasks

if TYPE_CHECKING:
    from sqlalchemy import Connection

GRACE = 3 * DAY  # a form that was left open over a weekend is still taken
Values = Mapping[Any, Any]
Is = Callable[[Values], bool]


class Hold(Struct, frozen=True):
    task: Values  # for a former lead, as it was on its last day
    body: Body
    leads: bool
    lost_at: int | None = None
    corrects: bool = False  # the task is done, and stays so while its files are corrected

    @property
    def lost(self) -> bool:
        return self.lost_at is not None

    @property
    def open(self) -> bool:
        return not self.lost and self.task["status"] in OPEN

    @property
    def takes_reports(self) -> bool:
        return self.open or self.corrects


def hold_of(connection: Connection, task: Values, leads: Is, helps: Is) -> Hold | None:
    """The change log says who had it, so nobody's typing is lost when it changes hands."""
    if leads(task):
        return Hold(task, _body(task), leads=True, corrects=is_correctable(connection, task))
    if helper := next(filter(helps, helpers_of(connection, task["id"])), None):
        return Hold(task, _body(helper), leads=False)
    for revision in reversed(history(connection, tasks, task["id"])):
        if revision.before and leads(revision.before):
            return Hold(revision.before, _body(revision.before), leads=True, lost_at=revision.at)
    return _former_helper(connection, task["id"], helps)


def just_ended(connection: Connection, hold: Hold, now: int) -> bool:
    """Say that a hold which is no longer open was so when a form may have been begun."""
    past = history(connection, tasks, hold.task["id"])
    ended = (
        revision.at for revision in past if revision.before and revision.before["status"] in OPEN
    )
    return now < (hold.lost_at or max(ended, default=0)) + GRACE


def _former_helper(connection: Connection, task: int, helps: Is) -> Hold | None:
    it = changed_rows.c
    removed = select(it.before, changes.c.id, changes.c.at).join_from(changed_rows, changes)
    removed = removed.where(it.table_name == helpers.name, it.after.is_(None))
    near = removed.where(it.before.contains(str(task))).order_by(changes.c.id.desc())
    for line, change, at in connection.execute(near).all():
        if (helper := decode(helpers, line))["task"] == task and helps(helper):
            then = [
                revision.after
                for revision in history(connection, tasks, task)
                if revision.change <= change
            ]
            return Hold(then[-1] or {}, _body(helper), leads=False, lost_at=at) if then else None
    return None


def _body(row: Values) -> Body:
    return Body(row["body"], row["unit"])
