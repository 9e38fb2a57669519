"""Tracks a stream's sequence numbers: new packets, gaps and loss."""

from media.rtp.wraparound import SEQUENCE_SPAN, unwrap

WINDOW = 1024  # how far back duplicates are detected
MAX_MISSING = 128  # for a larger gap, a key frame is cheaper than NACKs
NACK_INTERVAL_SECONDS, MAX_NACKS = 0.02, 20  # browsers send nothing twice within one round trip


class ReceiveStream:
    """Extends one stream's sequence numbers, detects duplicates and schedules NACKs."""

    def __init__(self, *, sends_nacks: bool = False) -> None:
        self.sends_nacks = sends_nacks
        self.highest = -1
        self.count = 0
        self.needs_key_frame = False  # a gap is too large for NACKs
        self._first = 0
        self._seen = [-1] * WINDOW
        self._missing: dict[int, tuple[int, float]] = {}
        self._reported = (0, 0)

    def receive(self, sequence: int) -> int | None:
        """Return the extended sequence number, or None for a duplicate or a very late packet."""
        number = (
            unwrap(self.highest, sequence, SEQUENCE_SPAN)
            if self.count
            else sequence + SEQUENCE_SPAN
        )
        if self.count and number <= self.highest - WINDOW:
            return None
        index = number % WINDOW
        if self._seen[index] == number:
            return None
        self._seen[index] = number
        if not self.count:
            self._first = self.highest = number
        self.count += 1
        self._missing.pop(number, None)
        if number > self.highest:
            self._add_missing(number)
            self.highest = number
        return number

    def _add_missing(self, number: int) -> None:
        if not self.sends_nacks or number == self.highest + 1:
            return
        gap = range(self.highest + 1, number)
        if len(gap) + len(self._missing) > MAX_MISSING:
            self._missing.clear()
            self.needs_key_frame = True
            return
        self._missing.update((missing, (0, 0.0)) for missing in gap)

    def due_nacks(self, now: float) -> list[int]:
        """Return the packets to NACK now. Each is requested at most MAX_NACKS times."""
        due = [number for number, (_, at) in self._missing.items() if now >= at]
        for number in due:
            tries = self._missing[number][0] + 1
            if tries >= MAX_NACKS:
                del self._missing[number]
            else:
                self._missing[number] = tries, now + NACK_INTERVAL_SECONDS
        return sorted(due)

    def clear_missing(self) -> None:
        """Stop requesting the packets that are missing so far."""
        self._missing.clear()
        self.needs_key_frame = False

    @property
    def lost(self) -> int:
        """How many packets never came."""
        return max(self.highest - self._first + 1 - self.count, 0) if self.count else 0

    def fraction_lost(self) -> int:
        """Return how many of 256 packets were lost since this was last asked."""
        expected = self.highest - self._first + 1 if self.count else 0
        before_expected, before_count = self._reported
        self._reported = expected, self.count
        due = expected - before_expected
        missed = due - (self.count - before_count)
        return min(missed * 256 // due, 255) if due > 0 and missed > 0 else 0
