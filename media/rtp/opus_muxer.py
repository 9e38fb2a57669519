"""One continuous run of Opus packets: second t of its file is t seconds after its start."""

from media.rtp import opus
from media.rtp.clock import DISCONTINUITY_SECONDS, RtpClock
from media.rtp.ogg import OggWriter

REORDER_SAMPLES = opus.RATE // 5  # how late a packet may be and still be placed
PAGE_SAMPLES = opus.RATE * 3 // 5  # with the reorder buffer, the most that a crash loses
MAX_OVERLAP_SAMPLES = opus.RATE // 100  # a packet that overlaps the previous one by more is dropped
NEVER = -1 << 62


class OpusMuxer:
    """Orders one voice's packets into Ogg pages, and fills the gaps with silence.

    `began` is the monotonic time of the first sample. It is known once `drain` has returned data.
    """

    def __init__(self, serial: int, timestamp: int, at: float) -> None:
        self.began = 0.0
        self._clock = RtpClock(opus.RATE, timestamp, at)  # a packet arrives after its last sample
        self._ogg = OggWriter(serial)
        self._buffer: dict[int, bytes] = {}
        self._upto = NEVER
        self._written = -1

    def fits(self, timestamp: int, payload: bytes, at: float) -> bool:
        """Return whether a packet continues this run."""
        ends = timestamp + opus.samples(payload)
        return self._clock.fits(ends, at) and not self._clock.is_early(ends, at)

    def timed_out(self, now: float) -> bool:
        """Return whether the stream has stopped."""
        return now - self._clock.newest > DISCONTINUITY_SECONDS

    def push(self, timestamp: int, payload: bytes, at: float) -> None:
        """Add a packet. Drop one that is too late or unreadable."""
        duration = opus.samples(payload)
        if duration:
            count = self._clock.update(timestamp + duration, at) - duration
            if count > self._upto:
                self._buffer.setdefault(count, payload)

    def drain(self, *, last: bool = False) -> bytes:
        """Return the pages that are ready; with `last`, all that remains."""
        if not self._buffer:
            return b""
        ready = max(self._buffer) - (-1 if last else REORDER_SAMPLES)
        if not last and ready - min(self._buffer) < PAGE_SAMPLES:
            return b""
        counts = sorted(count for count in self._buffer if count < ready)
        headers = self._begin(counts[0]) if self._written < 0 else b""
        self._upto = counts[-1]
        pages = [self._write_at(count, self._buffer.pop(count)) for count in counts]
        return b"".join((headers, *pages, self._ogg.flush(last=last)))

    def _begin(self, count: int) -> bytes:
        self._written = 0
        self._clock.lock()
        self.began = self._clock.local_time(count)
        return self._ogg.headers(opus.channels(self._buffer[count]))

    def _write_at(self, count: int, payload: bytes) -> bytes:
        starts = round((self._clock.local_time(count) - self.began) * opus.RATE)
        if starts <= self._written - MAX_OVERLAP_SAMPLES:
            return b""
        pages = [self._write(*entry) for entry in opus.silence(starts - self._written)]
        return b"".join((*pages, self._write(opus.samples(payload), payload)))

    def _write(self, duration: int, packet: bytes) -> bytes:
        self._written += duration
        return self._ogg.add(packet, self._written)
