"""Keep running and recently used sessions in memory.

A council accumulates hundreds of sessions. A past one is loaded on demand and evicted when idle.
Listing sessions loads none.
"""

import asyncio
import logging
import time
from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import TYPE_CHECKING, NamedTuple

from msgspec import DecodeError
from msgspec.structs import replace

from db.journal import OUTLINE_EVENTS
from hub.app.enrolment import PEOPLE_EVENTS
from hub.app.replay import BackgroundReplay
from hub.app.session_index import STAGES
from hub.batch import BrokenJournal
from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.meeting.kinds import Stage
from hub.meeting.sitting.schedule import Schedule, Timing

if TYPE_CHECKING:
    from nghitruong.app.application import Application
    from nghitruong.app.live import LiveMeeting

log = logging.getLogger(__name__)

MAX_LOADED = 32
MAX_PINNED = 16
MAX_CONCURRENT_LOADS = 2  # concurrent replays
UNDER_WAY = 3 * 24 * 3600 * SECOND  # an open session idle for longer is not loaded at startup
IDLE_SECONDS = 600.0
MIN_IDLE_SECONDS = 15.0  # any pending request is answered by then
POLL_SECONDS = 2.0
POLLS_PER_REFRESH = 15  # polls for new sessions between full refreshes
_PEOPLE_EVENTS = {event.__name__ for event in PEOPLE_EVENTS}


class TooManyOpen(UserError):
    """The limit of loaded sessions is reached, and all are in use."""

    def __init__(self) -> None:
        super().__init__("doors.too_many_open", most=MAX_LOADED)


class PendingLoad(NamedTuple):
    """A session that is being loaded."""

    opening: BackgroundReplay
    reading: asyncio.Task[LiveMeeting]


