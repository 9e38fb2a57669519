"""What the hall's speaker says just now, for walls and the public. Nothing of it is kept."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

import msgspec

from hub import wire
from hub.bus import Topic
from hub.feed import FED
from hub.media_frames import Caption
from hub.meeting.base import HALL
from hub.meeting.media.recording import recorded
from hub.meeting.sitting.closed import sits_in_private
from office.session.recordings.rules import voices_of

if TYPE_CHECKING:
    from hub.audience import Audience
    from hub.bus import Bus
    from hub.keeper import Keeper
    from hub.meeting.state.meeting import Meeting

_encode = msgspec.msgpack.Encoder().encode
caption_of = msgspec.msgpack.Decoder(tuple[int, Caption]).decode


class Turn(NamedTuple):
    """A speech that may have captions unless one of `items` is a state secret."""

    speech: str
    sitting: str
    voices: tuple[str, ...]
    items: frozenset[str]
    person: str


def turn_in(meeting: Meeting) -> Turn | None:
    """Return the hall's speech. No setting lets a closed sitting have captions."""
    hall = meeting.rooms.get(HALL)
    if not (hall and hall.speech and (recording := recorded(meeting))) or sits_in_private(meeting):
        return None
    own = meeting.requests[hall.speech.request].item
    items = with_parents(meeting, own) | with_parents(meeting, hall.item)
    voices = voices_of(meeting, hall.speech, HALL)
    return Turn(hall.speech.id, recording.sitting, voices, items, hall.speech.person)


def with_parents(meeting: Meeting, item: str | None) -> frozenset[str]:
    known = meeting.items.get(item or "")
    return with_parents(meeting, known.parent) | {known.id} if known else frozenset()


class Captions:
    """The captions of one meeting on this hub. Sound before `since` is never captioned."""

    def __init__(self, keeper: Keeper, audience: Audience, bus: Bus) -> None:
        self._keeper, self._audience, self._bus = keeper, audience, bus
        self.turn = turn_in(keeper.meeting)
        self.since = keeper.clock.now()
        self.shown: Caption | None = None

    def look(self, meeting: Meeting) -> None:
        """Take the caption away in the step that ends the speech or closes the doors."""
        if (turn := turn_in(meeting)) != self.turn:
            self.turn, self.since = turn, self._keeper.clock.now()
            self.show(Caption())

    def say(self, caption: Caption) -> None:
        """Show a caption on all hubs."""
        self.show(caption)
        self._bus.say(Topic.CAPTIONS, _encode((self._keeper.number, caption)))

    def show(self, caption: Caption) -> None:
        """Show a caption here, unless it comes after its speech."""
        fits = self.turn and caption.speech == self.turn.speech if caption.text else self.shown
        if fits:
            self.shown = caption if caption.text else None
            self._audience.broadcast(wire.frame(wire.encode(caption)), FED)
