"""One attempt at one job: running it, keeping its lease, and writing down how it ended."""

from __future__ import annotations

import errno
import logging
from contextlib import suppress
from time import monotonic
from typing import TYPE_CHECKING

from msgspec import to_builtins
from sqlalchemy.exc import SQLAlchemyError

from db.engine import write
from hub.meeting.base import SECOND, Refused
from office.kit.jobs import queue
from office.kit.jobs.kinds import Interrupted, Job, Outcome, Retry
from office.kit.jobs.tables import State
from office.kit.jobs.telling import tell_owner

if TYPE_CHECKING:
    from sqlalchemy import Engine

    from hub.settings import Settings
    from office.kit.jobs.kinds import JobKind
    from office.kit.jobs.queue import JobRow

log = logging.getLogger(__name__)

FIRST_PAUSE, LONGEST_PAUSE = 5 * SECOND, 3600 * SECOND
PROGRESS_SECONDS = 1.0  # it is written no more often
WATCHED_SECONDS = 10.0  # whoever began a quicker job has seen it end, and needs no notice


class Attempt:
    """A job that this process has leased."""

    def __init__(self, office: Engine, settings: Settings, kind: JobKind, row: JobRow) -> None:
        self._office, self._settings, self._kind, self._row = office, settings, kind, row
        self._began = self._heard = monotonic()
        self._written = float("-inf")
        self._progress: dict[str, int] = {}

    def run(self) -> None:
        """Run the job and record what came of it."""
        if self._row.attempts > self._kind.attempts:  # each earlier one took its worker with it
            self._end(State.GIVEN_UP, Outcome("jobs.worker_died"))
            return
        try:
            outcome = self._kind.run(self._job())
        except Interrupted:
            return
        except Retry as failure:
            self.fail(Outcome(failure.reason, failure.values))
        except Refused as refusal:
            self._end(State.REFUSED, Outcome(refusal.reason, refusal.values))
        except Exception as fault:
            log.exception("job %d (%s) failed", self._row.id, self._kind.name)
            self.fail(_reason(fault))
        else:
            self._end(State.DONE, outcome)

    def is_stuck(self) -> bool:
        return monotonic() - self._heard > self._kind.timeout.total_seconds()

    def renew(self, **values: object) -> bool:
        """Extend the lease; False if it is lost."""
        with self._office.begin() as connection:
            now = queue.queue_time(connection)
            return queue.update_leased(connection, self._row, now, **self._progress, **values)

    def release(self) -> None:
        """Hand the job back at once, without counting this attempt."""
        self.renew(state=State.WAITING, lease=None, due_at=0, attempts=self._row.attempts - 1)

    def fail(self, reason: Outcome) -> None:
        """Try again after a pause that grows, or give up after the last attempt."""
        if self._row.attempts >= self._kind.attempts:
            self._end(State.GIVEN_UP, reason)
            return
        pause = min(FIRST_PAUSE * 4 ** (self._row.attempts - 1), LONGEST_PAUSE)
        with self._office.connect() as connection:
            due_at = queue.queue_time(connection) + pause
        self.renew(state=State.WAITING, lease=None, due_at=due_at, outcome=to_builtins(reason))

    def _job(self) -> Job:
        return Job(
            id=self._row.id,
            args=self._row.args,
            owner=self._row.owner,
            done=self._row.done,
            now=self._row.updated_at,
            office=self._office,
            settings=self._settings,
            progress=self._report,
            lease=self._row.lease,
        )

    def _report(self, done: int, total: int) -> None:
        self._heard, self._progress = monotonic(), {"done": done, "total": total}
        if self._heard - self._written < PROGRESS_SECONDS:
            return
        self._written = self._heard
        gained, taken = done - self._row.done, self._heard - self._began
        left = min(round(taken * (total - done) / gained), 10**6) if gained > 0 else None
        with suppress(SQLAlchemyError):  # a busy database is no reason to lose the work
            if not self.renew(seconds_left=left):
                raise Interrupted

    def _end(self, state: State, outcome: Outcome | None) -> None:
        row = self._row
        unseen = row.attempts > 1 or monotonic() - self._began > WATCHED_SECONDS
        told = state != State.DONE or (unseen and not self._kind.quiet)
        with write(self._office) as connection:
            now = queue.queue_time(connection)
            values = self._progress | queue.ending(self._kind, row, state, now)
            ours = queue.update_leased(connection, row, now, outcome=to_builtins(outcome), **values)
            if ours and state != State.DONE and self._kind.stopped:
                self._kind.stopped(connection, row.args, outcome)
            if ours and row.owner and told:
                tell_owner(connection, row, state, self._settings.language, now)
        if ours and outcome and state != State.DONE:
            log.warning("job %d (%s) is given up: %s", row.id, row.kind, outcome.key)


def _reason(fault: Exception) -> Outcome:
    """Name the kind of a fault only: its message may quote what it was working on."""
    if isinstance(fault, OSError) and fault.errno in (errno.ENOSPC, errno.EDQUOT):
        return Outcome("files.no_room")
    return Outcome("jobs.fault", {"error": type(fault).__name__})
