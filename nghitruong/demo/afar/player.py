"""Sends reels as a page sends its camera: the voice and a small picture, a large one on demand."""

import asyncio
import time
from struct import pack

from hub.meeting.media.gates import Track
from media.rtp.sender_reports import ntp
from media.transport import rtcp
from media.transport.sdp import OPUS_PAYLOAD_TYPE, VP8_PAYLOAD_TYPE
from nghitruong.demo.afar.connection import LEVEL_ID, Connection
from nghitruong.demo.afar.reels import LOOP, TICK, WHOLE_EVERY, Reels

TRACKS = (Track.VOICE, Track.THUMBNAIL, Track.FULL)
PAYLOAD = 1150
REPORT_EVERY = 50  # ticks
MOST_BEHIND = 5 * WHOLE_EVERY  # ticks that are made up for; a laptop that slept skips the rest


class Stream:
    """Numbers and sends the packets of one track."""

    def __init__(self, connection: Connection, track: Track) -> None:
        self._connection, self._ssrc = connection, connection.ssrc(TRACKS.index(track))
        self._each_tick = round(TICK * (48_000 if track is Track.VOICE else 90_000))
        self._packets = self._octets = self._pictures = 0

    def sound(self, tick: int, data: bytes, level: int) -> None:
        self._send(
            0x90, OPUS_PAYLOAD_TYPE, tick, pack("!HHBBxx", 0xBEDE, 1, LEVEL_ID << 4, level) + data
        )

    def picture(self, tick: int, data: bytes) -> None:
        self._pictures += 1
        for at in range(0, len(data), PAYLOAD):
            head = pack("!BBH", 0x80 if at else 0x90, 0x80, 0x8000 | self._pictures & 0x7FFF)
            marker = 0x80 if at + PAYLOAD >= len(data) else 0
            self._send(0x80, marker | VP8_PAYLOAD_TYPE, tick, head + data[at : at + PAYLOAD])

    def report(self, tick: int, moment: float) -> None:
        """Say when a tick was: by this receivers keep lips and voice together."""
        counts = self._time(tick), self._packets, self._octets
        self._connection.report(rtcp.sender_report(self._ssrc, ntp(moment), *counts))

    def _time(self, tick: int) -> int:
        return tick * self._each_tick & 0xFFFFFFFF

    def _send(self, first: int, second: int, tick: int, rest: bytes) -> None:
        self._packets += 1
        self._octets += len(rest)
        head = pack("!BBHLL", first, second, self._packets & 0xFFFF, self._time(tick), self._ssrc)
        self._connection.seal(head + rest)


class Player(Connection):
    """A camera with its microphone; `speaks` and `large` take effect at the next key frame."""

    def __init__(self, reels: Reels) -> None:
        super().__init__()
        self.speaks = self.large = self._sends_large = False
        self._reels, self._reel = reels, reels.listening
        self._streams = {track: Stream(self, track) for track in TRACKS}
        self.began = 0.0

    async def play(self) -> None:
        """Send until cancelled."""
        self.began, tick = time.monotonic(), 0
        while True:
            due = int((time.monotonic() - self.began) / TICK)
            if due - tick > MOST_BEHIND:
                tick = due - due % WHOLE_EVERY
            self._send_tick(tick)
            tick += 1
            await asyncio.sleep(self.began + tick * TICK - time.monotonic())

    def _send_tick(self, tick: int) -> None:
        place = tick % LOOP
        if place % WHOLE_EVERY == 0:
            self._reel = self._reels.speaking if self.speaks else self._reels.listening
            self._sends_large = self.large
        for track in TRACKS if self._sends_large else TRACKS[:-1]:
            stream, frames = self._streams[track], self._reel.frames[track]
            if track is Track.VOICE:
                stream.sound(tick, frames[place], self._reel.levels[place])
            elif place in frames:
                stream.picture(tick, frames[place])
            if tick % REPORT_EVERY == 0:
                stream.report(tick, self.began + tick * TICK)
        if tick % (2 * REPORT_EVERY) == 0:
            self.stay()
