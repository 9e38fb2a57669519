"""Lets the clock go on when a reporter has not replied in time."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from sqlalchemy import func, select

from hub.auth.audit import By
from hub.clock import hall_time
from office.deadlines.counting import Deadlines
from office.feedback import records, routing
from office.feedback.rules import State, Step
from office.feedback.tables import cases, steps
from office.kit.changes import change
from office.kit.jobs import Job, JobKind

if TYPE_CHECKING:
    from sqlalchemy import Engine


def end_waits(office: Engine, now: int) -> None:
    asked = select(cases.c.id, func.max(steps.c.at)).join_from(cases, steps).group_by(cases.c.id)
    asked = asked.where(cases.c.state == State.ASKING, steps.c.step == Step.ASKED)
    with office.connect() as connection:
        deadlines, waiting = Deadlines(connection), connection.execute(asked).all()
    for case, at in waiting:
        if deadlines.due("case_question", hall_time(at).date()).day < hall_time(now).date():
            _go_on(office, now, case)


def _go_on(office: Engine, now: int, case: int) -> None:
    """The reporter may have replied meanwhile."""
    with change(office, By("hub", ""), now) as c:
        if records.read(c.connection, case)["state"] == State.ASKING:
            routing.resume(c, case, "")


def _run(job: Job) -> None:
    end_waits(job.office, job.now)


END_WAITS = JobKind("screening.end_waits", _run, every=timedelta(hours=1))
