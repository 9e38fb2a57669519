"""Decide when the office's worker is needed. It takes a third of an idle installation's memory.

Jobs that repeat within minutes look for changes. While nothing changes, they can wait.
"""

from datetime import timedelta
from pathlib import Path
from typing import TypeGuard

from sqlalchemy import Connection, Engine, func, inspect, select
from sqlalchemy.exc import SQLAlchemyError

from db.audit import audit
from db.engine import OFFICE_FILE, write_rows
from db.journal import newest_events
from hub.meeting.base import SECOND
from hub.meeting.registry import EVENTS
from hub.settings import Settings
from office.kit.database.tables import changes
from office.kit.jobs import queue, wake
from office.kit.jobs.tables import State, jobs
from office.kit.registry import job_kinds

IDLE_AFTER = 60 * SECOND
LONGEST_TURN = 30 * SECOND  # a long conversion must not hold up other councils' reminders
PAUSE_AFTER_TURN = 60 * SECOND  # a start takes seconds, too many to spend on each change
LONGEST_DELAY = timedelta(minutes=5)
_NEWEST = select(*(select(func.max(table.c.id)).scalar_subquery() for table in (changes, jobs)))
_NEWEST_AUDITED = select(func.max(audit.c.number))
_BALLOTS = [kind.__name__ for kind in EVENTS if kind.paced]  # and what else comes in bursts
_LAST_RUN = select(func.max(jobs.c.updated_at)).where(jobs.c.periodic.is_not(None))
_UNFINISHED = select(*jobs.c["kind", "periodic", "due_at", "updated_at"]).where(jobs.c.due_at >= 0)
_RUNNING = select(jobs.c.lease).where(jobs.c.due_at >= 0, jobs.c.state == State.RUNNING)


class WorkerDemand:
    """Asked once a second: `should_start` while there is no worker, else `may_stop`."""

    def __init__(self, office: Engine, live: Engine, settings: Settings) -> None:
        self._office = office
        self._live = live
        self._settings = settings
        self._scheduled = False
        self._last_state: object = None
        self._used_at = self._started_at = 0
        self._gave_way_at: int | None = None
        self._first_job_at: int | None = None
        self._polled_at = 0
        self._leases: set[str] = set()

    def should_start(self) -> bool:
        if not (self._scheduled or self._schedule()):
            return False
        with self._office.connect() as connection:
            now = queue.queue_time(connection)
            has_changes = self._has_changes(connection, now)
            starts = queue.is_due(connection, job_kinds(), now) and (
                has_changes or not _all_can_wait(connection, now)
            )
        if starts and self._settings.on_province_server:
            self._begin_turn(now)
        return starts

    def may_stop(self, *, gives_way: bool = False) -> bool:
        """A worker that `gives_way` to another council's stops as soon as no job is due."""
        if self.never_idle():
            return False
        with self._office.connect() as connection:
            now = queue.queue_time(connection)
            earlier, self._leases = self._leases, set(connection.scalars(_RUNNING))
            if earlier & self._leases:  # a job has found real work, and may find more next time
                self._used_at = now
            # Looking ahead keeps the stop from interrupting a job that is about to begin.
            due = queue.is_due(connection, job_kinds(), now + SECOND)
            in_use = self._is_in_use(connection, now)
            self._time_turn(connection, now)
        self._gave_way_at = now if gives_way else None
        return not (self._leases or due or (in_use and not gives_way))

    def is_turn_over(self) -> bool:
        """Count from the first job: a server too busy to start one worker needs no second one."""
        first = self._first_job_at
        return first is not None and abs(self._polled_at - first) >= LONGEST_TURN

    def never_idle(self) -> bool:
        """Other hubs' work can't be seen from here. Incoming documents can, only in a province."""
        settings = self._settings
        has_local_tray = settings.on_province_server and bool(settings.exchange_folder)
        return bool(settings.database_url) or (settings.exchanges and not has_local_tray)

    def _has_post(self) -> bool:
        tray = Path(self._settings.exchange_folder, self._settings.exchange_organ_id)
        return self._settings.exchanges and any(tray.glob("*.*[xX][mM][lL]"))

    def _record_state(self) -> object:
        """Return a value that changes with the live record, but not with a page or a ballot."""
        try:
            with self._live.connect() as connection:
                return connection.scalar(_NEWEST_AUDITED), newest_events(connection, _BALLOTS)
        except SQLAlchemyError:  # jobs must still run, such as the one that mails the alert
            return None

    def _begin_turn(self, now: int) -> None:
        """Make all frequent jobs due, so that even a short turn follows every change so far."""
        kinds = {name: kind for name, kind in job_kinds().items() if _can_wait(kind.every)}
        with write_rows(self._office) as connection:
            wake.bring_forward(connection, kinds, now)
        self._started_at, self._first_job_at = now, None

    def _time_turn(self, connection: Connection, now: int) -> None:
        self._polled_at = now
        if self._first_job_at is None and (connection.scalar(_LAST_RUN) or 0) > self._started_at:
            self._first_job_at = now

    def _has_changes(self, connection: Connection, now: int) -> bool:
        """Return whether the frequent jobs should run. After a turn, changes wait for a pause."""
        in_use = self._is_in_use(connection, now)
        if self._gave_way_at is None:
            return in_use
        has_paused = abs(now - self._gave_way_at) >= PAUSE_AFTER_TURN
        return has_paused and (in_use or self._used_at > self._started_at)

    def _is_in_use(self, connection: Connection, now: int) -> bool:
        if self.never_idle() or self._has_post():
            return True
        state = (self._record_state(), *connection.execute(_NEWEST).one())
        if state != self._last_state:
            self._last_state, self._used_at = state, now
        return abs(now - self._used_at) < IDLE_AFTER

    def _schedule(self) -> bool:
        exists = self._settings.database_url or (self._settings.data_dir / OFFICE_FILE).exists()
        if exists and inspect(self._office).has_table(jobs.name):
            with write_rows(self._office) as connection:
                queue.schedule(connection, job_kinds().values(), queue.queue_time(connection))
            self._scheduled = True
        return self._scheduled


def _can_wait(every: timedelta | None) -> TypeGuard[timedelta]:
    return every is not None and every < LONGEST_DELAY


def _all_can_wait(connection: Connection, now: int) -> bool:
    """Only the regular turn of a frequent job can: not a retry, nor a run that was asked for."""
    kinds = job_kinds()
    due = (jobs.c.due_at <= now) | (jobs.c.updated_at > now + queue.LEASE)  # the clock went back
    for job in connection.execute(_UNFINISHED.where(due, jobs.c.kind.in_(list(kinds)))).all():
        every = kinds[job.kind].every
        if not (job.periodic and _can_wait(every)):
            return False
        regular = job.due_at == job.updated_at + queue.microseconds(every)
        if not regular or not 0 <= now - job.due_at < queue.microseconds(LONGEST_DELAY):
            return False
    return True
