"""Assembles RTP packets into complete video frames, in order."""

from typing import NamedTuple

from media.rtp import vp8
from media.rtp.retransmission import ForwardedPacket

MAX_QUEUED = 192  # packets behind a gap, after which the gap is given up
MAX_FRAME_PACKETS = 512


class Frame(NamedTuple):
    """A complete VP8 frame."""

    timestamp: int
    key: bool
    data: bytes


class FrameAssembler:
    """Assembles one source's frames. After a loss it waits for a key frame."""

    def __init__(self) -> None:
        self.needs_key_frame = True
        self._next = 0
        self._waiting: dict[int, ForwardedPacket] = {}
        self._parts: list[bytes] = []
        self._key = False

    def push(self, packet: ForwardedPacket) -> list[Frame]:
        """Add a packet, and return the frames that it completes."""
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
            if vp8.starts_frame(
                packet.payload
            ):  # the gate may have closed in the middle of a frame
                self._key = vp8.parse(packet.payload).key
                self._parts.clear()
            if len(self._parts) < MAX_FRAME_PACKETS:
                self._parts.append(vp8.frame_data(packet.payload))
            if packet.marker:
                frames.append(Frame(packet.timestamp, self._key, b"".join(self._parts)))
                self._parts.clear()
        return frames

    def _resynchronize(self) -> None:
        """Wait for a key frame. Keep the newer packets, which may belong to it."""
        self.needs_key_frame = True
        self._parts.clear()
        for sequence in sorted(self._waiting)[: MAX_QUEUED // 2]:
            del self._waiting[sequence]
