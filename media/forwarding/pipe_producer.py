"""A track relayed from another media process to this one's subscribers."""

from collections.abc import Callable

from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from media.forwarding.source import Source
from media.rtp import vp8
from media.rtp.retransmission import ForwardedPacket


class PipeProducer(Source):
    """A track from another process, which must pass this process's gate too.

    A packet that passed there under an order older than the one that set this gate is blocked.
    """

    def __init__(self, party: Party, track: Track, send_pli: Callable[[], None]) -> None:
        super().__init__(party, track, send_pli)
        self._opened_by = 0
        self._highest = -1

    def apply_order(self, rooms: frozenset[str], now: float, until: float, number: int) -> None:
        """Set the gate, by the order with this number."""
        if rooms != self.rooms:
            self._opened_by = number
        self.set_gate(rooms, now, until)

    def receive(self, packet: ForwardedPacket, number: int, now: float) -> None:
        """Forward a packet that passed the other process's gate, unless this one blocks it."""
        if number < self._opened_by or not self.is_open(now):
            self.blocked += 1
            return
        newest = packet.sequence > self._highest
        self._highest = max(self._highest, packet.sequence)
        descriptor = vp8.parse(packet.payload) if self.is_video else None
        self.forward(packet, descriptor, now, newest=newest)
