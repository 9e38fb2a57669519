"""Puts one party's packets in order on the steady clock, and decodes them when they are due."""

import heapq
from collections import deque
from contextlib import suppress

import av

from media.clips.pcm import RATE, SAMPLE
from media.recording.recorder import VIDEO_TIMEOUT_SECONDS
from media.rtp.clock import RtpClock
from media.rtp.frame_assembler import FrameAssembler
from media.rtp.retransmission import ForwardedPacket

MAX_QUEUED = 1000
SEAMLESS = RATE // 100 * SAMPLE  # a smaller step is the clock's jitter, and would click
MAX_PIXELS = 3840 * 2160


class AudioSource:
    def __init__(self, first: ForwardedPacket, at: float) -> None:
        self.clock = RtpClock(RATE, first.timestamp, at)
        self._waiting: list[tuple[int, bytes]] = []
        self._pcm = b""
        self._decoder = av.CodecContext.create("libopus", "r")
        self._decoder.layout, self._decoder.sample_rate = "mono", RATE

    def receive(self, packet: ForwardedPacket, at: float) -> None:
        count = self.clock.update(packet.timestamp, at)
        if len(self._waiting) < MAX_QUEUED:
            heapq.heappush(self._waiting, (count, packet.payload))

    def read(self, at: float, samples: int) -> bytes:
        """Return the sound from this moment on; it is shorter where nothing came."""
        size = samples * SAMPLE
        while self._waiting:
            offset = round((self.clock.local_time(self._waiting[0][0]) - at) * RATE) * SAMPLE
            if offset >= size + SEAMLESS:
                break
            _, payload = heapq.heappop(self._waiting)
            if offset > len(self._pcm) + SEAMLESS:
                self._pcm = self._pcm.ljust(offset, b"\0")
            if offset >= len(self._pcm) - SEAMLESS:
                self._decode(payload)
        due, self._pcm = self._pcm[:size], self._pcm[size:]
        return due

    def _decode(self, payload: bytes) -> None:
        with suppress(av.FFmpegError):
            for frame in self._decoder.decode(av.Packet(payload)):
                self._pcm += bytes(frame.planes[0])[: frame.samples * SAMPLE]


class VideoSource:
    def __init__(self, first: ForwardedPacket, at: float) -> None:
        self.clock = RtpClock(90_000, first.timestamp, at)
        self.assembler = FrameAssembler()
        self._waiting: deque[tuple[float, bytes]] = deque(maxlen=MAX_QUEUED)
        self._frame: av.VideoFrame | None = None
        self._frame_at = at
        self._decoder = av.CodecContext.create("libvpx", "r")
        self._decoder.thread_count, self._decoder.options = 1, {"max_pixels": str(MAX_PIXELS)}

    def receive(self, packet: ForwardedPacket, at: float) -> None:
        self.clock.update(packet.timestamp, at)
        for assembled in self.assembler.push(packet):
            if assembled.data:  # an empty packet would end the decoder
                moment = self.clock.local_time(self.clock.unwrap(assembled.timestamp))
                self._waiting.append((moment, assembled.data))

    def read(self, at: float) -> av.VideoFrame | None:
        """Return the picture of this moment, unless the last one is too old."""
        while self._waiting and self._waiting[0][0] <= at:
            moment, data = self._waiting.popleft()
            try:
                for frame in self._decoder.decode(av.Packet(data)):
                    self._frame, self._frame_at = frame, moment
            except av.FFmpegError:
                self.assembler = FrameAssembler()
        return self._frame if at - self._frame_at < VIDEO_TIMEOUT_SECONDS else None
