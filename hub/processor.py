"""Queue a meeting's commands, commit them in batches, then acknowledge and publish them.

This is group commit: all queued commands are decided in order and appended in one transaction, and
the next batch starts when that ends. Nothing is acknowledged or published before the commit.

If a commit fails, its result is unknown. The journal is then read on a new connection, and each
command's outcome is looked up by its id. Rows from other hubs arrive over the bus; gaps are filled
from the journal. If the journal has lost events, commands are refused and the screens keep their
state until it is repaired. While the database is unreachable, commands are refused at once.
"""

import asyncio
import logging
from collections import deque
from collections.abc import Awaitable, Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from time import perf_counter, sleep

from msgspec.structs import replace
from sqlalchemy import Engine
from sqlalchemy.exc import SQLAlchemyError

from db import journal
from hub.batch import (
    EMPTY_CHECKPOINT,
    Batch,
    BrokenJournal,
    Checkpoint,
    JournalDiverged,
    Outcome,
    OutcomeCallback,
    PendingCommand,
    replay_rows,
)
from hub.clock import Clock, JournalClock
from hub.errors import UserError
from hub.journal_repair import JournalRepairer, RepairPending
from hub.journal_tail import JournalTail
from hub.meeting.base import SECOND, Command, CommandContext, Event
from hub.meeting.sitting.clock_checks import resumed
from hub.meeting.state.meeting import Meeting
from hub.meeting.step import decide
from hub.metrics import HubMetrics
from hub.outages import OutageWatch
from hub.storage_monitor import STUCK_SECONDS, StorageMonitor
from hub.writer import Check, JournalWriter, Publish, StoreBallots

type CommitListener = Callable[[Meeting, Sequence[Event]], None]
type BeforeAck = Callable[[Meeting, Sequence[Event]], Awaitable[None]]


log = logging.getLogger(__name__)

MAX_QUEUED = 10_000
MAX_BATCH_SIZE = 1_000
MAX_PROOF_SIZE = 32_000  # characters per batch; checking them holds the lock for about 50 ms
MAX_REMOTE_BATCHES = 1_000
MAX_ROWS_ON_LOOP = 20  # more rows than this are replayed in the writer thread
RETRY_SECONDS = 0.2
RECHECK_SECONDS = 1.0


