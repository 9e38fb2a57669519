"""When the lead of a task is reminded of its deadline.

A schedule lists the days before and after the deadline, for the council or for one unit.
"""

from collections.abc import Mapping
from datetime import date

from sqlalchemy import Connection, RowMapping, case, func, select

from office.casework.assignments.kinds import Reminders
from office.casework.tasks import notifications
from office.casework.tasks.doing.links import LINKS
from office.casework.tasks.reminders.tables import mails, reminded, schedules
from office.casework.tasks.rules import ExtensionState
from office.casework.tasks.store import (
    BACKLOG,
    HANDED_IN_ON,
    IS_OPEN,
    PATH,
    SUSPENDED,
    WORK,
    TaskSummary,
)
from office.casework.tasks.tables import extensions, tasks
from office.council.deadlines.reminder_days import steps_of

USUAL = {"before": "15, 7, 3", "after": "1, 7, 15"}
T, R = tasks.c, reminded.c
# A body that has reported the end waits for the council, and is left in peace.
OWED = IS_OPEN & ~SUSPENDED & HANDED_IN_ON.is_(None)


class Schedules:
    """The days that were chosen, read once for many tasks."""

    def __init__(self, connection: Connection) -> None:
        chosen = connection.execute(select(*schedules.c["unit", "before", "after"]))
        self.days: dict[int | None, Mapping[str, str]] = {None: USUAL}
        self.days |= {unit: {"before": before, "after": after} for unit, before, after in chosen}
        self.steps = {unit: steps_of(days) for unit, days in self.days.items()}

    def days_of(self, unit: int | None) -> Mapping[str, str]:
        """Return a unit's days `before` and `after` a deadline as typed, or else the council's."""
        return self.days.get(unit, self.days[None])

    def steps_of(self, unit: int | None) -> list[int]:
        """Return the same days as numbers, counted from the deadline."""
        return self.steps.get(unit, self.steps[None])


def _notice(row: RowMapping, today: date) -> str:
    return "reminders.notice_late" if row["due"] < today else "reminders.notice_soon"


_EXTENDED_ON = select(func.max(extensions.c.decided_on)).where(
    extensions.c.task == T.id, extensions.c.state == ExtensionState.GRANTED
)
_TOLD_ON = func.coalesce(_EXTENDED_ON.scalar_subquery(), T.imported_on, T.given_on)
_NEVER = date(9999, 1, 1)  # no step comes after it, so the backlog is reminded only by hand
REMINDERS = Reminders(
    items=select(
        *T["id", "code", "title", "body", "unit", "person", "due"],
        case((BACKLOG, _NEVER), else_=_TOLD_ON).label("told_on"),
        T.id.label("subject"),
    ).where(OWED),
    marks=R.task,
    steps=lambda connection: Schedules(connection).steps,
    notice=_notice,
    facts=lambda rows: notifications.facts_of(TaskSummary.from_mapping(rows[0])),
    path=WORK,
    assigner_path=PATH,
    assigners=lambda connection, row, now: notifications.followers(connection, row["id"], now),
    links=LINKS,
    mails=mails,
)
