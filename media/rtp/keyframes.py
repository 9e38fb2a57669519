"""Repeats a keyframe request until one arrives, at a limited rate."""

from __future__ import annotations

INTERVAL = 0.3
MAX_DOUBLINGS = 3  # 2.4 s between two requests, where a device sends no picture at all


class KeyFrameRequestManager:
    """Requests of one track: INTERVAL apart, and twice as far each time that nothing comes.

    A request may be lost, and browsers leave out one that comes less than 300 ms after another, as
    it may on its way. So it is made again until a whole picture comes. Times are seconds on any
    clock that does not run backwards.
    """

    def __init__(self) -> None:
        self._sent_at = float("-inf")
        self._unanswered = 0
        self._pending = False

    def try_request(self, now: float) -> bool:
        """Say whether to ask the publisher just now; if not, `due` says when."""
        if not self._pending:
            self._pending, self._unanswered = True, -1
        return self.due(now)

    def due(self, now: float) -> bool:
        """Say whether to ask just now for what somebody still waits for; asked regularly."""
        doubled = min(max(self._unanswered, 0), MAX_DOUBLINGS)
        if not self._pending or now - self._sent_at < INTERVAL * 2**doubled:
            return False
        self._sent_at = now
        self._unanswered += 1
        return True

    def on_key_frame(self) -> None:
        """A whole picture has come: nobody waits any more."""
        self._pending = False
