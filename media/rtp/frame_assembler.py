"""Assembles RTP packets into complete video frames, in order."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from media.rtp import vp8

if TYPE_CHECKING:
    from media.rtp.retransmission import ForwardedPacket

MAX_QUEUED = 192  # packets behind a hole: what is missing will not come any more
MAX_FRAME_PACKETS = 512


class Frame(NamedTuple):
    """A whole picture; `key` says that it needs none before it."""

    timestamp: int
    key: bool
    data: bytes


class FrameAssembler:
    """The pictures of one source; `wanting` says that it can only go on with a whole one."""

    def __init__(self) -> None:
        self.needs_key_frame = True
        self._next = 0
        self._waiting: dict[int, ForwardedPacket] = {}
        self._parts: list[bytes] = []
        self._key = False

    def push(self, packet: ForwardedPacket) -> list[Frame]:
        """Take a packet in; return the pictures that are complete now."""
        if self.needs_key_frame and vp8.parse(packet.payload).key:
            self.needs_key_frame, self._next = False, packet.sequence
            self._waiting = {
                at: entry for at, entry in self._waiting.items() if at > packet.sequence
            }
        if not self.needs_key_frame and packet.sequence < self._next:
            return []
        self._waiting[packet.sequence] = packet
        if len(self._waiting) > MAX_QUEUED:
            self._resynchronize()
        return [] if self.needs_key_frame else self._complete()

    def _complete(self) -> list[Frame]:
        frames = []
        while (packet := self._waiting.pop(self._next, None)) is not None:
            self._next += 1
            if vp8.starts_frame(packet.payload):  # the gate may have closed in the middle of one
                self._key = vp8.parse(packet.payload).key
                self._parts.clear()
            if len(self._parts) < MAX_FRAME_PACKETS:
                self._parts.append(vp8.frame_data(packet.payload))
            if packet.marker:
                frames.append(Frame(packet.timestamp, self._key, b"".join(self._parts)))
                self._parts.clear()
        return frames

    def _resynchronize(self) -> None:
        """Give up what can't be completed; what came last may go before the next whole picture."""
        self.needs_key_frame = True
        self._parts.clear()
        for sequence in sorted(self._waiting)[: MAX_QUEUED // 2]:
            del self._waiting[sequence]
