"""The queue's statements, the same on SQLite and PostgreSQL.

Each change is one conditional statement, so no lock is needed beyond that of the row.

A worker holds a job by a lease: a random token that expires at `due_at` unless it is renewed.
"""

import secrets
from collections.abc import Iterable
from datetime import timedelta
from typing import Any

from msgspec import ValidationError, to_builtins
from sqlalchemy import Connection, bindparam, case, func, select, text

from db.engine import write
from hub.clock import localtime, machine_time
from hub.errors import UserError
from hub.meeting.base import SECOND
from office.kit.council.workspace import current_workspace
from office.kit.database.records import fetch_all
from office.kit.jobs.kinds import Interrupted, Job, JobKind, Outcome
from office.kit.jobs.tables import ACTIVE, STOPPED, State, StoredJob, heartbeat, jobs

LEASE = 30 * SECOND
CLOCK_JUMP = timedelta(days=30)  # a job this overdue suggests a wrong clock
MAX_WAITING = 10_000  # of one kind
_SCHEDULE = text(
    "INSERT INTO job (kind, periodic, args, state, due_at, updated_at, attempts, done, total) "
    "VALUES (:kind, :kind, '{}', 'waiting', :due_at, :now, 0, 0, 0) ON CONFLICT DO NOTHING"
)
_EXPECT_WORKER = text("INSERT INTO worker_heartbeat VALUES (1, :now) ON CONFLICT DO NOTHING")
_CLOCK_WENT_BACK = jobs.c.updated_at > bindparam("lease_end")
_NEXT_DUE = (
    select(jobs.c.id)
    .where(jobs.c.due_at >= 0, (jobs.c.due_at <= bindparam("now")) | _CLOCK_WENT_BACK)
    .where(jobs.c.kind.in_(bindparam("kinds", expanding=True)))
    .order_by(jobs.c.due_at, jobs.c.id)
    .limit(1)
)


def enqueue[Args](
    connection: Connection,
    kind: JobKind[Args],
    args: Args | None = None,
    *,
    owner: str | None = None,
    at: int = 0,
) -> int:
    """Add a job within the caller's transaction, to be run not before `at`; return its id.

    `args` is the kind's record, and is stored as JSON. The job runs in the caller's workspace.
    The `owner` sees the job, can stop it, and is told how it ended.
    """
    count_query = select(func.count()).where(jobs.c.due_at >= 0, jobs.c.kind == kind.name)
    if connection.execute(count_query).scalar_one() >= MAX_WAITING:
        raise UserError("jobs.queue_full")
    new = jobs.insert().values(
        kind=kind.name,
        args=_dump_args(kind, args),
        workspace=current_workspace(),
        owner=owner,
        state=State.WAITING,
        due_at=at,
    )
    return int(connection.execute(new.returning(jobs.c.id)).scalar_one())


def _dump_args(kind: JobKind, args: Any) -> dict[str, Any]:
    """Return arguments as they are stored. Wrong ones fail here, and not later in the worker."""
    if args is not None and type(args) is not kind.args:
        raise TypeError(f"{kind.name} does not take {type(args).__name__}")
    stored: dict[str, Any] = {} if args is None else to_builtins(args)
    kind.load_args(stored)
    return stored


def active_args[Args](connection: Connection, kind: JobKind[Args], **columns: object) -> list[Args]:
    query = select(jobs.c.args).filter_by(kind=kind.name, **columns).where(jobs.c.state.in_(ACTIVE))
    return [kind.load_args(stored) for stored in connection.scalars(query)]


def replace_args[Args](connection: Connection, job: Job[Args], args: Args) -> None:
    """Overwrite a running job's stored arguments, to erase something in them."""
    connection.execute(jobs.update().filter_by(id=job.id).values(args=to_builtins(args)))


def schedule(connection: Connection, kinds: Iterable[JobKind], now: int) -> None:
    """Create the row of each periodic kind that has none, due after its first period."""
    connection.execute(_EXPECT_WORKER, {"now": now})  # so that one that never starts is missed
    for kind in kinds:
        if kind.every:
            due_at = next_turn(kind.every, now)
            connection.execute(_SCHEDULE, {"kind": kind.name, "due_at": due_at, "now": now})


def next_turn(every: timedelta, now: int) -> int:
    """Return when a periodic job that runs now is due again.

    A period of a day or more ends at midnight, so that a council that is stopped while idle needs
    to start only once for all such jobs.
    """
    due_at = now + microseconds(every)
    return due_at if every < timedelta(days=1) else start_of_day(due_at)


def start_of_day(at: int) -> int:
    midnight = localtime(at).replace(hour=0, minute=0, second=0, microsecond=0)
    return int(midnight.timestamp()) * SECOND


def run_now(connection: Connection, kind: JobKind) -> None:
    """Make a periodic job due, unless it is running."""
    now = queue_time(connection)
    schedule(connection, [kind], now)
    idle = jobs.update().where(jobs.c.periodic == kind.name, jobs.c.state != State.RUNNING)
    connection.execute(idle.values(due_at=now))


def postpone_after_clock_jump(connection: Connection, kinds: Iterable[JobKind], now: int) -> None:
    """Postpone deleting jobs by one period after a clock jump, so the clock can be corrected."""
    far_overdue = (
        jobs.c.due_at.between(1, now - microseconds(CLOCK_JUMP)),
        jobs.c.state != State.RUNNING,
    )
    later = {
        kind.name: now + microseconds(kind.every) for kind in kinds if kind.every and kind.deletes
    }
    if later:
        overdue = jobs.update().where(jobs.c.periodic.in_(later), *far_overdue)
        due_at = case(later, value=jobs.c.periodic)
        connection.execute(overdue.values(state=State.WAITING, due_at=due_at, updated_at=now))


