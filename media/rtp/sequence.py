"""Closes the sequence number gaps that dropped packets leave, so that receivers send no NACK."""

from collections import deque

MAX_STEPS = 64


class SequenceManager:
    """Maps input to output sequence numbers, leaving no gap for the packets that we drop."""

    def __init__(self) -> None:
        self.highest = -1  # the last output number
        self._offset = 0  # input minus output, for the newest packets
        self._newest = -1
        self._steps: deque[tuple[int, int]] = deque(maxlen=MAX_STEPS)  # first input number, offset

    def map(self, number: int) -> int | None:
        """Return a packet's output number, or None if it is too late."""
        if number > self._newest:
            if self._newest < 0:
                self._steps.append((number, 0))
            self._newest = number
            self.highest = number - self._offset
            return self.highest
        for since, offset in reversed(self._steps):
            if number >= since:
                return number - offset
        return None

    def drop(self, number: int) -> bool:
        """Skip a packet. Return False if that must leave a gap."""
        if number <= self._newest:
            return False
        if self._newest >= 0 and number != self._newest + 1:
            return False  # the packets in between may still arrive
        if self._newest < 0:
            return True
        self._newest = number
        self._step(number + 1, self._offset + 1)
        return True

    def resume(self, number: int) -> None:
        """Make this packet follow the last forwarded one, however many were blocked."""
        if self._newest >= 0 and number > self._newest:
            self._steps.clear()
            self._step(number, number - self.highest - 1)

    def _step(self, since: int, offset: int) -> None:
        self._offset = offset
        self._steps.append((since, offset))
