"""Closes the sequence number gaps that dropped packets leave, so that receivers send no NACK."""

from __future__ import annotations

from collections import deque

MAX_STEPS = 64


class SequenceManager:
    """Gives each packet that is passed on its place in a row without holes of our own making."""

    def __init__(self) -> None:
        self.highest = -1  # the last place given
        self._offset = 0  # how far numbers and places are apart for the newest packets
        self._newest = -1
        self._steps: deque[tuple[int, int]] = deque(
            maxlen=MAX_STEPS
        )  # from which number on, how far

    def map(self, number: int) -> int | None:
        """Return the place of a packet, or nothing where it is too late for one."""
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
        """Leave out a packet; False where later ones have gone, so that it has to leave a hole."""
        if number <= self._newest:
            return False
        if self._newest >= 0 and number != self._newest + 1:
            return False  # what lies between may still come and needs its places
        if self._newest < 0:
            return True
        self._newest = number
        self._step(number + 1, self._offset + 1)
        return True

    def resume(self, number: int) -> None:
        """Let this packet follow the last one passed on, however many came in between."""
        if self._newest >= 0 and number > self._newest:
            self._steps.clear()
            self._step(number, number - self.highest - 1)

    def _step(self, since: int, offset: int) -> None:
        self._offset = offset
        self._steps.append((since, offset))
