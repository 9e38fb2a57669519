"""A gated track, and the subscribers' slots that it feeds."""

from collections.abc import Callable
from typing import Protocol

from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from media.forwarding.consumer import Consumer, fan_out
from media.forwarding.policy import Policy
from media.rtp.keyframes import KeyFrameRequestManager
from media.rtp.retransmission import ForwardedPacket, RetransmissionBuffer
from media.rtp.rewriter import StreamPosition
from media.rtp.sender_reports import SenderReport
from media.rtp.vp8 import Descriptor


class WaitingSlot(Protocol):
    """A slot that attaches to a source at its next key frame or audio packet."""

    def attach(self, source: Source, first: StreamPosition, now: float) -> Consumer: ...


class Source:
    """A track that slots can attach to. Its gate is closed while `rooms` is empty.

    `send_pli` requests a key frame from wherever the track comes.
    """

    def __init__(self, party: Party, track: Track, send_pli: Callable[[], None]) -> None:
        self.party, self.track = party, track
        self.rooms: frozenset[str] = frozenset()
        self.until = float("-inf")
        self.consumers: list[Consumer] = []
        self.report: SenderReport | None = None
        self.cache = RetransmissionBuffer()
        self.position: StreamPosition | None = None  # of the newest forwarded packet
        self.last_packet_at = 0.0
        self.packets = self.octets = self.blocked = 0
        self.is_video = track is not Track.VOICE
        self._key_frames = KeyFrameRequestManager()
        self._waiting: list[WaitingSlot] = []
        self._send_pli = send_pli

    # The gate.

    def set_gate(self, rooms: frozenset[str], now: float, until: float) -> None:
        """Open the gate into exactly these rooms until `until`. No rooms closes it."""
        opens = bool(rooms) and not self.rooms
        self.rooms, self.until = rooms, until
        if not rooms:
            self.cache.clear()
            self.report = None
        elif opens and self.is_video:
            self.request_key_frame(now)

    def is_open(self, now: float) -> bool:
        """Return whether the gate is open and its lease has not expired."""
        return bool(self.rooms) and now < self.until

    def may_reach(self, party: Party, room: str, policy: Policy) -> bool:
        """Return whether a subscriber may receive this track. Nobody gets their own voice."""
        own_voice = self.track is Track.VOICE and self.party == party
        return party in policy.listening and room in self.rooms and not own_voice

    def forward(
        self, packet: ForwardedPacket, descriptor: Descriptor | None, now: float, *, newest: bool
    ) -> None:
        """Forward a packet. Waiting slots attach first, if a stream can start with it."""
        if newest:
            if descriptor is None:
                position = StreamPosition(packet.sequence, packet.timestamp)
            else:
                position = StreamPosition(
                    packet.sequence, packet.timestamp, descriptor.picture_id, descriptor.tl0_pic_idx
                )
            if descriptor is None or descriptor.key:
                self._attach_waiting(position, now)
            self.position, self.last_packet_at = position, now
        if descriptor is not None:
            self.cache.put(packet)
        self.packets += 1
        self.octets += len(packet.payload)
        fan_out(packet, descriptor, self.consumers, newest=newest)

    # Slots and key frames.

    def add_waiting(self, slot: WaitingSlot, now: float) -> None:
        """Attach a slot at the next packet with which a stream can start."""
        if slot not in self._waiting:
            self._waiting.append(slot)
            self.request_key_frame(now)

    def remove_waiting(self, slot: WaitingSlot) -> None:
        if slot in self._waiting:
            self._waiting.remove(slot)

    def _attach_waiting(self, first: StreamPosition, now: float) -> None:
        self._key_frames.on_key_frame()
        if self._waiting:
            joining, self._waiting = self._waiting, []
            self.consumers += [slot.attach(self, first, now) for slot in joining]

    def request_key_frame(self, now: float) -> None:
        """Request a key frame, within the rate limit."""
        if self.is_video and self.rooms and self._key_frames.try_request(now):
            self._send_pli()

    def tick(self, now: float) -> None:
        """Send a key frame request that is due."""
        if self.is_video and self.rooms and self._key_frames.due(now):
            self._send_pli()
