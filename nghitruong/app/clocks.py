"""Compare the system clock with the journals' clocks every second, and report differences.

`hub/meeting/sitting/hours.py` decides the wall-clock time. The desk, the technician's page and
other hubs read it from the journal.
"""

import asyncio
import logging
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from functools import partial
from statistics import median

from hub.auth.clock_changes import restore_sessions, shift_expiries
from hub.auth.service import AuthService
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, SECOND, CommandContext
from hub.meeting.deadlines import derived_id
from hub.meeting.kinds import Stage
from hub.meeting.sitting.clock_checks import AGREE, Clocks, Seen, compare, slow_by
from hub.meeting.sitting.hours import clock_shape
from hub.meeting.state.hour_state import ClockShape
from hub.meeting.state.meeting import Meeting
from hub.processor import MeetingProcessor
from hub.screens import Screen
from nghitruong.app.live import LiveMeeting
from nghitruong.app.storage import Storage

log = logging.getLogger(__name__)

POLL_SECONDS = 1.0
SUBMIT_SECONDS = 5.0
JUMP_THRESHOLD = 2 * SECOND  # smaller offsets are corrected gradually


class ClockMonitor:
    """Follows the system clock, or the database's."""

    def __init__(
        self, record: Storage, auth: AuthService, meetings: Mapping[int, LiveMeeting]
    ) -> None:
        self._record = record
        self._clock = record.clock
        self._auth = auth
        self._meetings = meetings
        self._checked_at = self._clock.steady()
        self._begun: set[MeetingProcessor] = set()
        self._was_set = False
        self._problem: ClockShape | None = None
        self.on_change: Callable[[ClockShape | None], None] = lambda _problem: None

    def begin(self, meeting: Meeting) -> None:
        """Keep sign-ins valid if a slow clock was corrected while no hub was running."""
        left = meeting.at - meeting.hours.last.machine
        slow = slow_by(meeting)
        if slow > AGREE:
            restore_sessions(self._auth, left, slow, self._clock.now())

    async def run(self) -> None:
        while True:
            await self._follow(await asyncio.to_thread(self._offset))
            for meeting in list(self._meetings.values()):
                await self._compare(meeting)
            self._report_problem()
            await asyncio.sleep(POLL_SECONDS)

    def report_again(self) -> None:
        """Report a clock problem again at the next check."""
        self._problem = None

    def _report_problem(self) -> None:
        """Call `on_change` when a clock problem appears, changes or ends."""
        meetings = (live.processor.meeting for live in self._meetings.values())
        problems = (
            clock_shape(meeting)
            for meeting in meetings
            if meeting.session.stage is not Stage.CLOSED
        )
        problem = next((shape for shape in problems if shape is not None), None)
        if problem != self._problem:
            self._problem = problem
            self.on_change(problem)

    def _offset(self) -> int:
        return self._record.time() - self._clock.now()

    async def _follow(self, offset: int) -> None:
        """Follow the system clock. After a jump, shift expiry times so nobody is signed out."""
        clock = self._clock
        checked_at = self._checked_at
        self._checked_at = clock.steady()
        if abs(offset) <= JUMP_THRESHOLD:
            clock.slew(clock.now() + offset, (self._checked_at - checked_at) / SECOND)
            return
        log.warning("the machine's clock was set", extra={"seconds": offset / SECOND})
        self._was_set = True
        redating = partial(shift_expiries, self._auth, clock.now(), offset)
        if offset > 0:  # extend the expiry times before the clock passes them
            await asyncio.to_thread(redating)
        clock.set_to(clock.now() + offset)
        if offset < 0:
            await asyncio.to_thread(redating)

    def _screen_time(self, live: LiveMeeting, now: int) -> Seen | None:
        """Return the time by the screens' clocks.

        A tunnelled screen looks local. A different time shows that it is remote, unless it
        reported before the clock was set.
        """
        seen = None if self._record.shared else time_by_screens(live.fanout.screens, now)
        if seen and not self._was_set and abs(seen.hour - self._clock.now()) > AGREE:
            return seen._replace(others=True)
        return seen

    async def _compare(self, live: LiveMeeting) -> None:
        """Advance the journal's clock, and record its offset from the wall clock."""
        processor = live.processor
        meeting = processor.meeting
        clock = processor.clock
        if meeting.session.stage is Stage.CLOSED or not processor.readable:
            return
        if meeting.at > clock.now() + SECOND:  # another hub's journal clock is ahead
            clock.resume_at(meeting.at)
        now = clock.now()
        starting = processor not in self._begun
        self._begun.add(processor)
        clocks = Clocks(
            now, self._clock.now(), starting=starting, seen=self._screen_time(live, now)
        )
        if clocks.confirm(meeting.hours.of(now)):
            clock.since = now
        compared = compare(meeting, clocks._replace(since=clock.since))
        if compared.now != now:
            clock.resume_at(compared.now)
            live.send_heartbeat()
        if compared.command is not None:
            command_id = derived_id("clocks", compared.command, meeting.hours)
            context = CommandContext(HUB_ACTOR, clock.now())
            # Another hub was first, or the next check retries.
            with suppress(UserError, TimeoutError):
                async with asyncio.timeout(SUBMIT_SECONDS):
                    await processor.execute(context, command_id, compared.command)


def time_by_screens(screens: Iterable[Screen], now: int) -> Seen | None:
    """Return the median time of the screens' clocks, preferring screens on other machines."""
    reports = [
        (screen.at_hub, screen.health.ahead)
        for screen in screens
        if screen.health and screen.health.ahead is not None
    ]
    others = [ahead for at_hub, ahead in reports if not at_hub]
    offsets = others or [ahead for _, ahead in reports]
    return Seen(now + round(median(offsets) * 1000), bool(others)) if offsets else None
