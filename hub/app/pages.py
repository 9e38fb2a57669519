"""The sessions of the house for its pages: asked from a page's thread, done on the house's loop."""

from __future__ import annotations

import asyncio
import time
from concurrent.futures import CancelledError
from typing import TYPE_CHECKING, Any, TypeVar

from msgspec.structs import replace

from db import journal
from hub.app.making import MadeBefore, enrol, new_session
from hub.batch import BrokenJournal, Standing, follow
from hub.meeting.base import Refused
from hub.web.sessions import StillOpening

if TYPE_CHECKING:
    from collections.abc import Coroutine

    from hub.app.house import House
    from hub.app.live import LiveMeeting
    from hub.app.making import Ask
    from hub.keeper import Keeper
    from hub.meeting.base import Asked
    from hub.meeting.sitting.outline import Outline
    from hub.meeting.sitting.session import PlanSession
    from hub.meeting.state.meeting import Item, Meeting
    from hub.web.sessions import Wishes

Result = TypeVar("Result")

ANSWER_SECONDS = 10.0
PATIENCE = 1.0  # whoever waits longer is told how far it is


class Unanswered(Refused):
    """The house did not answer in time; what was asked may still be done."""


class PagesSessions:
    """What `hub.web.sessions.Sessions` promises, kept by a house that is open."""

    def __init__(self, house: House) -> None:
        self._house = house
        self._loop: asyncio.AbstractEventLoop | None = None

    def opened(self) -> None:
        """Remember the loop of the house; called on it when it opens."""
        self._loop = asyncio.get_running_loop()

    def closed(self) -> None:
        """Take no more asks."""
        self._loop = None

    def outlines(self) -> dict[int, Outline]:
        """Return every session there is in a few lines, by its number."""
        return self._house.listing.outlines()

    def items(self, number: int) -> list[Item]:
        """Return a session's agenda items as they are worded, without opening it."""
        meeting = self.meetings().get(number)
        return list(meeting.items.values()) if meeting else self._house.listing.items(number)

    def meeting(self, number: int, patience: float = PATIENCE) -> Meeting:
        """Return a session, opened if nobody has looked at it for long."""
        keeper = self._live(number, patience).keeper
        return self._as_recorded(keeper) if self._house.record.shared else keeper.meeting

    def meetings(self) -> dict[int, Meeting]:
        """Return the sessions that are open just now, by their numbers."""
        return {number: live.keeper.meeting for number, live in list(self._house.meetings.items())}

    def current(self) -> int | None:
        """Return the number of the session that rights are read from."""
        live = self._house.current()
        return None if live is None else live.keeper.number

    def head(self, number: int) -> str:
        """Return the head digest of a session's journal, in hexadecimal."""
        return self._live(number, ANSWER_SECONDS).keeper.head.digest.hex()

    def hour(self, number: int) -> int:
        """Return what o'clock it is by a session's screens, in microseconds since 1970."""
        keeper = self._live(number, ANSWER_SECONDS).keeper
        return keeper.meeting.hours.of(keeper.clock.now())

    def ask(self, number: int, asked: Asked, wishes: Wishes) -> None:
        """Ask for changes, in order and together; raise the first refusal."""
        keeper = self._live(number, ANSWER_SECONDS).keeper
        asked = replace(asked, now=keeper.clock.now())

        async def hear() -> None:
            heard = (keeper.hear(asked, command_id, command) for command_id, command in wishes)
            for outcome in await asyncio.gather(*heard, return_exceptions=True):
                if isinstance(outcome, BaseException):
                    raise outcome

        self._wait(hear())

    def make(self, asked: Asked, command: PlanSession, wish: str = "") -> int:
        """Store a new session, serve it at once, and return its number; a `wish` makes one."""

        def tell(ask: Ask) -> None:
            ask(asked, command)

        try:
            made = new_session(self._house.engine, tell, wish)
        except MadeBefore as before:
            return before.number
        enrol(self._house.doors, made.meeting, asked.now)
        self._wait(self._house.add(made.number))
        return made.number

    def _as_recorded(self, keeper: Keeper) -> Meeting:
        """Return a session with what was asked of another hub a moment ago.

        A balancer brings whoever has just changed something there to the next page here.
        """
        known = Standing(keeper.meeting, keeper.head)
        if known.meeting.number != known.head.number:  # it followed in between: that was just now
            return keeper.meeting
        with self._house.engine.connect() as connection:
            rows = journal.read(connection, keeper.number, known.head.number)
            try:
                return follow(keeper.number, known, rows)[0].meeting
            except BrokenJournal:  # it became another just now: the keeper reads it anew
                return keeper.meeting

    def _live(self, number: int, patience: float) -> LiveMeeting:
        live = self._house.meetings.get(number)
        if live is not None:
            live.used = time.monotonic()
            return live
        try:
            return self._wait(self._house.add(number), patience)
        except Unanswered as unanswered:
            coming = self._house.opened.coming.get(number)
            percent = coming.opening.percent if coming else 0
            raise StillOpening(number, percent) from unanswered

    def _wait(self, work: Coroutine[Any, Any, Result], patience: float = ANSWER_SECONDS) -> Result:
        if self._loop is None:
            work.close()
            raise Refused("record_unreachable")
        future = asyncio.run_coroutine_threadsafe(work, self._loop)
        try:
            return future.result(patience)
        except (TimeoutError, CancelledError) as unanswered:
            future.cancel()
            raise Unanswered("record_unreachable") from unanswered
