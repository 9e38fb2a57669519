"""Connect one live meeting's command queue, screens, timers and ballot boxes."""

import asyncio
import time
from collections.abc import Sequence

from db.box import SecretBox
from db.faults import STORAGE_FAULTS
from hub import wire
from hub.app.box_counter import BoxCounter
from hub.app.hybrid import HybridMeeting
from hub.app.pointer_relay import PointerRelay
from hub.app.presence import Presence
from hub.bus import Bus, Topic
from hub.errors import UserError
from hub.fanout import Fanout
from hub.meeting.base import HUB_ACTOR, SECOND, Command, CommandContext, Event
from hub.meeting.deadlines import Due, derived_id, next_deadline
from hub.meeting.kinds import VoteStage
from hub.meeting.media.call import EndCall
from hub.meeting.media.call_access import is_running
from hub.meeting.sitting.outline import Outline, outline_of
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.vote_end import MarkInterrupted
from hub.processor import MeetingProcessor
from hub.timers import run_timers
from nghitruong.app.captions import Captions
from nghitruong.app.replication import ReplicationRecorder
from nghitruong.app.vote_priority import VotePriority

BEAT_SECONDS = 2.0
RETRY_SECONDS = 0.2
LEFT_OPEN = 60 * SECOND  # a running hub would have closed the vote by then
AT_HAND = (VoteStage.PREPARED, VoteStage.OPEN)
DESERTED_SECONDS = 15 * 60


