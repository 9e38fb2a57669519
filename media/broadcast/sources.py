"""Puts one party's packets in order on the steady clock, and decodes them when they are due."""

from __future__ import annotations

import heapq
from collections import deque
from contextlib import suppress
from typing import TYPE_CHECKING

import av

from media.clips.pcm import RATE, SAMPLE
from media.recording.recorder import SHOWN
from media.rtp.clock import Moments
from media.rtp.frame_assembler import Pictures

if TYPE_CHECKING:
    from media.rtp.retransmission import Kept

MOST_WAITING = 1000
SEAMLESS = RATE // 100 * SAMPLE  # a smaller step is the clock's jitter, and would click
MOST_PIXELS = 3840 * 2160


class Voice:
    def __init__(self, first: Kept, at: float) -> None:
        self.moments = Moments(RATE, first.time, at)
        self._waiting: list[tuple[int, bytes]] = []
        self._sound = b""
        self._decoder = av.CodecContext.create("libopus", "r")
        self._decoder.layout, self._decoder.sample_rate = "mono", RATE

    def take(self, kept: Kept, at: float) -> None:
        count = self.moments.take(kept.time, at)
        if len(self._waiting) < MOST_WAITING:
            heapq.heappush(self._waiting, (count, kept.payload))

    def read(self, at: float, samples: int) -> bytes:
        """Return the sound from this moment on; it is shorter where nothing came."""
        size = samples * SAMPLE
        while self._waiting:
            place = round((self.moments.moment(self._waiting[0][0]) - at) * RATE) * SAMPLE
            if place >= size + SEAMLESS:
                break
            _, payload = heapq.heappop(self._waiting)
            if place > len(self._sound) + SEAMLESS:
                self._sound = self._sound.ljust(place, b"\0")
            if place >= len(self._sound) - SEAMLESS:
                self._decode(payload)
        due, self._sound = self._sound[:size], self._sound[size:]
        return due

    def _decode(self, payload: bytes) -> None:
        with suppress(av.FFmpegError):
            for frame in self._decoder.decode(av.Packet(payload)):
                self._sound += bytes(frame.planes[0])[: frame.samples * SAMPLE]


class Camera:
    def __init__(self, first: Kept, at: float) -> None:
        self.moments = Moments(90_000, first.time, at)
        self.pictures = Pictures()
        self._waiting: deque[tuple[float, bytes]] = deque(maxlen=MOST_WAITING)
        self._shown: av.VideoFrame | None = None
        self._shown_at = at
        self._decoder = av.CodecContext.create("libvpx", "r")
        self._decoder.thread_count, self._decoder.options = 1, {"max_pixels": str(MOST_PIXELS)}

    def take(self, kept: Kept, at: float) -> None:
        self.moments.take(kept.time, at)
        for picture in self.pictures.take(kept):
            if picture.data:  # an empty packet would end the decoder
                moment = self.moments.moment(self.moments.counted(picture.time))
                self._waiting.append((moment, picture.data))

    def read(self, at: float) -> av.VideoFrame | None:
        """Return the picture of this moment, unless the last one is too old."""
        while self._waiting and self._waiting[0][0] <= at:
            moment, data = self._waiting.popleft()
            try:
                for frame in self._decoder.decode(av.Packet(data)):
                    self._shown, self._shown_at = frame, moment
            except av.FFmpegError:
                self.pictures = Pictures()
        return self._shown if at - self._shown_at < SHOWN else None
