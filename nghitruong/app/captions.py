"""Distribute live captions to hall displays and the public. Nothing is stored."""

from typing import TYPE_CHECKING, NamedTuple

import msgspec

from hub import wire
from hub.bus import Bus, Topic
from hub.feed import FEED_VIEWERS
from hub.media_frames import Caption
from hub.meeting.base import HALL
from hub.meeting.media.recording import recorded
from hub.meeting.sitting.closed import sits_in_private
from hub.meeting.state.meeting import Meeting
from office.decisions.record.recordings.rules import voices_of

if TYPE_CHECKING:
    from hub.fanout import Fanout
    from hub.processor import MeetingProcessor

_encode = msgspec.msgpack.Encoder().encode
decode_caption = msgspec.msgpack.Decoder(tuple[int, Caption]).decode


class Turn(NamedTuple):
    """A speech that may have captions unless one of `items` is a state secret."""

    speech: str
    sitting: str
    voices: tuple[str, ...]
    items: frozenset[str]
    person: str


def current_turn(meeting: Meeting) -> Turn | None:
    """Return the hall's speech. No setting lets a closed sitting have captions."""
    hall = meeting.rooms.get(HALL)
    if not (hall and hall.speech and (recording := recorded(meeting))) or sits_in_private(meeting):
        return None
    request_item = meeting.requests[hall.speech.request].item
    items = with_parents(meeting, request_item) | with_parents(meeting, hall.item)
    voices = voices_of(meeting, hall.speech, HALL)
    return Turn(hall.speech.id, recording.sitting, voices, items, hall.speech.person)


def with_parents(meeting: Meeting, item: str | None) -> frozenset[str]:
    entry = meeting.items.get(item or "")
    return with_parents(meeting, entry.parent) | {entry.id} if entry else frozenset()


class Captions:
    """The captions of one meeting on this hub. Sound before `since` is never captioned."""

    def __init__(self, processor: MeetingProcessor, fanout: Fanout, bus: Bus) -> None:
        self._processor = processor
        self._fanout = fanout
        self._bus = bus
        self.turn = current_turn(processor.meeting)
        self.since = processor.clock.now()
        self.shown: Caption | None = None

    def on_commit(self, meeting: Meeting) -> None:
        """Clear the caption in the commit that ends the speech or excludes the public."""
        if (turn := current_turn(meeting)) != self.turn:
            self.turn = turn
            self.since = self._processor.clock.now()
            self.show(Caption())

    def publish(self, caption: Caption) -> None:
        """Show a caption on all hubs."""
        self.show(caption)
        self._bus.send(Topic.CAPTIONS, _encode((self._processor.number, caption)))

    def show(self, caption: Caption) -> None:
        """Show a caption here, unless it comes after its speech."""
        fits = self.turn and caption.speech == self.turn.speech if caption.text else self.shown
        if fits:
            self.shown = caption if caption.text else None
            self._fanout.broadcast(wire.frame(wire.encode(caption)), FEED_VIEWERS)
