"""Following a presentation: the pointer for those who ask for it, and how many they are.

Nothing of it is kept. Other hubs are told the pointer and a number, never who follows.
"""

from __future__ import annotations

import asyncio
import time
from collections import Counter
from typing import TYPE_CHECKING, NamedTuple

import msgspec

from hub import wire
from hub.bus import Topic
from hub.following_frames import Follow, Followers, Point, Pointer
from hub.meeting.conditions import business_room, open_vote
from hub.meeting.sight import DESK, TABLET
from hub.meeting.sitting.attendance import present_delegates
from hub.meeting.sitting.presenting import leads
from hub.meeting.views import VIEWS

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.bus import Bus
    from hub.conversation import Conversation
    from hub.gallery import Screen
    from hub.keeper import Keeper

POINTER_SECONDS = 1 / 12
COUNT_SECONDS = 0.5
SAY_SECONDS = 2.0
KEPT_SECONDS = 5.0


class News(msgspec.Struct, frozen=True):
    """What one hub tells the others of a session, by room."""

    meeting: int
    pointers: dict[str, Pointer] = {}
    counts: dict[str, int] | None = None


class Counted(NamedTuple):
    """How many follow before one hub, and when it said so."""

    at: float
    counts: dict[str, int]


_encode = msgspec.msgpack.Encoder().encode
news_of = msgspec.msgpack.Decoder(News).decode


class Following:
    """The screens of one meeting on this hub that have asked for the pointer."""

    def __init__(self, keeper: Keeper, bus: Bus) -> None:
        self._keeper = keeper
        self._bus = bus
        self._screens: dict[Screen, int | None] = {}  # with the count each was last told
        self._waiting: dict[str, Pointer] = {}
        self._pause: asyncio.TimerHandle | None = None
        self._said = Counted(0.0, {})
        self._others: dict[str, Counted] = {}

    def hear(self, talk: Conversation, said: Follow | Point) -> None:
        """Take a frame of a screen; what it may not say is let fall."""
        if isinstance(said, Point):
            self._point(talk, said)
        elif said.on and talk.screen.eyes in VIEWS["presentation"].eyes:
            self._screens.setdefault(talk.screen)
        else:
            self.leave(talk.screen)

    def leave(self, screen: Screen) -> None:
        """Tell a screen nothing more, and count it no longer."""
        self._screens.pop(screen, None)

    def heard(self, hub: str, news: News) -> None:
        """Take in what another hub tells."""
        self._show(news.pointers)
        if news.counts is not None:
            self._others[hub] = Counted(time.monotonic(), news.counts)

    async def run(self) -> None:
        """Count those who follow, and tell it, until cancelled."""
        while True:
            await asyncio.sleep(COUNT_SECONDS)
            self.count(time.monotonic())

    def count(self, now: float) -> None:
        """Tell other hubs how many follow here, and whoever may know how many follow in all."""
        here = self._here()
        if here != self._said.counts or (here and now >= self._said.at + SAY_SECONDS):
            self._said = Counted(now, here)
            self._bus.say(Topic.FOLLOWING, _encode(News(self._keeper.number, counts=here)))
        others = self._others.items()
        self._others = {hub: said for hub, said in others if now < said.at + KEPT_SECONDS}
        total = sum((Counter(said.counts) for said in self._others.values()), Counter(here))
        for room, presentation in self._keeper.meeting.presentations.items():
            for screen in self._in(room):
                knows = screen.kind == DESK or screen.person == presentation.person
                if knows and self._screens[screen] != total[room]:
                    self._screens[screen] = total[room]
                    screen.line.pipe.write(wire.frame(wire.encode(Followers(total[room]))))

    def _here(self) -> dict[str, int]:
        meeting, counts = self._keeper.meeting, {}
        for room, presentation in meeting.presentations.items():
            people = {screen.person for screen in self._in(room) if screen.kind == TABLET}
            people.discard(presentation.person)
            counts[room] = len(people.intersection(present_delegates(meeting)))
        return counts

    def _in(self, room: str) -> Iterator[Screen]:
        """Yield the screens that follow a room's business and keep up with it."""
        meeting = self._keeper.meeting
        for screen in self._screens:
            if screen.live and business_room(meeting, screen.room) == room:
                yield screen

    def _point(self, talk: Conversation, said: Point) -> None:
        meeting = self._keeper.meeting
        room = business_room(meeting, talk.screen.room)
        pointer = Pointer(said.presentation, said.page, said.x, said.y)
        if self._fits(room, pointer) and leads(meeting, talk.visitor.asks(0), room):
            self._waiting[room] = pointer
            if self._pause is None:
                self._pass_on()

    def _fits(self, room: str, pointer: Pointer) -> bool:
        """Say whether a pointer is on the page that is shown; a vote has the sockets to itself."""
        meeting = self._keeper.meeting
        now = meeting.presentations.get(room)
        shown = now is not None and (now.id, now.page) == (pointer.presentation, pointer.page)
        return shown and not open_vote(meeting, room)

    def _pass_on(self) -> None:
        """Pass on the latest place at once, and whatever comes next only after a pause."""
        waiting, self._waiting, self._pause = self._waiting, {}, None
        if waiting:
            self._pause = asyncio.get_running_loop().call_later(POINTER_SECONDS, self._pass_on)
            self._bus.say(Topic.FOLLOWING, _encode(News(self._keeper.number, waiting)))
            self._show(waiting)

    def _show(self, pointers: dict[str, Pointer]) -> None:
        for room, pointer in pointers.items():
            frame = wire.frame(wire.encode(pointer))
            for screen in self._in(room) if self._fits(room, pointer) else ():
                screen.line.pipe.write(frame)
