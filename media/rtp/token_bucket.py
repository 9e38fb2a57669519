"""A rate limit on the work that a peer can cause."""


class TokenBucket:
    """Allows `burst` at once and `rate` a second from then on."""

    def __init__(self, rate: float, burst: int) -> None:
        self.rate = rate
        self.burst = burst
        self._tokens = float(burst)
        self._at: float | None = None

    def take(self, now: float) -> bool:
        """Take one, or say that none is left."""
        if self._at is not None:
            self._tokens = min(self._tokens + (now - self._at) * self.rate, self.burst)
        self._at = now
        if self._tokens < 1:
            return False
        self._tokens -= 1
        return True
