"""The worker: threads that run jobs, and a main thread that keeps their leases."""

import logging
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import contextmanager
from threading import Event, Lock, Thread
from time import monotonic

from sqlalchemy import Connection, Engine, func, select
from sqlalchemy.exc import SQLAlchemyError

from db.engine import write, write_rows
from hub.settings import Settings
from office.kit.database.tables import changes
from office.kit.jobs import queue, wake
from office.kit.jobs.attempt import Attempt
from office.kit.jobs.kinds import JobKind, Outcome
from office.kit.jobs.slots import Slot, take_slot
from office.kit.jobs.tables import StoredJob, jobs
from office.kit.stored_settings.store import current_settings

log = logging.getLogger(__name__)

THREADS = 2  # so that one long job does not hold up every short one
POLL_SECONDS = 0.5
HOSTED_POLL_SECONDS = 1.5  # dozens of workers poll on a province's server, with three threads each
RENEW_SECONDS = 5.0
MAX_PASSES = 5
NO_SLOTS_SECONDS = 60.0  # without the province's server, after which `serve_until_idle` gives up
_NEWEST = select(*(select(func.max(table.c.id)).scalar_subquery() for table in (changes, jobs)))


class Worker:
    """Runs jobs of these kinds; any number of workers may share a database.

    On a province's server, heavy jobs have a thread of their own. It waits for a slot before it
    claims one, so waiting costs a job no attempt and holds up no light job.
    """

    def __init__(
        self,
        office: Engine,
        settings: Settings,
        kinds: Iterable[JobKind],
        after_job: Callable[[], None] = lambda: None,
    ) -> None:
        self._office = office
        self._settings = settings
        self._kinds = {kind.name: kind for kind in kinds}
        self._deferred: set[str] = set()  # kinds whose next run needs a slot
        self._running: set[Attempt] = set()
        self._claiming = Lock()  # so that shutdown also releases a job being claimed
        self._resting = Event()  # a thread has run out of work
        self._no_slots_since: float | None = None
        self._after_job = after_job
        self.stopping = Event()

    def run_due(self) -> int:
        """Run jobs in this thread until none is due; return how many attempts were made."""
        count = 0
        while self._run_next(lambda: self._kinds):
            count += 1
        return count

    def serve(self) -> bool:
        """Run until `stopping` is set. Return False if a job is stuck: the process must exit."""
        poll = HOSTED_POLL_SECONDS if self._settings.on_province_server else POLL_SECONDS
        threads = self._start_threads(self.stopping, poll)
        healthy = True
        while healthy and not self.stopping.wait(RENEW_SECONDS):
            healthy = self.renew_leases() and all(thread.is_alive() for thread in threads)
        self._stop()
        return healthy

    def serve_until_idle(self, prepare: Callable[[Connection], None] = lambda _: None) -> bool:
        """Do all that a sleeping council has to do now. Return False if that was not possible.

        One job's result may be another's work, so a pass that changed anything is repeated.
        `prepare` is called in the transaction that begins each pass.
        """
        try:
            for _ in range(MAX_PASSES):
                newest = self._begin_pass(prepare)
                if not self._finish_pass():
                    return False
                if self.stopping.is_set() or not self._needs_pass(newest):
                    break
            return True
        finally:
            self._stop()

    def renew_leases(self) -> bool:
        """Renew the running jobs' leases. Return False if one is stuck: threads can't be killed."""
        for attempt in self._running.copy():
            with _log_database_errors():
                if attempt.is_stuck():
                    self.stopping.set()
                    attempt.fail(Outcome("jobs.too_slow"))
                    return False
                attempt.renew()
        return True

    def _begin_pass(self, prepare: Callable[[Connection], None]) -> object:
        with write(self._office) as connection:
            now = queue.queue_time(connection)
            queue.schedule(connection, self._kinds.values(), now)
            wake.bring_forward(connection, self._kinds, now)
            prepare(connection)
            return connection.execute(_NEWEST).one()

    def _finish_pass(self) -> bool:
        """Run jobs until none is due. Return False if the worker cannot go on."""
        finished = Event()
        threads = self._start_threads(finished, POLL_SECONDS)
        healthy, renewed_at = True, monotonic()
        try:
            while healthy and not (self.stopping.is_set() or self._is_idle()):
                self._resting.wait(POLL_SECONDS)
                self._resting.clear()
                if monotonic() - renewed_at >= RENEW_SECONDS:
                    renewed_at = monotonic()
                    alive = all(thread.is_alive() for thread in threads)
                    healthy = self.renew_leases() and alive and not self._is_cut_off()
        finally:
            finished.set()
        return healthy

    def _needs_pass(self, newest: object) -> bool:
        """Return whether the last pass has added a change or a job, or left work that is due."""
        with self._office.connect() as connection:
            now = queue.queue_time(connection)
            if connection.execute(_NEWEST).one() != newest:
                return True
        needed_at = wake.next_needed(self._office, self._settings, self._kinds, now)
        return needed_at is not None and needed_at <= now

    def _is_idle(self) -> bool:
        with self._claiming:
            return not (self._running or self._is_due(self._kinds))

    def _is_cut_off(self) -> bool:
        since = self._no_slots_since
        return since is not None and monotonic() - since > NO_SLOTS_SECONDS

    def _stop(self) -> None:
        """Stop claiming jobs, and return the running ones to the queue."""
        self.stopping.set()
        with self._claiming:
            unfinished = self._running.copy()
        for attempt in unfinished:
            with _log_database_errors():
                attempt.release()

    def _start_threads(self, finished: Event, poll: float) -> list[Thread]:
        """Start the threads that run jobs. On a province's server, heavy jobs get their own."""
        steps: list[Callable[[], object]] = [self.run_due] * THREADS
        if self._settings.on_province_server:
            steps = [*[self._run_light] * THREADS, self._run_heavy]
        threads = [
            Thread(target=self._work, args=(step, finished, poll), daemon=True) for step in steps
        ]
        for thread in threads:
            thread.start()
        return threads

    def _work(self, step: Callable[[], object], finished: Event, poll: float) -> None:
        """Call `step` every `poll` seconds until `finished`. Wait longer after a database error."""
        pause = 0.0
        while not finished.wait(pause):
            pause = RENEW_SECONDS
            with _log_database_errors():
                step()
                pause = poll
            self._resting.set()

    def _run_light(self) -> None:
        while self._run_next(self._light_kinds, defer=self._deferred.add):
            pass

    def _run_heavy(self) -> None:
        """Run the due jobs that need a slot.

        It asks for a new slot for each job, behind the councils that have come meanwhile.
        """
        try:
            while self._needs_slot():
                self._run_in_slot()
        except OSError:
            if self._no_slots_since is None:
                log.warning("the province's server gives no slot for heavy jobs")
                self._no_slots_since = monotonic()
        else:
            self._no_slots_since = None

    def _run_in_slot(self) -> None:
        with take_slot(self._settings, self._keeps_waiting) as slot:
            self._no_slots_since = None
            if slot:
                self._run_next(self._heavy_kinds, slot=slot)

    def _keeps_waiting(self) -> bool:
        """Note that the province's server answers, and return whether a slot is still needed."""
        self._no_slots_since = None  # the server has taken us into its queue
        return self._needs_slot()

    def _needs_slot(self) -> bool:
        return not self.stopping.is_set() and self._is_due(self._heavy_kinds())

    def _heavy_kinds(self) -> set[str]:
        return {name for name, kind in self._kinds.items() if kind.heavy} | self._deferred

    def _light_kinds(self) -> set[str]:
        return self._kinds.keys() - self._heavy_kinds()

    def _is_due(self, kinds: Iterable[str]) -> bool:
        with self._office.connect() as connection:  # polling takes no write lock
            return queue.is_due(connection, kinds, queue.queue_time(connection))

    def _run_next(
        self,
        kinds: Callable[[], Collection[str]],
        slot: Slot | None = None,
        defer: Callable[[str], None] | None = None,
    ) -> bool:
        """Make one attempt at the next due job of these kinds. Return False if none is due."""
        with self._claiming:
            if self.stopping.is_set() or not (claimed := self._claim(kinds())):
                return False
            settings, row = claimed
            self._deferred.discard(row.kind)
            attempt = Attempt(self._office, settings, self._kinds[row.kind], row, slot, defer)
            self._running.add(attempt)
        try:
            attempt.run()
        finally:
            self._running.discard(attempt)
        self._after_job()
        return True

    def _claim(self, kinds: Collection[str]) -> tuple[Settings, StoredJob] | None:
        if not self._is_due(kinds):
            return None
        settings = current_settings(self._office, self._settings)
        with write_rows(self._office) as connection:
            now = queue.queue_time(connection)
            queue.postpone_after_clock_jump(connection, self._kinds.values(), now)
            row = queue.claim(connection, kinds, now)
            queue.note_heartbeat(connection, now)
        return (settings, row) if row else None


@contextmanager
def _log_database_errors() -> Iterator[None]:
    """Log a database error instead of raising it.

    A job whose state could not be saved runs again when its lease expires.
    """
    try:
        yield
    except (SQLAlchemyError, OSError) as failure:
        log.warning("the job queue does not answer: %s", type(failure).__name__)
