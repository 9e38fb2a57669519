"""Give page handlers, which run in threads, access to the sessions on the event loop."""

import asyncio
import time
from collections.abc import Coroutine
from concurrent.futures import CancelledError
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from db import journal
from hub.app.operations import DuplicateSession, SubmitCommand, create_session, enrol
from hub.auth.audit import ActingUser
from hub.batch import BrokenJournal, Checkpoint, replay_rows
from hub.errors import UserError
from hub.meeting.base import CommandContext
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.sitting.session import PlanSession
from hub.meeting.state.meeting import Item, Meeting
from hub.processor import MeetingProcessor
from hub.web.sessions import CommandList, SessionLoading
from nghitruong.app.live import LiveMeeting

if TYPE_CHECKING:
    from nghitruong.app.application import Application


ANSWER_SECONDS = 10.0
LOAD_WAIT_SECONDS = 1.0  # seconds, after which a page shows the loading progress


class LoopTimeout(UserError):
    """The event loop did not answer in time. The operation may still complete."""


class SessionBridge:
    """Implements `hub.web.sessions.Sessions`."""

    def __init__(self, app: Application) -> None:
        self._app = app
        self._loop: asyncio.AbstractEventLoop | None = None

    def opened(self) -> None:
        """Bind to the running event loop."""
        self._loop = asyncio.get_running_loop()

    def closed(self) -> None:
        """Reject further calls."""
        self._loop = None

    def outlines(self) -> dict[int, Outline]:
        """Return a summary of every session by number, without the bodies' meetings."""
        outlines = self._app.listing.outlines()
        return {number: outline for number, outline in outlines.items() if outline.host is None}

    def items(self, number: int) -> list[Item]:
        """Return a session's agenda items without loading it."""
        meeting = self.meetings().get(number)
        return list(meeting.items.values()) if meeting else self._app.listing.items(number)

    def meeting(self, number: int, patience: float = LOAD_WAIT_SECONDS) -> Meeting:
        """Return a session, loading it if necessary."""
        processor = self._live(number, patience).processor
        return self._caught_up(processor) if self._app.record.shared else processor.meeting

    def meetings(self) -> dict[int, Meeting]:
        """Return the loaded sessions, by number."""
        return {number: live.processor.meeting for number, live in list(self._app.meetings.items())}

    def schedule(self) -> Schedule:
        """Return the order of the sessions and people's roles in them."""
        return self._app.opened.schedule()

    def current(self) -> int | None:
        """Return the number of the session that the hall shows."""
        live = self._app.current()
        return None if live is None else live.processor.number

    def head(self, number: int) -> str:
        """Return the head digest of a session's journal, in hexadecimal."""
        return self._live(number, ANSWER_SECONDS).processor.head.digest.hex()

    def hour(self, number: int) -> int:
        """Return the time on a session's screens, in microseconds since 1970."""
        processor = self._live(number, ANSWER_SECONDS).processor
        return processor.meeting.hours.of(processor.clock.now())

    def ask(self, number: int, context: CommandContext, wishes: CommandList) -> None:
        """Submit commands together and in order. Raise the first error."""
        processor = self._live(number, ANSWER_SECONDS).processor
        context = replace(context, now=processor.clock.now())

        async def submit_all() -> None:
            submissions = (
                processor.execute(context, command_id, command) for command_id, command in wishes
            )
            for outcome in await asyncio.gather(*submissions, return_exceptions=True):
                if isinstance(outcome, BaseException):
                    raise outcome

        self._run_on_loop(submit_all())

    def make(self, context: CommandContext, command: PlanSession, wish: str = "") -> int:
        """Create and serve a session, and return its number. `wish` is an idempotency key."""

        def script(send: SubmitCommand) -> None:
            send(context, command)

        try:
            created = create_session(self._app.engine, script, wish)
        except DuplicateSession as duplicate:
            return duplicate.number
        enrol(
            self._app.doors,
            created.meeting,
            context.now,
            ActingUser(context.actor, context.address),
        )
        self._run_on_loop(self._app.add(created.number))
        return created.number

    def _caught_up(self, processor: MeetingProcessor) -> Meeting:
        """Return the meeting including what other hubs have just committed.

        A load balancer may send a POST to one hub and the next GET to another.
        """
        state = Checkpoint(processor.meeting, processor.head)
        if state.meeting.number != state.head.number:  # it was updated between the two reads
            return processor.meeting
        with self._app.engine.connect() as connection:
            rows = journal.read(connection, processor.number, state.head.number)
            try:
                return replay_rows(processor.number, state, rows)[0].meeting
            except BrokenJournal:  # the journal was replaced, and will be replayed
                return processor.meeting

    def _live(self, number: int, patience: float) -> LiveMeeting:
        live = self._app.meetings.get(number)
        if live is not None and not live.processor.meeting.deleted:
            live.used = time.monotonic()
            return live
        try:
            return self._run_on_loop(self._app.add(number), patience)
        except LoopTimeout as error:
            pending = self._app.opened.coming.get(number)
            percent = pending.opening.percent if pending else 0
            raise SessionLoading(number, percent) from error

    def _run_on_loop[Result](
        self, work: Coroutine[Any, Any, Result], patience: float = ANSWER_SECONDS
    ) -> Result:
        if self._loop is None:
            work.close()
            raise UserError("record_unreachable")
        future = asyncio.run_coroutine_threadsafe(work, self._loop)
        try:
            return future.result(patience)
        except (TimeoutError, CancelledError) as error:
            future.cancel()
            raise LoopTimeout("record_unreachable") from error
