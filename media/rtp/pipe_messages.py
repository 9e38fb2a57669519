"""The framing of messages between media processes."""

from __future__ import annotations

from struct import Struct as Layout
from typing import NamedTuple

from media.rtp.retransmission import ForwardedPacket

TRACK_ADDED, TRACK_REMOVED, RTP, SENDER_REPORT, KEY_FRAME_REQUEST = range(5)
HEADER = Layout("!HBHQQLB")  # size of the whole, kind, size of the name, and then as below
UINT64_MASK = (1 << 64) - 1


class BadPipeMessage(ValueError):
    """Not what another process of ours says."""


class TrackId(NamedTuple):
    """A track at the process where it comes in; `life` is new whenever it begins anew."""

    meeting: str
    party: str
    track: str
    instance: str

    def encode(self) -> bytes:
        """Return the name as it stands in every parcel of the track."""
        return "\0".join(self).encode()

    @classmethod
    def decode(cls, encoded: bytes) -> TrackId:
        """Return the track of a name; raise BadParcel for anything else."""
        try:
            return cls(*encoded.decode().split("\0"))
        except (TypeError, UnicodeDecodeError) as error:
            raise BadPipeMessage("not a name") from error


class PipeMessage(NamedTuple):
    """One word about a track: that it is there, or gone, or that a whole picture of it is wanted.

    Or a packet that has passed the gate under the orders of this `number`; or the track's clock,
    where `place` is the moment and `time` what its samples were at then.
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
        """Return the parcel as it is sent."""
        size = HEADER.size + len(self.name) + len(self.payload)
        kind, name, number, sequence, timestamp, marker, payload = self
        head = HEADER.pack(size, kind, len(name), number & UINT64_MASK, sequence, timestamp, marker)
        return head + name + payload


class PipeParser:
    """Finds the parcels in a stream of bytes that comes in pieces of any size."""

    def __init__(self) -> None:
        self._rest = b""

    def feed(self, data: bytes) -> list[PipeMessage]:
        """Return the parcels that are whole by now; raise BadParcel where there can't be one."""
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
