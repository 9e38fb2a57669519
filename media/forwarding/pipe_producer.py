"""A track relayed from another media process to this one's subscribers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from media.forwarding.source import Source
from media.rtp import vp8

if TYPE_CHECKING:
    from collections.abc import Callable

    from hub.meeting.media.gates import Track
    from hub.meeting.people import Party
    from media.rtp.retransmission import ForwardedPacket


class PipeProducer(Source):
    """A track that has passed the gate where it came in; here it has to pass another like it.

    What passed there under older orders than those that opened this gate is late: it is stopped.
    """

    def __init__(self, party: Party, track: Track, send_pli: Callable[[], None]) -> None:
        super().__init__(party, track, send_pli)
        self._opened_by = 0
        self._highest = -1

    def apply_order(self, rooms: frozenset[str], now: float, until: float, number: int) -> None:
        """Pass into these rooms and no other, by the orders of this number."""
        if rooms != self.rooms:
            self._opened_by = number
        self.set_gate(rooms, now, until)

    def receive(self, packet: ForwardedPacket, number: int, now: float) -> None:
        """Take in what has passed the other gate: stop it at this one, or pass it on."""
        if number < self._opened_by or not self.is_open(now):
            self.blocked += 1
            return
        newest = packet.sequence > self._highest
        self._highest = max(self._highest, packet.sequence)
        descriptor = vp8.parse(packet.payload) if self.is_video else None
        self.forward(packet, descriptor, now, newest=newest)
