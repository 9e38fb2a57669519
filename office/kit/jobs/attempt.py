"""Runs one attempt at a job, renews its lease and records the result."""

import errno
import logging
from collections.abc import Callable
from contextlib import suppress
from time import monotonic

from msgspec import to_builtins
from sqlalchemy import Engine
from sqlalchemy.exc import SQLAlchemyError

from db.engine import write, write_rows
from db.faults import is_busy
from db.reader import read_scope
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.settings import Settings
from office.kit.council.profile import call_with_profile
from office.kit.council.store import load_profile
from office.kit.council.workspace import call_in_workspace
from office.kit.jobs import queue
from office.kit.jobs.display import notify_owner
from office.kit.jobs.kinds import Interrupted, Job, JobKind, Outcome, Retry
from office.kit.jobs.slots import Slot
from office.kit.jobs.tables import State, StoredJob

log = logging.getLogger(__name__)

FIRST_RETRY_DELAY = 5 * SECOND
PROGRESS_SECONDS = 1.0  # the minimum interval between writes
WATCHED_SECONDS = 10.0  # the owner has seen a quicker job finish, and needs no notice


class Attempt:
    """One run of a job that this process has leased.

    On a province's server it either holds a `slot` or has `defer`, a function that makes the next
    run of this kind of job wait for one.
    """

    def __init__(
        self,
        office: Engine,
        settings: Settings,
        kind: JobKind,
        row: StoredJob,
        slot: Slot | None = None,
        defer: Callable[[str], None] | None = None,
    ) -> None:
        self._slot = slot
        self._defer = defer
        self._office = office
        self._settings = settings
        self._kind = kind
        self._row = row
        self._started = self._last_progress = monotonic()
        self._last_saved = float("-inf")
        self._progress: dict[str, int] = {}

    def run(self) -> None:
        if self._row.attempts > self._kind.attempts:  # earlier attempts killed their workers
            self._end(State.GIVEN_UP, Outcome("jobs.worker_died"))
            return
        try:
            profile = load_profile(self._office)
            is_off = self._kind.module in profile.modules_off
            with read_scope(self._office):
                outcome = None if is_off else call_with_profile(profile, self._run_job)
        except Interrupted:
            return
        except Retry as failure:
            self.fail(Outcome(failure.reason, failure.values))
        except UserError as error:
            self._end(State.REFUSED, Outcome(error.reason, error.values))
        except Exception as fault:
            self._handle_fault(fault)
        else:
            self._end(State.DONE, outcome)

    def is_stuck(self) -> bool:
        """Return whether the job has reported no progress for longer than its timeout."""
        return monotonic() - self._last_progress > self._kind.timeout.total_seconds()

    def renew(self, **values: object) -> bool:
        """Extend the lease, and save the progress and `values`. Return False if it is lost."""
        with write_rows(self._office) as connection:
            now = queue.queue_time(connection)
            is_held = queue.update_leased(connection, self._row, now, **self._progress, **values)
            queue.note_heartbeat(connection, now)
            return is_held

    def release(self) -> None:
        """Return the job to the queue without counting this attempt."""
        self.renew(state=State.WAITING, lease=None, due_at=0, attempts=self._row.attempts - 1)

    def fail(self, reason: Outcome) -> None:
        """Retry with exponential backoff, or give up after the last attempt."""
        if self._row.attempts >= self._kind.attempts:
            self._end(State.GIVEN_UP, reason)
            return
        max_delay = queue.microseconds(self._kind.max_retry_delay)
        delay = min(FIRST_RETRY_DELAY * 4 ** (self._row.attempts - 1), max_delay)
        with self._office.connect() as connection:
            due_at = queue.queue_time(connection) + delay
        self.renew(state=State.WAITING, lease=None, due_at=due_at, outcome=to_builtins(reason))

    def _handle_fault(self, fault: Exception) -> None:
        if is_busy(fault):
            log.warning("job %d (%s) found the database locked", self._row.id, self._kind.name)
        else:
            log.error("job %d (%s) failed", self._row.id, self._kind.name, exc_info=fault)
        self.fail(_error_outcome(fault))

    def _run_job(self) -> Outcome | None:
        return call_in_workspace(self._row.workspace, self._kind.run, self._job())

    def _job(self) -> Job:
        assert self._row.updated_at is not None  # `queue.claim` has set both
        assert self._row.lease is not None
        return Job(
            id=self._row.id,
            args=self._kind.load_args(self._row.args),
            owner=self._row.owner,
            done=self._row.done,
            now=self._row.updated_at,
            office=self._office,
            settings=self._settings,
            progress=self._report_progress,
            lease=self._row.lease,
            require_slot=self._require_slot,
            slot_is_wanted=lambda: self._slot is not None and self._slot.is_wanted(),
        )

    def _require_slot(self) -> None:
        """End this run if it still needs a slot, so that the job starts again with one."""
        if self._defer:
            self._defer(self._kind.name)
            self.release()
            raise Interrupted

    def _report_progress(self, done: int, total: int) -> None:
        """Note the job's progress, and save it at most once a second.

        Raise Interrupted if the lease is lost.
        """
        self._last_progress = monotonic()
        self._progress = {"done": done, "total": total}
        if self._last_progress - self._last_saved < PROGRESS_SECONDS:
            return
        self._last_saved = self._last_progress
        gained = done - self._row.done
        elapsed = self._last_progress - self._started
        left = min(round(elapsed * (total - done) / gained), 10**6) if gained > 0 else None
        with suppress(SQLAlchemyError):  # a busy database is no reason to lose the work
            if not self.renew(seconds_left=left):
                raise Interrupted

    def _end(self, state: State, outcome: Outcome | None) -> None:
        row = self._row
        unseen = row.attempts > 1 or monotonic() - self._started > WATCHED_SECONDS
        should_notify = state != State.DONE or (unseen and not self._kind.quiet)
        with write(self._office) as connection:
            now = queue.queue_time(connection)
            values = self._progress | queue.final_values(self._kind, row, state, now)
            has_lease = queue.update_leased(
                connection, row, now, outcome=to_builtins(outcome), **values
            )
            if has_lease and state != State.DONE:
                queue.call_stopped(connection, self._kind, row, outcome)
            if has_lease and row.owner and should_notify:
                notify_owner(connection, row, state, self._settings.language, now)
        if has_lease and outcome and state != State.DONE:
            level = logging.ERROR if state == State.GIVEN_UP else logging.WARNING
            log.log(level, "job %d (%s) is given up: %s", row.id, row.kind, outcome.key)


def _error_outcome(error: Exception) -> Outcome:
    """Return the outcome of a job that raised an error.

    It names only the exception's type, because its message may quote private data.
    """
    if isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT):
        return Outcome("files.no_room")
    return Outcome("jobs.fault", {"error": type(error).__name__})
