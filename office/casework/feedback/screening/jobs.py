"""Restarts a case's clock when its reporter has not replied in time, and mends earlier merges."""

from datetime import timedelta

from sqlalchemy import Engine, func, select

from hub.auth.audit import ActingUser
from hub.clock import localtime
from office.casework.feedback import dispatch, store, terms
from office.casework.feedback.rules import OPEN, State, Step
from office.casework.feedback.screening.tables import moved, moved_to_petitions
from office.casework.feedback.tables import cases, steps
from office.casework.feedback.terms import Terms
from office.council.deadlines.calculator import load_deadlines
from office.kit.changes import Change, change, history, revisions
from office.kit.jobs import Job, JobKind


def end_waits(office: Engine, now: int) -> None:
    """Resume the cases whose question has gone unanswered beyond its deadline."""
    query = select(cases.c.id, func.max(steps.c.at)).join_from(cases, steps).group_by(cases.c.id)
    query = query.where(cases.c.state == State.ASKING, steps.c.step == Step.ASKED)
    with office.connect() as connection:
        deadlines, waiting = load_deadlines(connection), connection.execute(query).all()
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


def mend_merges(office: Engine, now: int) -> None:
    """Bring the merges of earlier releases into line with today's.

    Those left a main case its own terms, and ended the merged cases when it was rejected.
    """
    merged = cases.alias()
    mains = select(cases.c.id).where(
        cases.c.id.in_(select(merged.c.same_as).where(merged.c.state == State.DUPLICATE))
    )
    moved_on = select(moved.c.feedback).union(select(moved_to_petitions.c.feedback))
    rejected = mains.where(cases.c.state == State.REJECTED, cases.c.id.not_in(moved_on))
    unsettled = mains.where(cases.c.state.in_(OPEN), cases.c.own_due.is_(None))
    with office.connect() as connection:
        ids = connection.scalars(rejected.union(unsettled)).all()
    for case_id in ids:
        with change(office, ActingUser("hub", ""), now) as tx:
            _mend(tx, case_id)


def _mend(tx: Change, case_id: int) -> None:
    """Release the merged cases of a rejected case, or give an open one their terms."""
    case = store.get_case(tx.connection, case_id)
    if case.state == State.REJECTED:
        dispatch.release_merged(tx, case_id, to_screening=True)
        return
    if case.state == State.RECEIVED and (own := _before_copied_urgency(tx, case_id)):
        store.amend(tx, case_id, **terms.columns_for(tx.connection, case_id, own))
    for merged in store.list_merged(tx.connection, case_id):
        if store.list_directly_merged(tx.connection, merged.id):
            dispatch.settle(tx, merged.id)
    dispatch.settle(tx, case_id)


def _before_copied_urgency(tx: Change, case_id: int) -> Terms | None:
    """Return an unscreened case's earlier terms, if it was a merge that made it urgent."""
    for revision in reversed(history(tx.connection, cases, case_id)):
        before, after = revision.before, revision.after
        if before and after and before["urgent"] != after["urgent"]:
            rows = (other.after or {} for other in revisions(tx.connection, revision.change))
            by_merge = any(row.get("step") == Step.MERGED for row in rows)
            return Terms(*(before[name] for name in Terms._fields)) if by_merge else None
    return None


MEND_MERGES = JobKind(
    "screening.mending_merges",
    lambda job: mend_merges(job.office, job.now),
    every=timedelta(minutes=2),  # an emergency may wait for it
)
