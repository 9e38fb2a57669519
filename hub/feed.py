"""The Redis feed that carries the public and hall-display views to edge hubs.

One full hub publishes at a time. Each stream's messages are numbered, so an edge detects a gap and
reads the recent snapshot stored beside the stream. Every new publisher starts a new term, and the
later term wins.
"""

from collections.abc import Iterable
from typing import Any, NamedTuple

import msgspec
from msgspec import Struct

from hub.bulletin import Bulletin
from hub.media_frames import Caption
from hub.meeting.base import HALL
from hub.meeting.viewers import ViewerKind

FEED_VIEWERS = frozenset({ViewerKind.PUBLIC, ViewerKind.HALL})  # no other view leaves the full hubs
BEAT_SECONDS = 0.5
SILENT_SECONDS = 5.0  # after this much silence, an edge's data may be stale


class FeedStream(NamedTuple):
    """Identifies a stream: one viewer kind in one room of a session."""

    session: int
    eyes: ViewerKind
    room: str

    def __str__(self) -> str:
        return f"{self.session}:{self.eyes}:{self.room}"


class FeedMessage(Struct, frozen=True, array_like=True):
    """A stream's encoded frames, or a snapshot of its parts, as of event `number`."""

    term: int
    count: int  # earlier messages of this stream in this term
    number: int
    frames: bytes = b""
    parts: dict[str, Any] | None = None


class FeedBeat(Struct, frozen=True, array_like=True):
    """The publisher's heartbeat, twice a second, with its time and each stream's message count.

    `walls` holds the signed-in displays by token digest. `recording` is what a media process has
    confirmed to the publisher.
    """

    term: int
    hub: str
    now: int
    readable: bool
    session: int
    counts: dict[str, int]
    walls: dict[str, str]
    recording: bool = False
    caption: Caption | None = None
    bulletin: Bulletin | None = None  # for the portal; edges do not forward it


class FeedKeys:
    """Channel and key names, prefixed because installations may share a Redis."""

    def __init__(self, prefix: str) -> None:
        self.every = f"{prefix}:feed:*"
        self.beat = f"{prefix}:feed:beat"
        self.lease = f"{prefix}:feeder"  # outside the pattern that edges may read

    def of(self, stream: object) -> str:
        """Return a stream's channel name, which is also its key."""
        return self.every[:-1] + str(stream)


def feed_streams(session: int, rooms: Iterable[str]) -> list[FeedStream]:
    """Return a session's streams: the hall for the public, and every room for its displays."""
    return [
        FeedStream(session, ViewerKind.PUBLIC, HALL),
        *(FeedStream(session, ViewerKind.HALL, room) for room in rooms),
    ]


def parse_stream(text: str) -> FeedStream | None:
    """Parse a stream's name. Return None if it is invalid or not published."""
    session, _, rest = text.partition(":")
    viewer, _, room = rest.partition(":")
    if not session.isdecimal() or viewer not in FEED_VIEWERS or not room:
        return None
    return FeedStream(int(session), ViewerKind(viewer), room)


encode = msgspec.msgpack.Encoder().encode
decode_message = msgspec.msgpack.Decoder(FeedMessage).decode
decode_beat = msgspec.msgpack.Decoder(FeedBeat).decode
