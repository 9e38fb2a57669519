"""The message bus between hubs, for committed rows and transient state.

Delivery is best effort and no acknowledgement depends on it. A lost message is recovered from the
journal or the sign-in tables, or is sent again.
"""

from collections.abc import Callable, Sequence
from enum import StrEnum

import msgspec

from db.journal import Row

type BusListener = Callable[[str, bytes], None]

_encode_rows = msgspec.msgpack.Encoder().encode
_decode_rows = msgspec.msgpack.Decoder(tuple[int, list[Row]]).decode


class Topic(StrEnum):
    """The kinds of message on the bus."""

    ROWS = "rows"  # rows appended to a journal
    PRESENCE = "presence"  # the screens connected to a hub
    OUTAGE = "outage"  # a hub cannot take a meeting's ballots, or could not until now
    REVOKED = "revoked"  # a sign-in session that ended
    SOUND = "sound"  # microphone and loudspeaker reports
    WATCH = "watch"  # a hub's health
    LOBBY = "lobby"  # who waits to be let in, and who has seen them
    FOLLOWING = "following"  # a presenter's pointer, and how many follow
    CAPTIONS = "captions"  # speech recognition output
    BEAT = "beat"  # the bus's own heartbeat


class Bus:
    """The interface, and the no-op implementation for a single hub."""

    def __init__(self, hub: str) -> None:
        self.hub = hub

    @property
    def connected(self) -> bool:
        """Whether messages currently reach the other hubs."""
        return False

    @property
    def is_down(self) -> bool:
        """Whether there may be other hubs, and messages do not reach them."""
        return False

    def publish(self, meeting: int, rows: Sequence[Row]) -> None:
        """Publish newly committed rows. Called in the meeting's writer thread."""

    def send(self, topic: Topic, body: bytes) -> None:
        """Send a message that may be lost. Called on the event loop; never blocks."""

    def listen(self, topic: Topic, listener: BusListener) -> None:
        """Call `listener(hub, body)` on the event loop for other hubs' messages on a topic."""

    async def run(self) -> None:
        """Deliver messages until cancelled."""


def encode_rows(meeting: int, rows: Sequence[Row]) -> bytes:
    """Encode the body of a `ROWS` message."""
    return _encode_rows((meeting, rows))


def decode_rows(body: bytes) -> tuple[int, list[Row]]:
    """Decode the body of a `ROWS` message into the meeting's number and its rows."""
    return _decode_rows(body)
