"""Monitor the standby database, continue without it on command, and journal each change."""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Mapping
from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy.exc import SQLAlchemyError

from db.replication import ReplicationStatus
from hub.batch import PendingCommand
from hub.errors import UserError
from hub.meeting.base import Command
from hub.meeting.deadlines import derived_id
from hub.meeting.kinds import Stage
from hub.meeting.sitting.standby import RecordCopies
from hub.processor import MeetingProcessor
from nghitruong.app.storage import Storage

if TYPE_CHECKING:
    from nghitruong.app.live import LiveMeeting


type SubmitCommand = Callable[[str, Command], Awaitable[str]]

log = logging.getLogger(__name__)

POLL_SECONDS = 1.0
FAST_POLL_SECONDS = 0.2
STEADY = 10  # polls; the operator's own command may still be on its way
MAX_REQUESTS = 10


class ReplicationRecorder:
    """Records the replication state in one session's journal."""

    def __init__(
        self, processor: MeetingProcessor, send: SubmitCommand, on_change: Callable[[], None]
    ) -> None:
        self._processor = processor
        self._submit = send
        self._on_change = on_change
        self._state: ReplicationStatus | None = None
        self._stable_polls = 0
        self._wakeup = asyncio.Event()

    @property
    def missing(self) -> bool:
        """Whether commits are blocked by a missing standby."""
        return self._state is not None and self._state.missing

    def update(self, state: ReplicationStatus | None) -> None:
        """Update the replication state. Called every second."""
        before = self._state
        was_missing = self.missing
        self._state = state
        self._stable_polls = self._stable_polls + 1 if state == before else 0
        if self.missing != was_missing:
            self._on_change()
        if self._due() is not None:
            self._wakeup.set()

    def take(self, waiting: PendingCommand) -> None:
        """Queue the command that unblocked the database."""
        self._processor.put(waiting)

    async def run(self) -> None:
        """Journal changes until cancelled. A rejection means that another hub was first."""
        while True:
            await self._wakeup.wait()
            self._wakeup.clear()
            command = self._due()
            if command is not None:
                command_id = derived_id("copies", command, self._processor.meeting.copies)
                await self._submit(command_id, command)

    def _due(self) -> RecordCopies | None:
        state = self._state
        meeting = self._processor.meeting
        recorded = meeting.copies
        if state is None or state.missing or meeting.session.stage is Stage.CLOSED:
            return None
        if (recorded.two, recorded.reign) == (state.two, state.reign):
            return None
        decided = state.two or (recorded.two is not None and self._stable_polls >= STEADY)
        return RecordCopies(two=state.two, reign=state.reign) if decided else None


class UnblockRequest(NamedTuple):
    """A command to continue without the standby, and the session that records it."""

    session: ReplicationRecorder
    waiting: PendingCommand


class ReplicationMonitor:
    """Polls the database's replication state every second."""

    def __init__(self, record: Storage, meetings: Mapping[int, LiveMeeting]) -> None:
        self._record = record
        self._meetings = meetings
        self._requests: asyncio.Queue[UnblockRequest] = asyncio.Queue(MAX_REQUESTS)
        self.now: ReplicationStatus | None = None

    @property
    def missing(self) -> bool:
        """Whether commits are blocked by a missing standby."""
        return self.now is not None and self.now.missing

    async def run(self) -> None:
        """Poll, and handle requests to drop the standby, until cancelled."""
        if not self._record.shared:
            return
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self._record.follow_failovers(), name="reign")
            tasks.create_task(self._poll(), name="look")
            tasks.create_task(self._handle_requests(), name="free")

    def unblock(self, session: ReplicationRecorder, waiting: PendingCommand) -> None:
        """Queue a request to continue without the standby and then record the command."""
        try:
            self._requests.put_nowait(UnblockRequest(session, waiting))
        except asyncio.QueueFull:
            waiting.callback(UserError("busy"))

    async def _poll(self) -> None:
        while True:
            try:
                self.now = await asyncio.to_thread(self._record.copies)
            except SQLAlchemyError, OSError:
                self.now = None
            for meeting in self._meetings.values():
                meeting.copying.update(self.now)
            await asyncio.sleep(FAST_POLL_SECONDS if self.missing else POLL_SECONDS)

    async def _handle_requests(self) -> None:
        while True:
            session, waiting = await self._requests.get()
            try:
                await asyncio.to_thread(self._record.drop_standby)
            except (SQLAlchemyError, OSError) as error:
                log.error("can't go on with one copy: %s", type(error).__name__)
                waiting.callback(UserError("copies_at_machine"))
            else:
                session.take(waiting)
