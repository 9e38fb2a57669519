"""Everybody who joins a session gets an account at the doors, whoever added them."""

from __future__ import annotations

import asyncio
import logging
from collections import deque
from typing import TYPE_CHECKING

from msgspec.structs import replace
from sqlalchemy.exc import SQLAlchemyError

from hub.app.making import enrol, without_account
from hub.meeting.kinds import Stage
from hub.meeting.sitting.membership import PersonAdded, PersonChanged
from hub.meeting.sitting.session import SessionPlanned

if TYPE_CHECKING:
    from collections.abc import Sequence

    from hub.auth.doors import Doors
    from hub.clock import Clock
    from hub.meeting.base import Event
    from hub.meeting.state.meeting import Meeting

log = logging.getLogger(__name__)

ABOUT_PEOPLE = (PersonAdded, PersonChanged, SessionPlanned)


class Enrolling:
    """Looks at every commit; `run` is owned by the house."""

    def __init__(self, doors: Doors, clock: Clock) -> None:
        self._doors = doors
        self._clock = clock
        self._waiting: dict[int, Meeting] = {}
        self._opened: deque[Meeting] = deque()
        self._more = asyncio.Event()

    def look(self, number: int, meeting: Meeting, events: Sequence[Event]) -> None:
        """Notice whether people have joined or are called otherwise now."""
        if any(isinstance(event, ABOUT_PEOPLE) for event in events):
            self._waiting[number] = meeting
            self._more.set()

    def opened(self, meeting: Meeting) -> None:
        """Look at a session that was just read: a hub may have stopped before all were let in."""
        if meeting.session.stage is not Stage.CLOSED:
            self._opened.append(meeting)
            self._more.set()

    async def run(self) -> None:
        """Let in whoever was forgotten and everybody who joins, until cancelled."""
        while True:
            while self._opened:
                await asyncio.to_thread(self._catch_up, self._opened[0])
                self._opened.popleft()
            await self._more.wait()
            self._more.clear()
            waiting, self._waiting = self._waiting, {}
            for meeting in waiting.values():
                await asyncio.to_thread(self._enrol, meeting)

    def _catch_up(self, meeting: Meeting) -> None:
        """Let in those without an account; the others may be called otherwise since."""
        forgotten = {who: meeting.people[who] for who in without_account(self._doors, meeting)}
        if forgotten:
            self._enrol(replace(meeting, people=forgotten))

    def _enrol(self, meeting: Meeting) -> None:
        try:
            enrol(self._doors, meeting, self._clock.now())
        except SQLAlchemyError as failure:
            # The next change of people, or the next start, finds who is missing.
            log.error("accounts could not be made: %s", type(failure).__name__)
