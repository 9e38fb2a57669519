"""Reminds the lead of a task before and after its deadline, once for each step.

The job runs soon after midnight, so that the day's reminders join the one mail of the morning.
"""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from db.engine import write
from hub.clock import hall_time
from office.deadlines.reminding import FURTHEST_STEP, step_due, steps_of
from office.kit.jobs import Job, JobKind
from office.kit.notices import notify
from office.tasks import telling
from office.tasks.doing.mailing import mailed_links
from office.tasks.records import IS_OPEN, WORK
from office.tasks.reminders import digest
from office.tasks.reminders.tables import reminded, schedules
from office.tasks.rules import ENDING, ExtensionState, ReportState
from office.tasks.tables import extensions, reports, tasks

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import date

    from sqlalchemy import ColumnElement, Connection, RowMapping, Select

USUAL = {"before": "15, 7, 3", "after": "1, 7, 15"}
AT_ONCE = 50  # in one transaction, for which every other writer waits
T, R = tasks.c, reminded.c
# A body that has reported the end waits for the council, and is left in peace.
_HANDED_IN = select(reports.c.id).where(
    reports.c.task == T.id,
    reports.c.body == T.body,
    reports.c.state == ReportState.SENT,
    reports.c.claim.in_(ENDING),
)
OWED = IS_OPEN & ~_HANDED_IN.exists()


class Schedules:
    """The days that were chosen, read once for many tasks."""

    def __init__(self, connection: Connection) -> None:
        rows = connection.execute(select(schedules)).mappings()
        self.days: dict[int | None, Mapping[Any, Any]] = {None: USUAL}
        self.days |= {row["unit"]: row for row in rows}
        self.steps = {unit: steps_of(days) for unit, days in self.days.items()}

    def days_of(self, unit: int | None) -> Mapping[Any, Any]:
        return self.days.get(unit, self.days[None])

    def steps_of(self, unit: int | None) -> list[int]:
        return self.steps.get(unit, self.steps[None])


def pending(connection: Connection, today: date, *which: ColumnElement[bool]) -> dict[int, int]:
    """Return the step that is due for each task that has one."""
    chosen = Schedules(connection)
    every = [step for steps in chosen.steps.values() for step in steps]
    if not every:
        return {}
    near = _standing(today).where(T.due <= today - timedelta(days=min(every)), *which)
    near = near.where(func.coalesce(_last_step(today), -FURTHEST_STEP - 1) < max(every))
    rows = connection.execute(near.order_by(T.due, T.id))
    come = {it.id: _come(chosen.steps_of(it.unit), it, today) for it in rows}
    return {task: step for task, step in come.items() if step is not None}


def next_day(connection: Connection, task: int, today: date) -> date | None:
    """Return the day of a task's next reminder, if it gets one."""
    row = connection.execute(_standing(today).where(T.id == task)).first()
    if row is None:
        return None
    steps = Schedules(connection).steps_of(row.unit)
    days = (max(today, row.due + timedelta(days=step)) for step in steps)
    return next((day for day in days if _come(steps, row, day) is not None), None)


def remind(connection: Connection, now: int, *which: ColumnElement[bool]) -> None:
    """Give what is due. The mark commits with the notice, hence once."""
    steps = pending(connection, hall_time(now).date(), *which)
    found = select(tasks).where(T.id.in_(steps)).order_by(T.due, T.id)
    for task in connection.execute(found).mappings().all():
        give(connection, task, steps[task["id"]], now)


def give(connection: Connection, task: RowMapping, step: int | None, now: int) -> None:
    """Remind of one task, by hand if there is no step."""
    today = hall_time(now).date()
    kind = "by_hand" if step is None else "late" if task["due"] < today else "soon"
    reached = _tell(connection, task, f"reminders.notice_{kind}", now)
    connection.execute(reminded.delete().where(R.task == task["id"], R.day > today))
    mark = {"task": task["id"], "due": task["due"], "body": task["body"], "step": step}
    connection.execute(reminded.insert().values(**mark, day=today, reached=reached))


def _tell(connection: Connection, task: RowMapping, key: str, now: int) -> bool:
    """Unlike other news of a task, a reminder waits for the morning on a link too."""
    people, facts = telling.people_of_lead(connection, task, now), telling.facts_of(task)
    for person in people:
        notify(connection, person, key, now, link=f"{WORK}/{task['id']}", **facts)
    links = mailed_links(connection, task, has_accounts=bool(people))
    for link in links:
        digest.post(connection, link.id, key, facts, now)
    return bool(people or links)


def _last_step(today: date) -> ColumnElement[int]:
    """A mark from a day that has not come was made by a clock that ran ahead, and is void."""
    given = R.task == T.id, R.due == T.due, R.day <= today
    return select(func.max(R.step)).where(*given).scalar_subquery()


def _standing(today: date) -> Select[Any]:
    granted = extensions.c.task == T.id, extensions.c.state == ExtensionState.GRANTED
    extended = select(func.max(extensions.c.decided_on)).where(*granted).scalar_subquery()
    told_on = func.coalesce(extended, T.given_on).label("told_on")
    return select(T.id, T.unit, T.due, told_on, _last_step(today).label("last")).where(OWED)


def _come(steps: list[int], row: Any, day: date) -> int | None:
    return step_due(steps, row.due, row.told_on, day, row.last)


def _run(job: Job) -> None:
    with job.office.connect() as connection:
        due = list(pending(connection, hall_time(job.now).date()))
    for start in range(0, len(due), AT_ONCE):
        job.progress(start, len(due))
        with write(job.office) as connection:
            remind(connection, job.now, T.id.in_(due[start : start + AT_ONCE]))
    digest.OUTBOX.send_waiting(job)


REMIND = JobKind("reminders.reminding", _run, every=timedelta(minutes=15))
