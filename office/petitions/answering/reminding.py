"""Reminds a body before and after a deadline, and before and after a day that it has promised."""

from __future__ import annotations

from collections import defaultdict
from datetime import timedelta
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from db.engine import write
from hub.clock import hall_time
from office.deadlines.reminding import step_due, steps_of
from office.kit.jobs import Job, JobKind
from office.kit.notices.rules import DIGEST_HOUR
from office.kit.tables.cells import written
from office.petitions.answering.listing import DUE, JUDGED, OWED
from office.petitions.answering.mailing import send_waiting
from office.petitions.answering.rules import DATED
from office.petitions.answering.tables import reminded, schedule
from office.petitions.answering.telling import tell
from office.petitions.rules import State
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection, RowMapping

    from office.kit.changes import Change

USUAL = {"before": "5, 1", "after": "1, 7"}


def chosen_days(connection: Connection) -> dict[str, str]:
    row = connection.execute(select(*schedule.c[*USUAL])).mappings().first()
    return dict(row or USUAL)


def choose_days(c: Change, before: str, after: str) -> None:
    if known := c.connection.scalar(select(schedule.c.id)):
        c.update(schedule, known, before=before, after=after)
    else:
        c.insert(schedule, before=before, after=after)


def remind(connection: Connection, now: int) -> None:
    """Give what is due, one notice for a letter and day. Its mark commits with it, hence once."""
    if hall_time(now).hour < DIGEST_HOUR:
        return
    today, groups = hall_time(now).date(), defaultdict[Any, list["RowMapping"]](list)
    for row, step in _due(connection, today):
        due = row["next_day"]
        connection.execute(reminded.insert().values(petition=row["id"], due=due, step=step))
        kind = "promise" if row["state"] == State.EVALUATED else "late" if today > due else "soon"
        groups[row["transfer"], row["body"], due, kind].append(row)
    for (_, _, due, kind), rows in groups.items():
        tell(connection, rows, f"answering.remind_{kind}", now, day=written(due))


def _due(connection: Connection, today: date) -> list[tuple[RowMapping, int]]:
    """A row that was imported has no letter, and its body is not reminded years later."""
    steps = steps_of(chosen_days(connection))
    if not steps:
        return []
    given = reminded.c.petition == petitions.c.id, reminded.c.due == DUE
    last = select(func.max(reminded.c.step)).where(*given).scalar_subquery()
    waiting = select(petitions, DUE.label("next_day"), last.label("last_step")).where(
        OWED | (JUDGED & petitions.c.result.in_(DATED)),
        petitions.c.transfer.is_not(None),
        today - timedelta(days=min(steps)) >= DUE,
        func.coalesce(last, min(steps) - 1) < max(steps),
    )
    rows = connection.execute(waiting.order_by(petitions.c.id)).mappings().all()
    come = (step_due(steps, it["next_day"], it["sent_on"], today, it["last_step"]) for it in rows)
    return [(row, step) for row, step in zip(rows, come, strict=True) if step is not None]


def _run(job: Job) -> None:
    with write(job.office) as connection:
        remind(connection, job.now)
    send_waiting(job)


REMIND = JobKind("answering.reminding", _run, every=timedelta(minutes=15))
