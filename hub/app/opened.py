"""Which sessions are open at this hub: those under way, and whatever somebody is looking at.

A council has held hundreds in time. One that is over is read when somebody opens it and let go of
when nobody has looked at it for a while; lists tell of all of them without opening any.
"""

from __future__ import annotations

import asyncio
import logging
import time
from contextlib import suppress
from typing import TYPE_CHECKING, NamedTuple

from msgspec import DecodeError

from hub.app.listing import STAGES
from hub.app.opening import Opening
from hub.batch import BrokenJournal
from hub.meeting.base import SECOND, Refused
from hub.meeting.kinds import Stage

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from hub.app.house import House
    from hub.app.live import LiveMeeting

log = logging.getLogger(__name__)

MOST_OPEN = 32
MOST_AT_ONCE = 2  # are read beside each other
UNDER_WAY = 3 * 24 * 3600 * SECOND  # silent for longer, a session that was never closed waits
KEPT_SECONDS = 600.0
LEAST_SECONDS = 15.0  # whatever was asked of one is answered by then
LOOK_SECONDS = 2.0
LOOKS = 15  # for new sessions only, until it is asked again how all stand


class TooManyOpen(Refused):
    """As many sessions as a hub opens are looked at."""

    def __init__(self) -> None:
        super().__init__("doors.too_many_open", most=MOST_OPEN)


class Coming(NamedTuple):
    """A session that is being read, and the task that brings it."""

    opening: Opening
    reading: asyncio.Task[LiveMeeting]


class Opened:
    """Opens sessions and lets go of them; `run` is owned by the house."""

    def __init__(self, house: House) -> None:
        self.meetings: dict[int, LiveMeeting] = {}
        self.coming: dict[int, Coming] = {}
        self.first: LiveMeeting | None = None  # the session pages lead to
        self._house = house
        self._listing = house.listing
        self._turn = asyncio.Semaphore(MOST_AT_ONCE)
        self._stirred = asyncio.Event()
        self._leaving: set[asyncio.Task[None]] = set()
        self._unsound: set[int] = set()

    def at_start(self, unsettled: Iterable[int]) -> list[int]:
        """Return what a hub that starts serves at once: nothing of what is over and settled.

        `unsettled` are the sessions over whose secret boxes a hub was stopped.
        """
        known, since = self._listing.glances, self._house.clock.now() - UNDER_WAY
        under_way = [
            number
            for number, glance in known.items()
            if STAGES[glance.turned] is Stage.OPEN and glance.at > since
        ]
        under_way.sort(key=lambda number: known[number].at, reverse=True)
        wanted = dict.fromkeys((self._listing.foremost({}), *unsettled, *under_way))
        return [number for number in wanted if number in known][:MOST_OPEN]

    async def open(self, number: int) -> LiveMeeting:
        """Return a session, read if need be; whoever else asks meanwhile waits for the same."""
        live = self.meetings.get(number)
        if live is None:
            if number not in self.coming:
                self._make_room()
                opening = Opening(number)
                reading = asyncio.create_task(self._read(opening), name=f"opens-{number}")
                reading.add_done_callback(_heed)
                self.coming[number] = Coming(opening, reading)
            live = await asyncio.shield(self.coming[number].reading)
        live.used = time.monotonic()
        return live

    async def _read(self, opening: Opening) -> LiveMeeting:
        try:
            async with self._turn:
                live = await asyncio.to_thread(self._house.read, opening.number, opening)
            self.take(live)
        except (BrokenJournal, DecodeError) as broken:
            self._unsound.add(opening.number)
            log.error("a session can't be opened", extra={"meeting": opening.number})
            raise Refused("doors.session_unsound", number=opening.number) from broken
        finally:
            del self.coming[opening.number]
        return live

    def take(self, live: LiveMeeting) -> None:
        """Serve a session that was read."""
        self.meetings[live.keeper.number] = live
        self._house.serve(live)
        self.choose()

    def choose(self) -> None:
        """Say which session pages lead to from now on; one that is not open is opened first."""
        first = self._foremost()
        if first in self.meetings:
            self._put_first(self.meetings[first])
        else:
            self._stirred.set()

    def _put_first(self, live: LiveMeeting) -> None:
        if self.first is not None:
            self.first.used = time.monotonic()  # many are still before it
        self.first = live

    def _foremost(self) -> int | None:
        stages = {number: live.stage for number, live in self.meetings.items()}
        return self._listing.foremost(stages)

    def _make_room(self) -> None:
        """Let go of the session longest unused where there are many; refuse when all are used."""
        if len(self.meetings) + len(self.coming) < MOST_OPEN:
            return
        unused = list(self._unused(LEAST_SECONDS))
        if not unused:
            raise TooManyOpen
        self._let_go(min(unused, key=lambda number: self.meetings[number].used))

    def _unused(self, seconds: float) -> Iterator[int]:
        """Yield the sessions nobody has looked at for so long, and which wait for nothing."""
        before = time.monotonic() - seconds
        for number, live in self.meetings.items():
            kept = live is self.first or number in self._house.recordings.waiting
            if not kept and live.used <= before and live.is_idle:
                yield number

    def _let_go(self, number: int) -> None:
        leaving = asyncio.create_task(self._house.leave(self.meetings.pop(number)))
        self._leaving.add(leaving)
        leaving.add_done_callback(self._leaving.discard)

    def turned(self, names: Iterable[str], *, here: bool) -> None:
        """Hear what events there were in a session: another may come first now.

        Those of a session that is not open `here` are looked up in the journal.
        """
        if STAGES.keys() & set(names):
            self.choose() if here else self._stirred.set()

    async def run(self) -> None:
        """Open what comes first, and let go of what nobody looks at, until cancelled."""
        looks = 0
        while True:
            looks += 1
            whole = await self._is_stirred() or looks % self._every == 0
            known = 0 if whole else max(self._listing.glances, default=0)
            await asyncio.to_thread(self._listing.look, known)
            await self._open_first()
            for number in list(self._unused(KEPT_SECONDS)):
                self._let_go(number)

    @property
    def _every(self) -> int:
        """After how many looks for new sessions it is asked how all stand.

        What another hub does in one that is not open here is heard over the bus, if there is one.
        """
        alone = not self._house.record.shared
        return LOOKS if alone or self._house.bus.carries else 1

    async def _is_stirred(self) -> bool:
        """Wait for the next look; say whether something has happened that calls for it."""
        try:
            async with asyncio.timeout(LOOK_SECONDS):
                await self._stirred.wait()
        except TimeoutError:
            return False
        self._stirred.clear()
        return True

    async def _open_first(self) -> None:
        first = self._foremost()
        if first in self.meetings:
            self._put_first(self.meetings[first])
        elif first is not None and first not in self._unsound:
            with suppress(Refused):  # it was said why; pages lead to the one before
                await self.open(first)


def _heed(reading: asyncio.Task[LiveMeeting]) -> None:
    """Take note of how it ended: whoever waited may have gone."""
    if not reading.cancelled():
        reading.exception()