def latest_job(connection: Connection, kind: JobKind, **args: object) -> StoredJob | None:
    """Return the newest job with these arguments, among the last 50 of its kind."""
    query = select(jobs).filter_by(kind=kind.name).order_by(jobs.c.id.desc()).limit(50)
    recent = fetch_all(connection, StoredJob, query)
    return next((job for job in recent if args.items() <= job.args.items()), None)


def is_due(connection: Connection, kinds: Iterable[str], now: int) -> bool:
    return connection.scalar(_NEXT_DUE, _parameters(kinds, now)) is not None


def claim(connection: Connection, kinds: Iterable[str], now: int) -> StoredJob | None:
    """Lease the next job that is due or whose lease has expired."""
    first = _NEXT_DUE.with_for_update(skip_locked=True).scalar_subquery()
    statement = jobs.update().values(
        state=State.RUNNING,
        lease=secrets.token_hex(8),
        due_at=now + LEASE,
        attempts=jobs.c.attempts + 1,
        seconds_left=None,
        updated_at=now,
    )
    statement = statement.where(jobs.c.id == first).returning(jobs)
    row = connection.execute(statement, _parameters(kinds, now)).first()
    return None if row is None else StoredJob.from_row(row)


def note_heartbeat(connection: Connection, now: int) -> None:
    """Record that a worker is at work. A job's row cannot say so, since people change it too."""
    connection.execute(heartbeat.update().values(at=now))


def update_leased(connection: Connection, job: StoredJob, now: int, **values: object) -> bool:
    """Renew a job's lease and set `values`. If the lease is lost, only return False."""
    statement = jobs.update().where(jobs.c.id == job.id, jobs.c.lease == job.lease)
    changed = {"due_at": now + LEASE, "updated_at": now, **values}
    return connection.execute(statement.values(changed)).rowcount == 1


def final_values(kind: JobKind, job: StoredJob, state: State, now: int) -> dict[str, object]:
    """Return the column values of a finished job. A periodic job is reset and rescheduled."""
    values: dict[str, object] = {"state": state, "lease": None, "due_at": None, "updated_at": now}
    if job.periodic and kind.every:
        values |= {"due_at": next_turn(kind.every, now), "attempts": 0, "done": 0, "total": 0}
    return values


def cancel(connection: Connection, kind: JobKind, job: StoredJob) -> None:
    """Cancel a job. A running one stops when it next reports progress."""
    active = jobs.update().where(jobs.c.id == job.id, jobs.c.state.in_(ACTIVE))
    cancelled = active.values(final_values(kind, job, State.CANCELLED, queue_time(connection)))
    if connection.execute(cancelled).rowcount:
        call_stopped(connection, kind, job, None)


def call_stopped(
    connection: Connection, kind: JobKind, job: StoredJob, reason: Outcome | None
) -> None:
    """Call the `stopped` callback of a cancelled or failed job's kind, if it has one."""
    if kind.stopped is None:
        return
    try:
        args = kind.load_args(job.args)
    except ValidationError:  # a job with unreadable arguments must still be able to end
        return
    kind.stopped(connection, args, reason)


def give_way(job: Job, kinds: Iterable[str]) -> None:
    """Interrupt and requeue a running job if other work waits, and otherwise do nothing.

    Other work is a due job of these kinds, or another council's heavy job on a shared server.
    """
    with job.office.connect() as connection:
        now = queue_time(connection)
        # Some periodic job is nearly always just due, and a free thread takes it in a moment.
        waits = jobs.c.periodic.is_(None) | (jobs.c.due_at <= now - 2 * SECOND)
        others_due = connection.scalar(_NEXT_DUE.where(waits), _parameters(kinds, now)) is not None
    if others_due or job.slot_is_wanted():
        run_again(job, 0)


def run_again(job: Job, pause: int) -> None:
    """End this run, and run the job again after `pause` microseconds. It counts as no attempt."""
    with write(job.office) as connection:
        due_at = queue_time(connection) + pause
        statement = jobs.update().filter_by(id=job.id, lease=job.lease)
        connection.execute(
            statement.values(state=State.WAITING, lease=None, due_at=due_at, attempts=0)
        )
    raise Interrupted


def resume(connection: Connection, job: int) -> None:
    """Resume a cancelled or failed job from its last progress, or run a periodic job now."""
    resting = jobs.c.periodic.is_not(None) & (jobs.c.state != State.RUNNING)
    stopped = jobs.update().where(jobs.c.id == job, jobs.c.state.in_(STOPPED) | resting)
    connection.execute(stopped.values(state=State.WAITING, due_at=0, attempts=0, outcome=None))


def queue_time(connection: Connection) -> int:
    """Return the time used for leases: the database's clock if machines share a database."""
    if connection.dialect.name == "sqlite":
        return machine_time()
    seconds = connection.execute(text("SELECT extract(epoch FROM clock_timestamp())")).scalar_one()
    return int(seconds * SECOND)


def microseconds(span: timedelta) -> int:
    return span // timedelta(microseconds=1)


def _parameters(kinds: Iterable[str], now: int) -> dict[str, object]:
    """Return the parameters of `_NEXT_DUE`.

    It names the kinds, so those that only a newer version knows are left to its workers.
    """
    return {"kinds": list(kinds), "now": now, "lease_end": now + LEASE}
