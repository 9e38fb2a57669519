"""Keeps a track's latest RTP packets for retransmission after a NACK."""

from __future__ import annotations

from typing import NamedTuple

from media.rtp.wraparound import SEQUENCE_SPAN, unwrap

SIZE = 512


class ForwardedPacket(NamedTuple):
    """A packet that was passed on, at its place in the row."""

    sequence: int
    timestamp: int
    marker: int
    payload: bytes


class RetransmissionBuffer:
    """The last SIZE packets, found by their place."""

    def __init__(self) -> None:
        self._packets: list[ForwardedPacket | None] = [None] * SIZE
        self._highest = -1

    def put(self, packet: ForwardedPacket) -> None:
        """Keep a packet; one that comes too late to be asked for is let go."""
        if packet.sequence <= self._highest - SIZE:
            return
        self._packets[packet.sequence % SIZE] = packet
        self._highest = max(self._highest, packet.sequence)

    def find(self, sequence: int) -> ForwardedPacket | None:
        """Return the packet whose place is written like this, if it is still there."""
        if self._highest < 0:
            return None
        extended = unwrap(self._highest, sequence, SEQUENCE_SPAN)
        packet = self._packets[extended % SIZE]
        return packet if packet and packet.sequence == extended else None

    def clear(self) -> None:
        """Keep nothing any more."""
        self._packets = [None] * SIZE
        self._highest = -1
