"""Relay a presenter's pointer to the screens that follow it, and count them.

Nothing is stored. Other hubs receive the pointer and a count, never who follows.
"""

import asyncio
import time
from collections import Counter
from collections.abc import Iterator
from typing import NamedTuple

import msgspec

from hub import wire
from hub.bus import Bus, Topic
from hub.conversation import Conversation
from hub.meeting.conditions import business_room, has_open_vote
from hub.meeting.sitting.attendance import present_delegates
from hub.meeting.sitting.presentations import leads
from hub.meeting.viewer_roles import DESK, TABLET
from hub.meeting.views import VIEWS
from hub.pointer_frames import Follow, Followers, Point, Pointer
from hub.processor import MeetingProcessor
from hub.screens import Screen

POINTER_SECONDS = 1 / 12
COUNT_SECONDS = 0.5
PUBLISH_SECONDS = 2.0
EXPIRY_SECONDS = 5.0


class PointerMessage(msgspec.Struct, frozen=True):
    """A bus message with one session's pointers and follower counts, by room."""

    meeting: int
    pointers: dict[str, Pointer] = {}
    counts: dict[str, int] | None = None


class FollowerCounts(NamedTuple):
    """One hub's follower counts, and when it reported them."""

    at: float
    counts: dict[str, int]


_encode = msgspec.msgpack.Encoder().encode
decode_pointer_message = msgspec.msgpack.Decoder(PointerMessage).decode


class PointerRelay:
    """The screens of one meeting on this hub that have asked for the pointer."""

    def __init__(self, processor: MeetingProcessor, bus: Bus) -> None:
        self._processor = processor
        self._bus = bus
        self._screens: dict[Screen, int | None] = {}  # with the count last sent to each
        self._pending: dict[str, Pointer] = {}
        self._throttle: asyncio.TimerHandle | None = None
        self._published = FollowerCounts(0.0, {})
        self._others: dict[str, FollowerCounts] = {}

    def handle_frame(self, conversation: Conversation, frame: Follow | Point) -> None:
        """Handle a screen's frame, and ignore it if the screen may not send it."""
        if isinstance(frame, Point):
            self._point(conversation, frame)
        elif frame.on and conversation.screen.viewer in VIEWS["presentation"].viewers:
            self._screens.setdefault(conversation.screen)
        else:
            self.leave(conversation.screen)

    def leave(self, screen: Screen) -> None:
        self._screens.pop(screen, None)

    def on_bus_message(self, hub: str, message: PointerMessage) -> None:
        """Handle another hub's message."""
        self._send(message.pointers)
        if message.counts is not None:
            self._others[hub] = FollowerCounts(time.monotonic(), message.counts)

    async def run(self) -> None:
        """Publish follower counts until cancelled."""
        while True:
            await asyncio.sleep(COUNT_SECONDS)
            self.count(time.monotonic())

    def count(self, now: float) -> None:
        """Publish the local counts to other hubs, and send totals to desks and presenters."""
        local_counts = self._local_counts()
        if local_counts != self._published.counts or (
            local_counts and now >= self._published.at + PUBLISH_SECONDS
        ):
            self._published = FollowerCounts(now, local_counts)
            self._bus.send(
                Topic.FOLLOWING,
                _encode(PointerMessage(self._processor.number, counts=local_counts)),
            )
        others = self._others.items()
        self._others = {hub: report for hub, report in others if now < report.at + EXPIRY_SECONDS}
        total = sum(
            (Counter(report.counts) for report in self._others.values()), Counter(local_counts)
        )
        for room, presentation in self._processor.meeting.presentations.items():
            for screen in self._followers_in(room):
                may_see = screen.kind == DESK or screen.person == presentation.person
                if may_see and self._screens[screen] != total[room]:
                    self._screens[screen] = total[room]
                    screen.connection.pipe.write(wire.frame(wire.encode(Followers(total[room]))))

    def _local_counts(self) -> dict[str, int]:
        meeting = self._processor.meeting
        counts = {}
        for room, presentation in meeting.presentations.items():
            people = {screen.person for screen in self._followers_in(room) if screen.kind == TABLET}
            people.discard(presentation.person)
            counts[room] = len(people.intersection(present_delegates(meeting)))
        return counts

    def _followers_in(self, room: str) -> Iterator[Screen]:
        """Yield a room's followers, except those that have fallen behind."""
        meeting = self._processor.meeting
        for screen in self._screens:
            if screen.live and business_room(meeting, screen.room) == room:
                yield screen

    def _point(self, conversation: Conversation, frame: Point) -> None:
        meeting = self._processor.meeting
        room = business_room(meeting, conversation.screen.room)
        pointer = Pointer(frame.presentation, frame.page, frame.x, frame.y)
        if self._is_current(room, pointer) and leads(
            meeting, conversation.visitor.command_context(0), room
        ):
            self._pending[room] = pointer
            if self._throttle is None:
                self._flush()

    def _is_current(self, room: str, pointer: Pointer) -> bool:
        """Return whether the pointer is on the current page and no vote needs the sockets."""
        meeting = self._processor.meeting
        now = meeting.presentations.get(room)
        shown = now is not None and (now.id, now.page) == (pointer.presentation, pointer.page)
        return shown and not has_open_vote(meeting, room)

    def _flush(self) -> None:
        """Send the latest pointers now, and throttle the following ones."""
        pending = self._pending
        self._pending = {}
        self._throttle = None
        if pending:
            self._throttle = asyncio.get_running_loop().call_later(POINTER_SECONDS, self._flush)
            self._bus.send(
                Topic.FOLLOWING, _encode(PointerMessage(self._processor.number, pending))
            )
            self._send(pending)

    def _send(self, pointers: dict[str, Pointer]) -> None:
        for room, pointer in pointers.items():
            frame = wire.frame(wire.encode(pointer))
            for screen in self._followers_in(room) if self._is_current(room, pointer) else ():
                screen.connection.pipe.write(frame)