class LiveMeeting:
    """A meeting that is being served; `run` is owned by the application."""

    def __init__(
        self, processor: MeetingProcessor, bus: Bus, box: SecretBox, priority: VotePriority
    ) -> None:
        self.processor = processor
        self._bus = bus
        self._priority = priority
        self.fanout = Fanout(processor.meeting, processor.metrics, processor.is_committing)
        self.presence = Presence(processor.number, self.fanout, bus, processor.set_lost)
        self.following = PointerRelay(processor, bus)
        self.captions = Captions(processor, self.fanout, bus)
        self.hybrid: HybridMeeting | None = None
        self.task: asyncio.Task[None] | None = None
        self.used = time.monotonic()  # last access
        self.started = asyncio.Event()  # votes that were left open are marked as interrupted
        self._changed = asyncio.Event()
        self._counting = BoxCounter(processor, box, self._submit)
        self.copying = ReplicationRecorder(processor, self._submit, self.send_heartbeat)
        self._outline: tuple[object, Outline] | None = None
        self._rights: tuple[object, ...] = ()
        processor.on_commit(self._on_committed)
        processor.on_reload(self._on_reset)
        processor.on_reachability(self._on_reachability)

    @property
    def outline(self) -> Outline:
        """The session for the schedule; ballots and speeches leave it the same object."""
        meeting = self.processor.meeting
        cached = self._outline
        leaders = [(room.presiding, room.secretary) for room in meeting.rooms.values()]
        details = (meeting.session, meeting.convener, meeting.host)
        facts = (details, meeting.sittings, meeting.people, meeting.agenda, leaders)
        if cached is None or cached[0] != facts:
            cached = self._outline = facts, outline_of(meeting)
        return cached[1]

    @property
    def is_idle(self) -> bool:
        """Whether it has no screens, deadlines or uncounted votes."""
        meeting = self.processor.meeting
        counting = any(vote.stage is VoteStage.COUNTING for vote in meeting.votes.values())
        deadline = next_deadline(meeting)  # check-ins can expire when it is next loaded
        due = counting or bool(deadline and deadline.vote)
        return not (len(self.fanout) or due) and self.processor.readable

    async def run(self, *, alone: bool = True) -> None:
        """Serve the meeting until cancelled; `alone` says that no other hub serves it already."""
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self.processor.run(), name="processor")
            unrecorded = await self._interrupt(self._left_open(alone=alone))
            self.started.set()
            tasks.create_task(self._interrupt_later(unrecorded), name="interrupting")
            timers = run_timers(self.processor.clock, self._next_due, self._changed, self._submit)
            tasks.create_task(timers, name="timers")
            tasks.create_task(self._counting.run(), name="counting")
            tasks.create_task(self.copying.run(), name="copies")
            tasks.create_task(self._run_heartbeat(), name="beat")
            tasks.create_task(self.presence.run(), name="presence")
            tasks.create_task(self.following.run(), name="following")
            host = self.processor.meeting.host
            if host and host.instant:
                tasks.create_task(self._end_when_deserted(), name="deserted")
            if self.hybrid is not None:
                tasks.create_task(self.hybrid.hearing.run(), name="hearing")

    def _on_committed(self, meeting: Meeting, events: Sequence[Event]) -> None:
        self._priority.set_voting(self.processor.number, self._is_voting())
        self.captions.on_commit(meeting)
        self._disconnect_outdated(meeting)
        self.fanout.publish(meeting, events, self.processor.ready_at)
        self._changed.set()
        self._counting.on_commit(meeting)

    def _on_reset(self, meeting: Meeting) -> None:
        self.captions.on_commit(meeting)
        self._disconnect_outdated(meeting)
        self.fanout.reset(meeting)
        self._changed.set()
        self._counting.on_commit(meeting)

    def _on_reachability(self, _readable: bool) -> None:
        """Notify screens at once when the database becomes unreachable or recovers."""
        self.send_heartbeat()

    def _disconnect_outdated(self, meeting: Meeting) -> None:
        """Disconnect screens whose permissions changed, before the next update reaches them.

        They reconnect at once and get the right view.
        """
        rooms = meeting.rooms.values()
        closed = meeting.privacy.veils and (len(meeting.privacy.veils), meeting.attendance)
        leaders = ((room.presiding, room.secretary) for room in rooms)
        guests = meeting.online and (meeting.call.guests, meeting.sittings)
        rights = (guests, meeting.people, meeting.host, meeting.deleted, closed, *leaders)
        if rights == self._rights:
            return
        self._rights = rights
        for screen in list(self.fanout.screens):
            if meeting.deleted or screen.current_viewer(meeting) is not screen.viewer:
                screen.dismiss("rights_changed")

    def _left_open(self, *, alone: bool) -> list[Vote]:
        """Return the running votes that no hub was serving when this one started.

        If other hubs may be serving, those are the overdue votes that none of them closed.
        """
        meeting = self.processor.meeting
        before = self.processor.clock.by_machine(meeting.hours.last.machine) - LEFT_OPEN
        return [
            vote
            for vote in meeting.votes.values()
            if vote.stage is VoteStage.OPEN and vote.closes_at is not None
            if alone or vote.closes_at < before
        ]

    async def _interrupt(self, votes: Sequence[Vote]) -> list[Vote]:
        """Mark votes as interrupted, for the chair to decide. Return those still to be marked."""
        unrecorded = []
        for vote in votes:
            command_id = derived_id("interrupted", vote.id, vote.closes_at)
            command = MarkInterrupted(vote=vote.id, room=vote.room)
            if await self._submit(command_id, command) in STORAGE_FAULTS:
                self.processor.outages.begin()
                unrecorded.append(vote)
        return unrecorded

    async def _interrupt_later(self, votes: Sequence[Vote]) -> None:
        """Try again until the votes' interruptions are recorded, or their clocks have changed."""
        while votes:
            await asyncio.sleep(RETRY_SECONDS)
            now = self.processor.meeting.votes
            same = [it for it in votes if it.id in now and now[it.id].closes_at == it.closes_at]
            votes = await self._interrupt(same)

    def _next_due(self) -> Due | None:
        processor = self.processor
        return next_deadline(processor.meeting, processor.outages.last(processor.clock.now()))

    async def _submit(self, command_id: str, command: Command) -> str:
        """Submit a command as the hub. Return the reason for a rejection, or an empty string.

        A rejection normally means that another hub was first or the command is no longer due.
        """
        try:
            await self.processor.execute(
                CommandContext(HUB_ACTOR, self.processor.clock.now()), command_id, command
            )
        except UserError as error:
            return error.reason
        return ""

    async def _end_when_deserted(self) -> None:
        """Close an instant meeting that everybody has left, so that its guest link ends too."""
        used = time.monotonic()
        number = 0
        while is_running(meeting := self.processor.meeting):
            if meeting.number != number or (self.hybrid and self.hybrid.in_use):
                number = meeting.number
                used = time.monotonic()
            elif time.monotonic() - used > DESERTED_SECONDS:
                used = time.monotonic()
                await self._submit(derived_id("deserted", number), EndCall())
            await asyncio.sleep(BEAT_SECONDS)

    async def _run_heartbeat(self) -> None:
        try:
            while True:
                self.send_heartbeat()
                self._priority.set_voting(self.processor.number, self._is_voting())
                if any(vote.stage in AT_HAND for vote in self._current_votes()):
                    self.presence.ping_tablets(self.processor.clock.now())
                if self.hybrid is not None:
                    self.hybrid.lobby.publish()
                await asyncio.sleep(BEAT_SECONDS)
        finally:
            self._priority.set_voting(self.processor.number, False)

    def _current_votes(self) -> list[Vote]:
        meeting = self.processor.meeting
        return [meeting.votes[room.vote] for room in meeting.rooms.values() if room.vote]

    def _is_voting(self) -> bool:
        """Whether a vote's clock runs. One on paper, or interrupted, may stay open for days."""
        return any(
            vote.stage is VoteStage.OPEN and vote.closes_at and vote.interrupted_at is None
            for vote in self._current_votes()
        )

    def note_outage_elsewhere(self) -> None:
        """Note another hub's outage, after which the chair decides a vote that runs now."""
        self.processor.outages.note_elsewhere(self.processor.clock.now())

    def send_heartbeat(self) -> None:
        """Send every screen the time, and whether commands can be recorded.

        It is also called as an outage begins and ends, and tells the other hubs of that.
        """
        processor = self.processor
        number = processor.meeting.number
        now = processor.clock.now()
        missing = self.copying.missing
        trouble = processor.refusal_reason
        is_out = missing or trouble != ""
        if processor.outages.beat(now, is_out=is_out):
            self._bus.send(Topic.OUTAGE, b"%d" % processor.number)
        flags = {"unreachable": is_out, "copy_missing": missing}
        beat = wire.Beat(number=number, now=now, **flags, trouble=trouble)
        self.fanout.broadcast(wire.frame(wire.encode(beat)))
