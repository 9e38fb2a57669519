"""Who waits in the lobby since when, and on whose desk their name has stood; nothing of it is kept.

Every hub tells the others what it knows, at once and again with every beat, so that they agree.
"""

from __future__ import annotations

from typing import TYPE_CHECKING
from weakref import WeakKeyDictionary

import msgspec
from msgspec.structs import replace

from hub.bus import Topic
from hub.media_frames import InLobby, Lobby, SeenShape, WaitShape
from hub.meeting.base import HALL
from hub.meeting.media.reception import receiver

if TYPE_CHECKING:
    from collections.abc import Callable, Container, Iterable

    from hub.app.participant import Participant
    from hub.bus import Bus
    from hub.keeper import Keeper
    from hub.media_frames import Saw

Waits = dict[str, WaitShape]
NOTHING = (InLobby(), Lobby({}))
waits_said = msgspec.msgpack.Decoder(tuple[int, Waits]).decode


class LobbyWatch:
    """The lobby of one meeting; `changed` is called when screens have to be told anew."""

    def __init__(self, keeper: Keeper, bus: Bus, changed: Callable[[], None]) -> None:
        self._keeper, self._bus, self._changed = keeper, bus, changed
        self._waits: Waits = {}
        self._told: WeakKeyDictionary[Participant, Lobby | InLobby] = WeakKeyDictionary()

    def tell(
        self, waiting: Iterable[str], listeners: Container[str], screens: Iterable[Participant]
    ) -> None:
        """Take who waits now and who only listens; tell whom it concerns."""
        come = WaitShape(since=self._keeper.clock.now())
        self._waits = {
            key: replace(self._waits.get(key, come), listens=key in listeners) for key in waiting
        }
        for screen in screens if self._waits else list(self._told):
            self._tell(screen)

    def _tell(self, to: Participant) -> None:
        frame = Lobby(dict(self._waits)) if to.admits else self._own(to)
        if isinstance(frame, Lobby):
            to.follow()  # a face may have been asked for before its owner knocked
        if frame in NOTHING:
            if self._told.pop(to, None):
                to.tell(frame)
        elif self._told.get(to) != frame:
            self._told[to] = frame
            to.tell(frame)

    def _own(self, to: Participant) -> InLobby:
        screen = to.screen
        party = receiver(self._keeper.meeting, screen.person, screen.eyes, screen.room)
        wait = self._waits.get(party.key)
        return InLobby(wait, len(self._waits) - 1) if wait else InLobby()

    def saw(self, person: str, said: Saw) -> None:
        """Note that names stood before somebody who may let them in."""
        meeting, now = self._keeper.meeting, self._keeper.clock.now()
        name = meeting.people[person].name if person in meeting.people else ""
        seen = SeenShape(name=name, at=now, presides=meeting.rooms[HALL].presiding == person)
        news = WaitShape(since=now, referred=now) if said.refer else WaitShape(since=now, seen=seen)
        if self.hear(dict.fromkeys(said.parties, news)):
            self.share()

    def hear(self, waits: Waits) -> bool:
        """Take in what is known elsewhere of those who wait; say whether any of it was new."""
        before = self._waits
        self._waits = {key: _merged(one, waits.get(key, one)) for key, one in before.items()}
        if self._waits != before:
            self._changed()
        return self._waits != before

    def share(self) -> None:
        """Tell the other hubs."""
        if self._waits:
            self._bus.say(Topic.LOBBY, msgspec.msgpack.encode((self._keeper.number, self._waits)))


def _merged(ours: WaitShape, theirs: WaitShape) -> WaitShape:
    sightings = (one for one in (ours.seen, theirs.seen) if one)
    return replace(
        ours,
        since=min(ours.since, theirs.since),
        seen=min(sightings, key=lambda one: (one.at, one.name), default=None),
        referred=max(ours.referred, theirs.referred),
    )
