"""The queue's statements, the same on SQLite and PostgreSQL.

Each change is one conditional statement, so no lock is needed beyond that of the row.
"""

from __future__ import annotations

import secrets
from datetime import timedelta
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select, text

from db.engine import write
from hub.clock import machine_time
from hub.meeting.base import SECOND, Refused
from office.kit.jobs.kinds import Interrupted
from office.kit.jobs.tables import ACTIVE, STOPPED, State, jobs

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from sqlalchemy import Connection, Row, Select

    from office.kit.jobs.kinds import Job, JobKind

    JobRow = Row[*tuple[Any, ...]]

LEASE = 30 * SECOND
LEAP = timedelta(days=30)  # a job so overdue may be due only by a wrong clock
MOST_WAITING = 10_000  # of one kind
_SCHEDULE = text(
    "INSERT INTO job (kind, periodic, args, state, due_at, updated_at, attempts, done, total) "
    "VALUES (:kind, :kind, '{}', 'waiting', :due_at, :now, 0, 0, 0) ON CONFLICT DO NOTHING"
)


def enqueue(
    connection: Connection,
    kind: JobKind,
    args: Mapping[str, object] | None = None,
    *,
    owner: str | None = None,
    at: int = 0,
) -> int:
    """Add a job within the caller's transaction, to be run not before `at`; return its id.

    `args` are stored as JSON. The `owner` sees the job, can stop it, and is told how it ended.
    """
    alike = select(func.count()).where(jobs.c.due_at >= 0, jobs.c.kind == kind.name)
    if connection.execute(alike).scalar_one() >= MOST_WAITING:
        raise Refused("jobs.queue_full")
    new = jobs.insert().values(
        kind=kind.name, args=dict(args or {}), owner=owner, state=State.WAITING, due_at=at
    )
    return int(connection.execute(new.returning(jobs.c.id)).scalar_one())


def schedule(connection: Connection, kinds: Iterable[JobKind], now: int) -> None:
    """Give each periodic kind its row, first due one period from now."""
    for kind in kinds:
        if kind.every:
            due_at = now + microseconds(kind.every)
            connection.execute(_SCHEDULE, {"kind": kind.name, "due_at": due_at, "now": now})


def postpone_after_leap(connection: Connection, kinds: Iterable[JobKind], now: int) -> None:
    """Give people one period to put the clock right before anything is deleted by it."""
    leapt = jobs.c.due_at.between(1, now - microseconds(LEAP)), jobs.c.state != State.RUNNING
    for kind in kinds:
        if kind.every and kind.deletes:
            overdue = jobs.update().where(jobs.c.periodic == kind.name, *leapt)
            connection.execute(
                overdue, {"due_at": now + microseconds(kind.every), "updated_at": now}
            )


def is_due(connection: Connection, kinds: Iterable[str], now: int) -> bool:
    """Say whether a worker would find something to do."""
    return connection.scalar(_next_due(kinds, now)) is not None


def claim(connection: Connection, kinds: Iterable[str], now: int) -> JobRow | None:
    """Lease the next job that is due, or whose worker has not been heard of."""
    first = _next_due(kinds, now).with_for_update(skip_locked=True).scalar_subquery()
    taken = jobs.update().values(
        state=State.RUNNING,
        lease=secrets.token_hex(8),
        due_at=now + LEASE,
        attempts=jobs.c.attempts + 1,
        seconds_left=None,
        updated_at=now,
    )
    return connection.execute(taken.where(jobs.c.id == first).returning(jobs)).first()


def update_leased(connection: Connection, job: JobRow, now: int, **values: object) -> bool:
    """Renew a job's lease and set `values`; False, and nothing changed, if the lease is lost."""
    held = jobs.update().where(jobs.c.id == job.id, jobs.c.lease == job.lease)
    changed = {"due_at": now + LEASE, "updated_at": now, **values}
    return connection.execute(held.values(changed)).rowcount == 1


def ending(kind: JobKind, job: JobRow, state: State, now: int) -> dict[str, object]:
    """Return the values that end a job; a periodic one is due again, from its beginning."""
    values: dict[str, object] = {"state": state, "lease": None, "due_at": None, "updated_at": now}
    if job.periodic and kind.every:
        values |= {"due_at": now + microseconds(kind.every), "attempts": 0, "done": 0, "total": 0}
    return values


def cancel(connection: Connection, kind: JobKind, job: JobRow) -> None:
    """Stop a job; one that runs learns of it when it next reports progress."""
    active = jobs.update().where(jobs.c.id == job.id, jobs.c.state.in_(ACTIVE))
    cancelled = active.values(ending(kind, job, State.CANCELLED, queue_time(connection)))
    if connection.execute(cancelled).rowcount and kind.stopped:
        kind.stopped(connection, job.args, None)


def give_way(job: Job, kinds: Iterable[str]) -> None:
    """Put a running job behind those of these kinds that are due, if any; it goes on after them."""
    with write(job.office) as connection:
        now = queue_time(connection)
        if not is_due(connection, kinds, now):
            return
        held = jobs.update().filter_by(id=job.id, lease=job.lease)
        connection.execute(held.values(state=State.WAITING, lease=None, due_at=now, attempts=0))
    raise Interrupted


def resume(connection: Connection, job: int) -> None:
    """Let a job that was cancelled or given up go on from where it was, or a periodic one run."""
    resting = jobs.c.periodic.is_not(None) & (jobs.c.state != State.RUNNING)
    stopped = jobs.update().where(jobs.c.id == job, jobs.c.state.in_(STOPPED) | resting)
    connection.execute(stopped.values(state=State.WAITING, due_at=0, attempts=0, outcome=None))


def queue_time(connection: Connection) -> int:
    """Return the time by which leases end: the database's, where machines share one."""
    if connection.dialect.name == "sqlite":
        return machine_time()
    seconds = connection.execute(text("SELECT extract(epoch FROM clock_timestamp())")).scalar_one()
    return int(seconds * SECOND)


def microseconds(span: timedelta) -> int:
    return span // timedelta(microseconds=1)


def _next_due(kinds: Iterable[str], now: int) -> Select[int]:
    """Kinds that only a newer version knows are left to its workers."""
    clock_went_back = jobs.c.updated_at > now + LEASE
    due = jobs.c.due_at >= 0, (jobs.c.due_at <= now) | clock_went_back
    known = select(jobs.c.id).where(*due, jobs.c.kind.in_(list(kinds)))
    return known.order_by(jobs.c.due_at, jobs.c.id).limit(1)
