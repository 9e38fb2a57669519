"""Maps RTP timestamps to the local clock, allowing for the sender's drift."""

from __future__ import annotations

from media.rtp.wraparound import TIMESTAMP_SPAN, unwrap

SETTLE_SECONDS = 1.0  # seconds in which every packet that hurried more is believed at once
WINDOW, WINDOW_PACKETS = 5.0, 200  # seconds and packets until it is looked at again
EARLY_SECONDS = 0.04  # so much sooner than believed possible: what came before was all late
STEP = 0.01  # clocks may run so far apart before that is made good
DISCONTINUITY_SECONDS = 1.0  # seconds without a packet, or off the beat: the stream begins anew


class RtpClock:
    """Puts the times of one stream on a steady clock.

    A packet can come late, never early: the one that hurried most says how both clocks stand. They
    run apart, so that is looked at again and again, and made good in steps that nobody hears.
    """

    def __init__(self, rate: int, timestamp: int, at: float) -> None:
        self._rate = rate
        self._first = self.newest = at
        self._timestamp = timestamp
        self._count = 0
        self._delay = 0.0  # against a stream whose first packet came without delay
        self._lowest, self._window_at, self._window_packets = 0.0, at, 0
        self._settled = False

    def fits(self, timestamp: int, at: float) -> bool:
        """Say whether a packet goes on with this stream."""
        delay = self._delay_of(timestamp, at)
        return (
            at - self.newest <= DISCONTINUITY_SECONDS
            and abs(delay - self._delay) <= DISCONTINUITY_SECONDS
        )

    def is_early(self, timestamp: int, at: float) -> bool:
        """Say whether a packet comes so soon that all those before it must have been held up."""
        return self._settled and self._delay_of(timestamp, at) < self._delay - EARLY_SECONDS

    def lock(self) -> None:
        """Hold on to what is believed by now."""
        self._settled = True

    def update(self, timestamp: int, at: float) -> int:
        """Take in that a packet has come; return its time, counted on from the first one's."""
        count = self.unwrap(timestamp)
        self._count, self.newest = max(self._count, count), max(self.newest, at)
        delay = at - self._first - count / self._rate
        self._lowest = min(self._lowest, delay)
        self._window_packets += 1
        self._settled = self._settled or at - self._first > SETTLE_SECONDS
        if not self._settled:
            self._delay = min(self._delay, delay)
        elif at - self._window_at > WINDOW and self._window_packets > WINDOW_PACKETS:
            if abs(self._lowest - self._delay) > STEP:
                self._delay = self._lowest
            self._lowest, self._window_at, self._window_packets = delay, at, 0
        return count

    def local_time(self, count: int) -> float:
        """Return when a sample came here at the earliest."""
        return self._first + self._delay + count / self._rate

    def _delay_of(self, timestamp: int, at: float) -> float:
        return at - self._first - self.unwrap(timestamp) / self._rate

    def unwrap(self, timestamp: int) -> int:
        """Return a time of the stream, counted on from the first one's."""
        return unwrap(self._timestamp + self._count, timestamp, TIMESTAMP_SPAN) - self._timestamp
