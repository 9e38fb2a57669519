"""Hourly rate limits by address or device. They are held in memory, so a restart resets them."""

from hub.auth.limits import RateLimit
from hub.errors import UserError
from hub.meeting.base import SECOND

HOUR = 3600 * SECOND
MAX_CLIENTS = 100_000  # addresses or devices for each limit


class RateLimits:
    def __init__(self) -> None:
        self._limits: dict[tuple[str, int], RateLimit] = {}

    def take(self, name: str, per_hour: int, client: str, now: int) -> None:
        """Count one request, or raise `UserError` if the limit is reached."""
        limit = self._limits.setdefault((name, per_hour), RateLimit(per_hour, HOUR, MAX_CLIENTS))
        if not limit.take(client, now):
            raise UserError("kit.too_many")

    def give_back(self, name: str, per_hour: int, client: str) -> None:
        self._limits[name, per_hour].refund(client)

    def are_clear(self, now: int) -> bool:
        """Return whether a restart would give nobody a further request."""
        return all(limit.is_clear(now) for limit in list(self._limits.values()))
