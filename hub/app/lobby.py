"""Track who waits in the lobby, since when, and which desk has seen them.

Nothing is stored. Hubs share this state on each change and with every heartbeat.
"""

from collections.abc import Callable, Container, Iterable
from weakref import WeakKeyDictionary

import msgspec
from msgspec.structs import replace

from hub.app.participant import Participant
from hub.bus import Bus, Topic
from hub.media_frames import InLobby, Lobby, Saw, SeenShape, WaitShape
from hub.meeting.base import HALL
from hub.meeting.media.reception import receiver
from hub.processor import MeetingProcessor

Waits = dict[str, WaitShape]
NOTHING = (InLobby(), Lobby({}))
decode_waits = msgspec.msgpack.Decoder(tuple[int, Waits]).decode


class LobbyTracker:
    """One meeting's lobby. Calls back when screens need an update."""

    def __init__(
        self, processor: MeetingProcessor, bus: Bus, on_change: Callable[[], None]
    ) -> None:
        self._processor = processor
        self._bus = bus
        self._on_change = on_change
        self._waits: Waits = {}
        self._last_sent: WeakKeyDictionary[Participant, Lobby | InLobby] = WeakKeyDictionary()

    def update(
        self, waiting: Iterable[str], listeners: Container[str], screens: Iterable[Participant]
    ) -> None:
        """Update who waits and who only listens, and notify the affected screens."""
        new_wait = WaitShape(since=self._processor.clock.now())
        self._waits = {
            key: replace(self._waits.get(key, new_wait), listens=key in listeners)
            for key in waiting
        }
        for screen in screens if self._waits else list(self._last_sent):
            self._notify(screen)

    def _notify(self, participant: Participant) -> None:
        frame = Lobby(dict(self._waits)) if participant.admits else self._own_status(participant)
        if isinstance(frame, Lobby):
            participant.follow()  # a preview may have been requested before that person arrived
        if frame in NOTHING:
            if self._last_sent.pop(participant, None):
                participant.send(frame)
        elif self._last_sent.get(participant) != frame:
            self._last_sent[participant] = frame
            participant.send(frame)

    def _own_status(self, participant: Participant) -> InLobby:
        screen = participant.screen
        party = receiver(self._processor.meeting, screen.person, screen.viewer, screen.room)
        wait = self._waits.get(party.key)
        return InLobby(wait, len(self._waits) - 1) if wait else InLobby()

    def mark_seen(self, person: str, frame: Saw) -> None:
        """Record that someone who can admit these parties has seen them."""
        meeting = self._processor.meeting
        now = self._processor.clock.now()
        name = meeting.people[person].name if person in meeting.people else ""
        seen = SeenShape(name=name, at=now, presides=meeting.rooms[HALL].presiding == person)
        update = (
            WaitShape(since=now, referred=now) if frame.refer else WaitShape(since=now, seen=seen)
        )
        if self.merge(dict.fromkeys(frame.parties, update)):
            self.publish()

    def merge(self, waits: Waits) -> bool:
        """Merge in state from elsewhere, and return whether anything changed."""
        before = self._waits
        self._waits = {key: _merged(wait, waits.get(key, wait)) for key, wait in before.items()}
        if self._waits != before:
            self._on_change()
        return self._waits != before

    def publish(self) -> None:
        """Publish the state to other hubs."""
        if self._waits:
            self._bus.send(
                Topic.LOBBY, msgspec.msgpack.encode((self._processor.number, self._waits))
            )


def _merged(ours: WaitShape, theirs: WaitShape) -> WaitShape:
    sightings = (sighting for sighting in (ours.seen, theirs.seen) if sighting)
    return replace(
        ours,
        since=min(ours.since, theirs.since),
        seen=min(sightings, key=lambda sighting: (sighting.at, sighting.name), default=None),
        referred=max(ours.referred, theirs.referred),
    )