class MeetingProcessor:
    """Owns a meeting's live state. `submit` never blocks; the application owns the `run` task.

    In the writer thread, `check(meeting, command)` may refuse a command, and each commit is
    followed by `publish(number, rows)`. `poll_interval()` returns the seconds between reads of the
    journal while idle, or None if no other hub writes. `abort_connections()` interrupts every wait
    for a database that hangs. `tail` keeps the latest rows outside the database.
    """

    readable = True  # the last database access succeeded
    _writing = False
    _unblock: Callable[[PendingCommand], None] | None = None
    _before_ack: BeforeAck | None = None
    ready_at = 0.0  # perf_counter() when the current state became ready to publish
    _read_at = 0.0  # perf_counter() when the journal's head was last read
    _lost: frozenset[str] | None = frozenset()

    def __init__(
        self,
        number: int,
        engine: Engine,
        clock: Clock,
        store_ballots: StoreBallots,
        publish: Publish = lambda _number, _rows: None,
        poll_interval: Callable[[], float | None] = lambda: None,
        abort_connections: Callable[[], None] = lambda: None,
        metrics: HubMetrics | None = None,
        storage: StorageMonitor | None = None,
        check: Check = lambda *_: None,
        tail: JournalTail | None = None,
    ) -> None:
        self.number = number
        self.metrics = metrics or HubMetrics()
        self.clock = JournalClock(clock)
        self.outages = OutageWatch()
        self._wall_clock = clock
        self._engine = engine
        self._writer = JournalWriter(number, engine, store_ballots, publish, check)
        self._tail = tail or JournalTail()
        shared = engine.dialect.name == "postgresql"
        self._repairer = JournalRepairer(number, self._tail, clock, shared=shared)
        self._poll_interval = poll_interval
        self._abort_connections = abort_connections
        self._storage = storage or StorageMonitor()
        self._checkpoint = EMPTY_CHECKPOINT
        self._commit_listeners: list[CommitListener] = []
        self._reload_listeners: list[Callable[[Meeting], None]] = []
        self._reachability_listeners: list[Callable[[bool], None]] = []
        self._queue: deque[PendingCommand] = deque()
        self._remote_rows: deque[Sequence[journal.Row]] = deque(maxlen=MAX_REMOTE_BATCHES)
        self._wakeup = asyncio.Event()
        self._executor = ThreadPoolExecutor(1, f"journal-{number}")

    @property
    def meeting(self) -> Meeting:
        """The latest committed state that this hub knows."""
        return self._checkpoint.meeting

    @property
    def head(self) -> journal.Head:
        """The latest committed journal head that this hub knows."""
        return self._checkpoint.head

    @property
    def refusal_reason(self) -> str:
        """The reason why commands cannot be recorded now, or an empty string."""
        return self._storage.refusal_reason(readable=self.readable)

    def is_committing(self) -> bool:
        """Return whether any command awaits its outcome."""
        return self._writing or bool(self._queue)

    def on_commit(self, listener: CommitListener) -> None:
        """Call `listener(meeting, events)` on the loop after every commit. It must not block."""
        self._commit_listeners.append(listener)

    def before_ack(self, handler: BeforeAck) -> None:
        """Await `handler(meeting, events)` between a commit and its answers. It must be quick."""
        self._before_ack = handler

    def on_reload(self, listener: Callable[[Meeting], None]) -> None:
        """Call `listener(meeting)` when the journal diverged and was replayed from the start."""
        self._reload_listeners.append(listener)

    def on_reachability(self, listener: Callable[[bool], None]) -> None:
        """Call `listener(readable)` when the database becomes unreachable or reachable."""
        self._reachability_listeners.append(listener)

    async def in_writer[Result](self, work: Callable[[Engine], Result]) -> Result:
        """Run other database work in the writer thread, between two batches."""
        return await asyncio.get_running_loop().run_in_executor(self._executor, work, self._engine)

    def load(self, checkpoint: Checkpoint = EMPTY_CHECKPOINT) -> None:
        """Replay the journal from `checkpoint`. Call this before submitting commands."""
        while True:
            try:
                self._checkpoint = self._writer.load(checkpoint, self._repairer)
                break
            except RepairPending:
                sleep(RETRY_SECONDS)
            except Exception:
                self._writer.close()  # nobody closes a processor that did not load
                raise
        self.clock.resume_at(resumed(self.meeting, self._wall_clock.now()))

    def set_lost(self, people: frozenset[str] | None) -> None:
        """Set `CommandContext.lost` for the commands that are submitted from now on."""
        self._lost = people

    def submit(
        self, context: CommandContext, command_id: str, command: Command, callback: OutcomeCallback
    ) -> None:
        """Queue a command. `callback` receives its outcome on the loop, after the commit."""
        outage_at = self.outages.last(context.now)
        if outage_at or context.lost != self._lost:
            context = replace(context, lost=self._lost, outage_at=outage_at)
        pending = PendingCommand(context, command_id, command, callback)
        if command.frees_record and self._unblock is not None and self._would_accept(pending):
            self._unblock(pending)
        elif self.refusal_reason:
            self._reject(command, callback, UserError(self.refusal_reason))
        elif len(self._queue) >= MAX_QUEUED:
            self.outages.begin()
            self._reject(command, callback, UserError("busy"))
        elif self._has_queued_proof(pending):
            self._reject(command, callback, UserError("busy"))
        else:
            self.put(pending)

    def _has_queued_proof(self, new: PendingCommand) -> bool:
        """Allow each actor one queued proof, so that nobody fills the queue with costly work."""
        return new.command.proof_size() > 0 and any(
            queued.command.proof_size() for queued in self._queue if queued.actor == new.actor
        )

    def put(self, pending: PendingCommand) -> None:
        """Queue a command without any checks."""
        self._queue.append(pending)
        self._wakeup.set()

    def _would_accept(self, pending: PendingCommand) -> bool:
        """Return whether the rules would accept the command now."""
        try:
            decide(self.meeting, pending.context, pending.command)
        except UserError:
            return False
        return True

    def on_unblock(self, handler: Callable[[PendingCommand], None]) -> None:
        """Set the handler for commands that must unblock the database before being recorded."""
        self._unblock = handler

    async def execute(
        self, context: CommandContext, command_id: str, command: Command
    ) -> journal.Receipt:
        """Submit a command and wait for its commit. Raise UserError if it is refused."""
        future: asyncio.Future[Outcome] = asyncio.get_running_loop().create_future()

        def resolve(result: Outcome) -> None:
            if not future.done():  # the caller may have been cancelled
                future.set_result(result)

        self.submit(context, command_id, command, resolve)
        outcome = await future
        if isinstance(outcome, UserError):
            raise outcome
        return outcome

    def receive_rows(self, rows: Sequence[journal.Row]) -> None:
        """Queue rows from another hub. They are applied only if they continue the chain."""
        self._remote_rows.append(rows)
        self._wakeup.set()

    async def run(self) -> None:
        """Process batches until cancelled."""
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self._tail.run(), name="tail")
            await self._process_batches()

    async def _process_batches(self) -> None:
        while True:
            must_read = not await self._wait_for_work()
            must_read = not self._apply_remote_rows() or must_read
            batch = self._next_batch()
            if batch or must_read:
                self._writing = bool(batch)
                await self._process(batch)
                self._writing = False

    def close(self) -> None:
        """Stop the writer thread. Call this after cancelling `run`."""
        self._executor.submit(self._writer.close)
        self._executor.shutdown(wait=True)
        self._tail.save()

    async def _wait_for_work(self) -> bool:
        """Wait for commands or remote rows. Return False if the poll interval passed first."""
        try:
            async with asyncio.timeout(self._poll_interval()):
                await self._wakeup.wait()
        except TimeoutError:
            return False
        self._wakeup.clear()
        return True

    def _next_batch(self) -> list[PendingCommand]:
        batch = list[PendingCommand]()
        proof_size = 0
        while self._queue and len(batch) < MAX_BATCH_SIZE and proof_size < MAX_PROOF_SIZE:
            batch.append(self._queue.popleft())
            proof_size += batch[-1].command.proof_size()
        if self._queue:
            self._wakeup.set()
        return batch

    def _apply_remote_rows(self) -> bool:
        """Apply the rows from the bus. Return False if the journal must be read instead."""
        while self._remote_rows:
            rows = [row for row in self._remote_rows.popleft() if row.number > self.head.number]
            # Rows with known numbers were read already, or belong to a journal that went back.
            in_doubt = not rows and perf_counter() - self._read_at > RECHECK_SECONDS
            if in_doubt or len(rows) > MAX_ROWS_ON_LOOP:
                return False
            try:
                self._checkpoint, events = replay_rows(self.number, self._checkpoint, rows)
            except BrokenJournal:
                return False
            self._extend_tail(rows, events)
            self._notify_remote(events)
        return True

    def _extend_tail(self, rows: Sequence[journal.Row], events: Sequence[Event]) -> None:
        if rows:
            self._tail.add(rows, urgent=not events[-1].paced)

    def _notify_remote(self, events: Sequence[Event]) -> None:
        """Publish events that another hub recorded, and measure their lag."""
        if events:
            self.metrics.lag.observe(max(0.0, (self.clock.now() - self.meeting.at) / SECOND))
            self.ready_at = perf_counter()
            self._notify(events)

    async def _process(self, batch: list[PendingCommand]) -> None:
        work = self._writer.write if batch else self._writer.read
        try:
            result = await self._run_with_timeout(partial(work, self._checkpoint, batch))
        except JournalDiverged:
            await self._recover(batch)
        except (SQLAlchemyError, OSError) as error:
            log.error("nothing was recorded: %s", type(error).__name__)
            self.metrics.unknown += bool(batch)
            await self._recover(batch)
        else:
            if self._before_ack and result.chain.rows:
                await self._before_ack(result.meeting, result.events)
            self._finish(batch, result)

    async def _run_with_timeout(self, work: Callable[[], Batch]) -> Batch:
        """Run work in the writer thread, and abort the connections if it hangs."""
        loop = asyncio.get_running_loop()
        future = loop.run_in_executor(self._executor, self._storage.call, work)
        _, unfinished = await asyncio.wait((future,), timeout=STUCK_SECONDS)
        if unfinished:
            self._on_unreachable()
            self._abort_connections()
        return await future

    def _finish(self, batch: list[PendingCommand], result: Batch) -> None:
        self._checkpoint = result.checkpoint
        self.ready_at = result.committed
        self._read_at = perf_counter()
        for pending, outcome in zip(batch, result.outcomes, strict=True):
            pending.callback(outcome)
        if not result.reloaded:
            self._extend_tail([*result.rows_read, *result.chain.rows], result.events)
        if result.reloaded:
            for listener in self._reload_listeners:
                listener(self.meeting)
        elif result.chain.rows:
            self._notify(result.events)
        else:
            self._notify_remote(result.events)
        self._set_reachable(readable=True)
        self.metrics.count_commands((pending.command for pending in batch), result.outcomes)
        if result.committed and result.chain.rows:
            self.metrics.record_commit(result.began, result.committed, len(batch))

    def _reject(self, command: Command, callback: OutcomeCallback, error: UserError) -> None:
        self.metrics.count_command(command, error)
        callback(error)

    def _notify(self, events: Sequence[Event]) -> None:
        if events:
            for listener in self._commit_listeners:
                listener(self.meeting, events)

    async def _recover(self, batch: list[PendingCommand]) -> None:
        """Retry until the journal is readable, then look up the batch's outcomes in it."""
        self._on_unreachable()
        while True:
            try:
                work = partial(
                    self._writer.recover,
                    self._checkpoint,
                    batch,
                    self.refusal_reason,
                    self._repairer,
                )
                result = await self._run_with_timeout(work)
            except SQLAlchemyError, OSError, RepairPending:
                await asyncio.sleep(RETRY_SECONDS)
            else:
                break
        self._finish(batch, result)

    def _on_unreachable(self) -> None:
        """Refuse all queued commands, and new ones until the database is back."""
        self._set_reachable(readable=False)
        while self._queue:
            pending = self._queue.popleft()
            self._reject(pending.command, pending.callback, UserError(self.refusal_reason))

    def _set_reachable(self, *, readable: bool) -> None:
        if self.readable != readable:
            self.readable = readable
            for listener in self._reachability_listeners:
                listener(readable)
