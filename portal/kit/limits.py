"""How often an address or a device may do something. A restart forgets it."""

from __future__ import annotations

from hub.auth.limits import Limit
from hub.meeting.base import SECOND, Refused

HOUR = 3600 * SECOND
REMEMBERED = 100_000  # addresses or devices for each limit


class Limits:
    def __init__(self) -> None:
        self._limits: dict[tuple[str, int], Limit] = {}

    def take(self, name: str, an_hour: int, who: str, now: int) -> None:
        limit = self._limits.setdefault((name, an_hour), Limit(an_hour, HOUR, REMEMBERED))
        if not limit.take(who, now):
            raise Refused("kit.too_many")

    def give_back(self, name: str, an_hour: int, who: str) -> None:
        self._limits[name, an_hour].give_back(who)
