"""Restarts a case's clock when its reporter has not replied in time.

A case is a citizen's report of a local problem, such as a pothole. A question to its reporter stops
the clock, so that the wait is added to its deadline.
"""

from datetime import timedelta

from sqlalchemy import Engine, func, select

from hub.auth.audit import ActingUser
from hub.clock import localtime
from office.deadlines.calculator import Deadlines
from office.feedback import dispatch, store
from office.feedback.rules import State, Step
from office.feedback.tables import cases, steps
from office.kit.changes import change
from office.kit.jobs import Job, JobKind


def end_waits(office: Engine, now: int) -> None:
    """Resume the cases whose question has gone unanswered beyond its deadline."""
    query = select(cases.c.id, func.max(steps.c.at)).join_from(cases, steps).group_by(cases.c.id)
    query = query.where(cases.c.state == State.ASKING, steps.c.step == Step.ASKED)
    with office.connect() as connection:
        deadlines, waiting = Deadlines(connection), connection.execute(query).all()
    for case_id, asked_at in waiting:
        if deadlines.due("case_question", localtime(asked_at).date()).day < localtime(now).date():
            _resume(office, now, case_id)


def _resume(office: Engine, now: int, case_id: int) -> None:
    """Resume a case, unless its reporter has replied meanwhile."""
    with change(office, ActingUser("hub", ""), now) as tx:
        if store.get_case(tx.connection, case_id).state == State.ASKING:
            dispatch.resume(tx, case_id, "")


def _run(job: Job) -> None:
    end_waits(job.office, job.now)


END_WAITS = JobKind("screening.end_waits", _run, every=timedelta(hours=1))
