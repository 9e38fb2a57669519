"""Keeps a track's latest RTP packets for retransmission after a NACK."""

from typing import NamedTuple

from media.rtp.wraparound import SEQUENCE_SPAN, unwrap

SIZE = 512


class ForwardedPacket(NamedTuple):
    """A forwarded packet. `sequence` is extended, and has no gaps of our making."""

    sequence: int
    timestamp: int
    marker: int
    payload: bytes


class RetransmissionBuffer:
    """The last SIZE packets, by sequence number."""

    def __init__(self) -> None:
        self._packets: list[ForwardedPacket | None] = [None] * SIZE
        self._highest = -1

    def put(self, packet: ForwardedPacket) -> None:
        """Store a packet, unless it is too old."""
        if packet.sequence <= self._highest - SIZE:
            return
        self._packets[packet.sequence % SIZE] = packet
        self._highest = max(self._highest, packet.sequence)

    def find(self, sequence: int) -> ForwardedPacket | None:
        """Return the packet with this 16-bit sequence number, if it is still stored."""
        if self._highest < 0:
            return None
        extended = unwrap(self._highest, sequence, SEQUENCE_SPAN)
        packet = self._packets[extended % SIZE]
        return packet if packet and packet.sequence == extended else None

    def clear(self) -> None:
        """Drop all packets."""
        self._packets = [None] * SIZE
        self._highest = -1
