"""When a sleeping council must run its jobs, and which periodic ones it then runs.

Starting a worker costs far more than all its checks. So a council wakes only when the clock alone
can bring work: at midnight, when deadlines pass and reminders are written, and at the hour of the
morning's mail. Every wake runs every frequent job. A kind that can't wait has a `next_run`.

A frequent job is a periodic one that runs more than once a day.
"""

from collections.abc import Iterator, Mapping
from datetime import timedelta

from sqlalchemy import Connection, Engine, func, select

from hub.clock import localtime
from hub.meeting.base import SECOND
from hub.settings import Settings
from office.kit.council.profile import call_with_profile
from office.kit.council.store import load_profile
from office.kit.database.records import Record, fetch_all
from office.kit.jobs.kinds import JobKind
from office.kit.jobs.queue import microseconds, next_turn
from office.kit.jobs.tables import State, jobs
from office.kit.notices.rules import mail_time
from office.kit.registry import job_kinds
from office.kit.stored_settings.store import current_settings

type Kinds = Mapping[str, JobKind]

PAUSE = 10 * 60 * SECOND  # before a job is run again for work that its last run left undone


class PeriodicJob(Record, frozen=True):
    """The one row of a periodic kind. Unlike other jobs, it always has both times."""

    id: int
    kind: str
    state: str
    due_at: int
    updated_at: int


def next_wake(office: Engine, settings: Settings, now: int) -> int:
    """Return when the jobs must next run: from `now` to 24 hours ahead."""
    kinds = job_kinds()
    sends_mail = current_settings(office, settings).sends_mail
    possible = [name for name, kind in kinds.items() if sends_mail or not kind.needs_mail]
    with office.connect() as connection:
        periodic = _periodic_rows(connection, kinds)
        one_off = jobs.c.periodic.is_(None), jobs.c.kind.in_(possible)
        queued = connection.scalar(select(func.min(jobs.c.due_at)).where(*one_off))
    # Counted from their last run, so a run that began just before the hour does not skip it.
    last_runs = [row.updated_at for row in periodic if _is_frequent(kinds[row.kind])]
    times: list[int | None] = [
        _next_fixed_wake(min([now, *last_runs])),
        queued,
        next_needed(office, settings, kinds, now),
        *(row.due_at for row in periodic if not _awaits_turn(kinds[row.kind], row)),
    ]
    return max(now, min(at for at in times if at is not None))


def next_needed(office: Engine, settings: Settings, kinds: Kinds, now: int) -> int | None:
    """Return the earliest time that any kind's `next_run` asks for."""
    profile, current = load_profile(office), current_settings(office, settings)
    used = {name: kind for name, kind in kinds.items() if kind.module not in profile.modules_off}
    with office.connect() as connection:
        times = _needed_times(connection, current, used, now)
        return min(call_with_profile(profile, list, times), default=None)


def bring_forward(connection: Connection, kinds: Kinds, now: int) -> None:
    """Make the frequent jobs due. The others run at their own time, as in a running hub."""
    early = []
    for row in _periodic_rows(connection, kinds):
        kind = kinds[row.kind]
        is_postponed = kind.deletes and row.state == State.WAITING  # as after a clock jump
        if row.due_at > now and _awaits_turn(kind, row) and not is_postponed:
            early.append(row.id)
    connection.execute(jobs.update().where(jobs.c.id.in_(early)).values(due_at=now))


def _needed_times(
    connection: Connection, settings: Settings, kinds: Kinds, now: int
) -> Iterator[int]:
    for row in _periodic_rows(connection, kinds):
        next_run = kinds[row.kind].next_run
        if next_run and (at := next_run(connection, settings, now)) is not None:
            was_tried = at <= row.updated_at or row.state != State.DONE
            yield max(at, row.updated_at + PAUSE) if was_tried else at


def _periodic_rows(connection: Connection, kinds: Kinds) -> list[PeriodicJob]:
    names = [name for name, kind in kinds.items() if kind.every]
    query = select(jobs).where(jobs.c.periodic.in_(names), jobs.c.due_at >= 0)
    return fetch_all(connection, PeriodicJob, query)


def _is_frequent(kind: JobKind) -> bool:
    return kind.every is not None and kind.every < timedelta(days=1)


def _awaits_turn(kind: JobKind, row: PeriodicJob) -> bool:
    """Return whether a frequent job only waits for its period to pass.

    False for a retry, a run that was asked for, and one whose worker may have died.
    """
    if not _is_frequent(kind):
        return False
    if row.state == State.WAITING:
        return bool(kind.every and row.due_at == row.updated_at + microseconds(kind.every))
    return row.state != State.RUNNING and row.due_at > row.updated_at


def _next_fixed_wake(after: int) -> int:
    morning = int(mail_time(localtime(after), None).timestamp()) * SECOND
    return min(morning, next_turn(timedelta(days=1), after))
