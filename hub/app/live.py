"""One live meeting put together: its keeper, its audience, its clock and its secret boxes."""

from __future__ import annotations

import asyncio
import time
from typing import TYPE_CHECKING

from db.trouble import TROUBLES
from hub import wire
from hub.app.captions import Captions
from hub.app.copying import Copying
from hub.app.counting import Counting
from hub.app.following import Following
from hub.app.presence import Presence
from hub.audience import Audience
from hub.meeting.base import HUB_ACTOR, SECOND, Asked, Refused
from hub.meeting.deadlines import deadline, derived_id
from hub.meeting.kinds import VoteStage
from hub.meeting.votes.vote_closing import MarkInterrupted
from hub.timers import keep_time

if TYPE_CHECKING:
    from collections.abc import Sequence

    from db.box import SecretBox
    from hub.app.hybrid import Hybrid
    from hub.bus import Bus
    from hub.keeper import Keeper
    from hub.meeting.base import Command, Event
    from hub.meeting.deadlines import Due
    from hub.meeting.kinds import Stage
    from hub.meeting.state.meeting import Meeting

BEAT_SECONDS = 2.0
LEFT_OPEN = 60 * SECOND  # a hub that serves a vote has closed it long before


class LiveMeeting:
    """A meeting that is being served; `run` is owned by the application."""

    def __init__(self, keeper: Keeper, bus: Bus, box: SecretBox) -> None:
        self.keeper = keeper
        self.audience = Audience(keeper.meeting, keeper.figures)
        self.presence = Presence(keeper.number, self.audience, bus)
        self.following = Following(keeper, bus)
        self.captions = Captions(keeper, self.audience, bus)
        self.hybrid: Hybrid | None = None
        self.task: asyncio.Task[None] | None = None
        self.used = time.monotonic()  # when somebody last wanted something of it
        self._changed = asyncio.Event()
        self._counting = Counting(keeper, box, self._ask)
        self.copying = Copying(keeper, self._ask, self.say_beat)
        self._rights: tuple[object, ...] = ()
        self._missed: set[str] = set()  # what was due while the record could not be reached
        keeper.on_commit(self._on_committed)
        keeper.on_anew(self._on_shown_anew)
        keeper.on_reach(self._on_reached)

    @property
    def stage(self) -> Stage:
        """How far the session is."""
        return self.keeper.meeting.session.stage

    @property
    def is_idle(self) -> bool:
        """Whether nobody is before it and nothing is to be done when its time comes."""
        meeting = self.keeper.meeting
        counting = any(vote.stage is VoteStage.COUNTING for vote in meeting.votes.values())
        due = counting or deadline(meeting) is not None
        return not (len(self.audience) or due) and self.keeper.readable

    async def run(self, *, alone: bool = True) -> None:
        """Serve the meeting until cancelled; `alone` says that no other hub serves it already."""
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self.keeper.run(), name="keeper")
            await self._interrupt_votes(alone=alone)
            tasks.create_task(self._keep_time(), name="timers")
            tasks.create_task(self._counting.run(), name="counting")
            tasks.create_task(self.copying.run(), name="copies")
            tasks.create_task(self._beat(), name="beat")
            tasks.create_task(self.presence.tell(), name="presence")
            tasks.create_task(self.following.run(), name="following")
            if self.hybrid is not None:
                tasks.create_task(self.hybrid.hearing.run(), name="hearing")

    def _on_committed(self, meeting: Meeting, events: Sequence[Event]) -> None:
        self.captions.look(meeting)
        self._let_go(meeting)
        self.audience.show(meeting, events, self.keeper.shown_from)
        self._changed.set()
        self._counting.look(meeting)

    def _on_shown_anew(self, meeting: Meeting) -> None:
        self.captions.look(meeting)
        self._let_go(meeting)
        self.audience.show_anew(meeting)
        self._changed.set()
        self._counting.look(meeting)

    def _on_reached(self, _readable: bool) -> None:
        """Say at once that the record can't be reached, and when it can be again."""
        self.say_beat()

    def _let_go(self, meeting: Meeting) -> None:
        """Close the screens of those whose rights changed, before they see what they may not.

        They come back at once, with the eyes they have now.
        """
        rooms = meeting.rooms.values()
        closed = meeting.privacy.veils and (len(meeting.privacy.veils), meeting.attendance)
        rights = (meeting.people, closed, *((room.presiding, room.secretary) for room in rooms))
        if rights == self._rights:
            return
        self._rights = rights
        for screen in list(self.audience.screens):
            if screen.eyes_now(meeting) is not screen.eyes:
                screen.dismiss("rights_changed")

    async def _interrupt_votes(self, *, alone: bool) -> None:
        """A hub that starts and finds a vote open closes nothing by clock: the chair decides.

        Where others may serve it, only what none of them has closed: nobody could vote to the end.
        """
        before = self.keeper.clock.by_machine(self.keeper.meeting.hours.last.machine) - LEFT_OPEN
        for vote in self.keeper.meeting.votes.values():
            left = alone or (vote.closes_at is not None and vote.closes_at < before)
            if left and vote.stage is VoteStage.OPEN and vote.interrupted_at is None:
                about = derived_id("interrupted", vote.id, self.keeper.meeting.number)
                await self._ask(about, MarkInterrupted(vote=vote.id, room=vote.room))

    async def _keep_time(self) -> None:
        await keep_time(
            self.keeper.clock, lambda: self.keeper.meeting, self._changed, self._ask_due
        )

    async def _ask_due(self, due: Due, slept: bool) -> None:
        """Ask for what is due; a vote that nobody could record for at its end is not closed.

        Nobody could vote while the record was away or the machine asleep, so its clock says
        nothing: the chair decides.
        """
        if slept or due.command_id in self._missed:
            about = derived_id("interrupted", due.vote, due.at)
            await self._ask(about, MarkInterrupted(vote=due.vote, room=due.command.room))
        elif await self._ask(due.command_id, due.command) in TROUBLES:
            self._missed.add(due.command_id)

    async def _ask(self, command_id: str, command: Command) -> str:
        """Ask as the hub; return why it was refused, or nothing.

        Refused, somebody else was first, or it is not due any more: the journal has decided.
        """
        try:
            await self.keeper.hear(Asked(HUB_ACTOR, self.keeper.clock.now()), command_id, command)
        except Refused as refusal:
            return refusal.reason
        return ""

    async def _beat(self) -> None:
        while True:
            self.say_beat()
            if self.hybrid is not None:
                self.hybrid.lobby.share()
            await asyncio.sleep(BEAT_SECONDS)

    def say_beat(self) -> None:
        """Tell every screen the time, and whether anything can be asked."""
        keeper = self.keeper
        number, now = keeper.meeting.number, keeper.clock.now()
        missing = self.copying.missing
        trouble = keeper.trouble
        away = {"unreachable": missing or trouble != "", "copy_missing": missing}
        beat = wire.Beat(number=number, now=now, **away, trouble=trouble)
        self.audience.broadcast(wire.frame(wire.encode(beat)))
