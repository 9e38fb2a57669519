"""Repeats a keyframe request until one arrives, at a limited rate."""

INTERVAL = 0.3
MAX_DOUBLINGS = 3  # 2.4 s between requests to a peer that sends no video


class KeyFrameRequestManager:
    """One track's key frame requests: INTERVAL apart, doubling while none is answered.

    A request can be lost, and browsers ignore one within 300 ms of another. So it is repeated until
    a key frame arrives. Times are seconds on a monotonic clock.
    """

    def __init__(self) -> None:
        self._sent_at = float("-inf")
        self._unanswered = 0
        self._pending = False

    def try_request(self, now: float) -> bool:
        """Note a request, and return whether to send it now. If not, `due` says when."""
        if not self._pending:
            self._pending, self._unanswered = True, -1
        return self.due(now)

    def due(self, now: float) -> bool:
        """Return whether to send a pending request now. Called regularly."""
        doubled = min(max(self._unanswered, 0), MAX_DOUBLINGS)
        if not self._pending or now - self._sent_at < INTERVAL * 2**doubled:
            return False
        self._sent_at = now
        self._unanswered += 1
        return True

    def on_key_frame(self) -> None:
        """Clear the pending request."""
        self._pending = False
