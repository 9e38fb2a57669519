"""Maps RTP timestamps to the local clock, allowing for the sender's drift."""

from media.rtp.wraparound import TIMESTAMP_SPAN, unwrap

SETTLE_SECONDS = 1.0  # at first, each lower delay is adopted at once
WINDOW, WINDOW_PACKETS = 5.0, 200  # seconds and packets between corrections
EARLY_SECONDS = 0.04  # a packet this early shows that all before it were delayed
STEP = 0.01  # the drift that is tolerated before a correction
DISCONTINUITY_SECONDS = 1.0  # a longer gap or jump starts a new stream


class RtpClock:
    """Maps one stream's RTP timestamps to the monotonic clock.

    A packet can be late but never early, so the lowest delay gives the clocks' offset. Drift is
    corrected in steps too small to hear.
    """

    def __init__(self, rate: int, timestamp: int, at: float) -> None:
        self._rate = rate
        self._first = self.newest = at
        self._timestamp = timestamp
        self._count = 0
        self._delay = 0.0  # relative to the first packet
        self._lowest, self._window_at, self._window_packets = 0.0, at, 0
        self._settled = False

    def fits(self, timestamp: int, at: float) -> bool:
        """Return whether a packet continues this stream."""
        delay = self._delay_of(timestamp, at)
        return (
            at - self.newest <= DISCONTINUITY_SECONDS
            and abs(delay - self._delay) <= DISCONTINUITY_SECONDS
        )

    def is_early(self, timestamp: int, at: float) -> bool:
        """Return whether a packet is so early that all before it must have been delayed."""
        return self._settled and self._delay_of(timestamp, at) < self._delay - EARLY_SECONDS

    def lock(self) -> None:
        """End the settling phase."""
        self._settled = True

    def update(self, timestamp: int, at: float) -> int:
        """Note a packet's arrival, and return its timestamp relative to the first."""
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
        """Return the earliest time at which a sample could have arrived."""
        return self._first + self._delay + count / self._rate

    def _delay_of(self, timestamp: int, at: float) -> float:
        return at - self._first - self.unwrap(timestamp) / self._rate

    def unwrap(self, timestamp: int) -> int:
        """Return a timestamp relative to the first, without wrap-around."""
        return unwrap(self._timestamp + self._count, timestamp, TIMESTAMP_SPAN) - self._timestamp