class SessionCache:
    """Loads and evicts sessions."""

    def __init__(self, app: Application) -> None:
        self.meetings: dict[int, LiveMeeting] = {}
        self.coming: dict[int, PendingLoad] = {}
        self.first: LiveMeeting | None = None  # the session that the hall shows
        self._app = app
        self._listing = app.listing
        self._replay_slots = asyncio.Semaphore(MAX_CONCURRENT_LOADS)
        self._wakeup = asyncio.Event()
        self._evictions: set[asyncio.Task[None]] = set()
        self._damaged: set[int] = set()
        self._schedule: tuple[object, Schedule] | None = None

    def schedule(self) -> Schedule:
        """Return the schedule as of this minute, without asking the database."""
        now = localtime(self._app.clock.now()).replace(second=0, microsecond=0)
        served = {number: live.outline for number, live in list(self.meetings.items())}
        listed = self._listing.known
        departures = self._app.roster.departures
        cached, sources = self._schedule, (now, listed, served, departures)
        if cached is None or cached[0] != sources:
            outlines = listed | {
                number: replace(outline, origins=listed.get(number, outline).origins)
                for number, outline in served.items()
            }
            cached = self._schedule = sources, Schedule(outlines, now, departures)
        return cached[1]

    def at_start(self, unsettled: Iterable[int]) -> list[int]:
        """Return the sessions to load at startup.

        `unsettled` are those that lost events, or whose secret boxes a hub left unfinished.
        """
        glances = self._listing.glances
        since = self._app.clock.now() - UNDER_WAY
        under_way = [
            number
            for number, glance in glances.items()
            if STAGES[glance.stage_event] is Stage.OPEN and glance.at > since
        ]
        under_way.sort(key=lambda number: glances[number].at, reverse=True)
        wanted = dict.fromkeys((self.schedule().current, *unsettled, *under_way))
        return [number for number in wanted if number in glances][:MAX_LOADED]

    async def open(self, number: int) -> LiveMeeting:
        """Return a session, loading it if necessary. Concurrent callers share one load."""
        live = self.meetings.get(number)
        if live is None:
            if number not in self.coming:
                self._make_room()
                opening = BackgroundReplay(number)
                reading = asyncio.create_task(self._load(opening), name=f"opens-{number}")
                reading.add_done_callback(_retrieve_exception)
                self.coming[number] = PendingLoad(opening, reading)
            live = await asyncio.shield(self.coming[number].reading)
        live.used = time.monotonic()
        return live

    async def _load(self, opening: BackgroundReplay) -> LiveMeeting:
        try:
            async with self._replay_slots:
                live = await asyncio.to_thread(self._app.read, opening.number, opening)
            self.take(live)
        except (BrokenJournal, DecodeError) as error:
            self._damaged.add(opening.number)
            log.error("a session can't be opened", extra={"meeting": opening.number})
            raise UserError("doors.session_unsound", number=opening.number) from error
        finally:
            del self.coming[opening.number]
        return live

    def take(self, live: LiveMeeting) -> None:
        """Start serving a loaded session."""
        self.meetings[live.processor.number] = live
        self._app.serve(live)
        self.choose()

    def choose(self) -> None:
        """Update the current session, and wake the task if one must be loaded first."""
        if self._update_current():
            self._wakeup.set()

    def _update_current(self) -> list[int]:
        """Follow the schedule, and return the sessions that must be opened for it."""
        first = self.schedule().current
        if first is None:
            self.first = None
        elif first in self.meetings:
            self._set_current(self.meetings[first])
        return [
            number
            for number in self._needed()
            if number not in self.meetings.keys() | self._damaged
        ]

    def _set_current(self, live: LiveMeeting) -> None:
        if self.first is not None:
            self.first.used = time.monotonic()  # screens are still connected to it
        self.first = live

    def _needed(self) -> list[int]:
        """Return the sessions to keep loaded. A running one may be withholding documents."""
        schedule = self.schedule()
        running = (number for number in schedule.order if schedule.timing[number] is Timing.RUNNING)
        needed = dict.fromkeys((schedule.current, schedule.council, *running))
        return [number for number in needed if number is not None][:MAX_PINNED]

    def _make_room(self) -> None:
        """At the limit, evict the least recently used session. Raise if all are in use."""
        if len(self.meetings) + len(self.coming) < MAX_LOADED:
            return
        unused = list(self._unused(MIN_IDLE_SECONDS))
        if not unused:
            raise TooManyOpen
        self._evict(min(unused, key=lambda number: self.meetings[number].used))

    def _unused(self, seconds: float) -> Iterator[int]:
        """Yield the sessions that have been idle this long and have no pending work."""
        before = time.monotonic() - seconds
        needed = {*self._needed(), *self._app.recordings.waiting}
        for number, live in self.meetings.items():
            pinned = live is self.first or number in needed
            if not pinned and live.used <= before and live.is_idle:
                yield number

    def _evict(self, number: int) -> None:
        task = asyncio.create_task(self._app.leave(self.meetings.pop(number)))
        self._evictions.add(task)
        task.add_done_callback(self._evictions.discard)

    def on_events(self, names: Iterable[str], *, here: bool) -> None:
        """Update the schedule if events with these names affect it.

        A session that is not loaded `here` is refreshed from the journal. So is one whose people
        have changed, for the origins of their roles.
        """
        affecting = {name for name in set(names) if f"'{name}'" in OUTLINE_EVENTS}
        if affecting and here:
            self.choose()
        if affecting and (not here or affecting & _PEOPLE_EVENTS):
            self._wakeup.set()

    async def run(self) -> None:
        """Load needed sessions and evict idle ones, until cancelled."""
        polls = 0
        while True:
            polls += 1
            full_refresh = await self._wait_for_change() or polls % self._polls_per_refresh == 0
            after = 0 if full_refresh else max(self._listing.glances, default=0)
            await asyncio.to_thread(self._listing.refresh, after)
            await self._load_needed()
            for number in list(self._unused(IDLE_SECONDS)):
                self._evict(number)

    @property
    def _polls_per_refresh(self) -> int:
        """The number of polls between full refreshes.

        Without a bus, only a full refresh finds other hubs' changes to unloaded sessions.
        """
        alone = not self._app.record.shared
        return POLLS_PER_REFRESH if alone or self._app.bus.connected else 1

    async def _wait_for_change(self) -> bool:
        """Wait for the next poll, and return whether a change ended the wait early."""
        try:
            async with asyncio.timeout(POLL_SECONDS):
                await self._wakeup.wait()
        except TimeoutError:
            return False
        self._wakeup.clear()
        return True

    async def _load_needed(self) -> None:
        for number in self._update_current():
            with suppress(UserError):  # pages keep using the previous session
                await self.open(number)


def _retrieve_exception(reading: asyncio.Task[LiveMeeting]) -> None:
    """Retrieve the task's exception, because its callers may have been cancelled."""
    if not reading.cancelled():
        reading.exception()
