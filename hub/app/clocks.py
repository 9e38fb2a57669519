"""The machine's clock beside those of the journals: looked at every second, and told when wrong.

What that means for the hour is settled by the rules (`hub/meeting/sitting/hours.py`) and kept in
the journal, from which the desk, the technician's page and other hubs have it.
"""

from __future__ import annotations

import asyncio
import logging
from contextlib import suppress
from functools import partial
from statistics import median
from typing import TYPE_CHECKING

from hub.auth.redating import catch_up, redate
from hub.meeting.base import HUB_ACTOR, SECOND, Asked, Refused
from hub.meeting.deadlines import derived_id
from hub.meeting.kinds import Stage
from hub.meeting.sitting.comparing import AGREE, Clocks, Seen, compare, slow_by
from hub.meeting.sitting.hours import clock_shape

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping

    from hub.app.live import LiveMeeting
    from hub.app.record import Record
    from hub.auth.doors import Doors
    from hub.gallery import Screen
    from hub.keeper import Keeper
    from hub.meeting.state.hour_state import ClockShape
    from hub.meeting.state.meeting import Meeting

log = logging.getLogger(__name__)

LOOK_SECONDS = 1.0
ASK_SECONDS = 5.0
FAR = 2 * SECOND  # what is less is caught up with slowly


class ClockWatch:
    """Follows the machine's clock, or the database's; `run` is owned by the house."""

    def __init__(self, record: Record, doors: Doors, meetings: Mapping[int, LiveMeeting]) -> None:
        self._record, self._clock = record, record.clock
        self._doors = doors
        self._meetings = meetings
        self._looked = self._clock.steady()
        self._begun: set[Keeper] = set()
        self._was_set = False
        self._amiss: ClockShape | None = None
        self.on_change: Callable[[ClockShape | None], None] = lambda _amiss: None

    def begin(self, meeting: Meeting) -> None:
        """Keep those signed in who came by a slow clock that was put right while no hub ran."""
        left, slow = meeting.at - meeting.hours.last.machine, slow_by(meeting)
        if slow > AGREE:
            catch_up(self._doors, left, slow, self._clock.now())

    async def run(self) -> None:
        """Look until cancelled."""
        while True:
            await self._follow(await asyncio.to_thread(self._apart))
            for meeting in list(self._meetings.values()):
                await self._compare(meeting)
            self._tell()
            await asyncio.sleep(LOOK_SECONDS)

    def tell_anew(self) -> None:
        """Say at the next look what is wrong, though it may have been said."""
        self._amiss = None

    def _tell(self) -> None:
        """Say once what is wrong with the machine's clock, and once that it is right again."""
        meetings = (live.keeper.meeting for live in self._meetings.values())
        told = (clock_shape(one) for one in meetings if one.session.stage is not Stage.CLOSED)
        amiss = next((one for one in told if one is not None), None)
        if amiss != self._amiss:
            self._amiss = amiss
            self.on_change(amiss)

    def _apart(self) -> int:
        return self._record.time() - self._clock.now()

    async def _follow(self, apart: int) -> None:
        """Go by the machine's clock; nobody is sent away at the doors because it was set."""
        clock, looked = self._clock, self._looked
        self._looked = clock.steady()
        if abs(apart) <= FAR:
            clock.follow(clock.now() + apart, (self._looked - looked) / SECOND)
            return
        log.warning("the machine's clock was set", extra={"seconds": apart / SECOND})
        self._was_set = True
        redating = partial(redate, self._doors, clock.now(), apart)
        if apart > 0:  # what lasts until noon must last longer before it is evening
            await asyncio.to_thread(redating)
        clock.set_to(clock.now() + apart)
        if apart < 0:
            await asyncio.to_thread(redating)

    def _seen(self, live: LiveMeeting, now: int) -> Seen | None:
        """Return what the screens say; one that comes through a tunnel only seems to be here.

        It gives itself away by another hour, unless it merely told that before the clock was set.
        """
        seen = None if self._record.shared else by_screens(live.audience.screens, now)
        if seen and not self._was_set and abs(seen.hour - self._clock.now()) > AGREE:
            return seen._replace(others=True)
        return seen

    async def _compare(self, live: LiveMeeting) -> None:
        """Let a journal's time go on, and have recorded what the hour is."""
        keeper = live.keeper
        meeting, clock = keeper.meeting, keeper.clock
        if meeting.session.stage is Stage.CLOSED or not keeper.readable:
            return
        if meeting.at > clock.now() + SECOND:  # another hub's time went on from a later one
            clock.go_on(meeting.at)
        now, starting = clock.now(), keeper not in self._begun
        self._begun.add(keeper)
        look = Clocks(now, self._clock.now(), starting=starting, seen=self._seen(live, now))
        if look.confirm(meeting.hours.of(now)):
            clock.since = now
        compared = compare(meeting, look._replace(since=clock.since))
        if compared.now != now:
            clock.go_on(compared.now)
            live.say_beat()
        if compared.command is not None:
            about = derived_id("clocks", compared.command, meeting.hours)
            asked = Asked(HUB_ACTOR, clock.now())
            with suppress(Refused, TimeoutError):  # another hub was first, or it is asked again
                async with asyncio.timeout(ASK_SECONDS):
                    await keeper.hear(asked, about, compared.command)


def by_screens(screens: Iterable[Screen], now: int) -> Seen | None:
    """Return what o'clock it is by most screens' own clocks, by those of other machines first."""
    told = [
        (one.at_hub, one.told.ahead) for one in screens if one.told and one.told.ahead is not None
    ]
    others = [ahead for at_hub, ahead in told if not at_hub]
    known = others or [ahead for _, ahead in told]
    return Seen(now + round(median(known) * 1000), bool(others)) if known else None
