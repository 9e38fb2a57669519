"""The framing of messages between media processes."""

from struct import Struct as Layout
from typing import NamedTuple

from media.rtp.retransmission import ForwardedPacket

TRACK_ADDED, TRACK_REMOVED, RTP, SENDER_REPORT, KEY_FRAME_REQUEST = range(5)
HEADER = Layout("!HBHQQLB")  # total size, kind, size of the name, then the fields
UINT64_MASK = (1 << 64) - 1


class BadPipeMessage(ValueError):
    """The bytes are not a valid pipe message."""


class TrackId(NamedTuple):
    """Identifies a track across processes. `instance` changes when the track restarts."""

    meeting: str
    party: str
    track: str
    instance: str

    def encode(self) -> bytes:
        """Encode the id as each of the track's messages carries it."""
        return "\0".join(self).encode()

    @classmethod
    def decode(cls, encoded: bytes) -> TrackId:
        """Decode an id, or raise BadPipeMessage."""
        try:
            return cls(*encoded.decode().split("\0"))
        except (TypeError, UnicodeDecodeError) as error:
            raise BadPipeMessage("not a name") from error


class PipeMessage(NamedTuple):
    """A message about the track `name`; `kind` says which fields it uses.

    RTP is a packet that passed the gate under the order `number`. In SENDER_REPORT, `sequence`
    holds the NTP time.
    """

    kind: int
    name: bytes
    number: int = 0
    sequence: int = 0
    timestamp: int = 0
    marker: int = 0
    payload: bytes = b""

    @property
    def packet(self) -> ForwardedPacket:
        """The packet that it carries."""
        return ForwardedPacket(self.sequence, self.timestamp, self.marker, self.payload)

    def encode(self) -> bytes:
        """Encode the message with its header."""
        size = HEADER.size + len(self.name) + len(self.payload)
        kind, name, number, sequence, timestamp, marker, payload = self
        head = HEADER.pack(size, kind, len(name), number & UINT64_MASK, sequence, timestamp, marker)
        return head + name + payload


class PipeParser:
    """Splits a byte stream into messages."""

    def __init__(self) -> None:
        self._rest = b""

    def feed(self, data: bytes) -> list[PipeMessage]:
        """Return the messages that these bytes complete, or raise BadPipeMessage."""
        data, at, messages = self._rest + data, 0, []
        while len(data) - at >= HEADER.size:
            size, kind, name_size, number, sequence, timestamp, marker = HEADER.unpack_from(
                data, at
            )
            start = at + HEADER.size
            if kind > KEY_FRAME_REQUEST or size < HEADER.size + name_size:
                raise BadPipeMessage("sizes that do not fit")
            if len(data) - at < size:
                break
            begins, at = start + name_size, at + size
            name, payload = data[start:begins], data[begins:at]
            messages.append(PipeMessage(kind, name, number, sequence, timestamp, marker, payload))
        self._rest = data[at:]
        return messages
