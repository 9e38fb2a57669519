"""In-memory rate limits, per address, account or desk.

A restart resets them, and beyond `max_keys` the least recently used key is dropped. Neither lets
anybody in: device lockouts are in the database, and a PIN guess still has one chance in a million.
"""

from collections import OrderedDict
from ipaddress import IPv6Address, ip_address, ip_network
from threading import Lock


class RateLimit:
    """Allows a burst of `count` attempts, refilled evenly over `period` microseconds (GCRA)."""

    def __init__(self, count: int, period: int, max_keys: int = 10_000) -> None:
        self._step = period // count
        self._per = period
        self._max_keys = max_keys
        self._free_at: OrderedDict[str, int] = OrderedDict()
        self._lock = Lock()

    def take(self, key: str, now: int) -> bool:
        """Consume one attempt. Return False if none is left."""
        with self._lock:
            free_at = max(self._free_at.pop(key, now), now)
            if free_at > now + self._per:  # the clock has been set back since
                free_at = now
            allowed = free_at + self._step <= now + self._per
            self._free_at[key] = free_at + self._step if allowed else free_at
            if len(self._free_at) > self._max_keys:
                self._free_at.popitem(last=False)
            return allowed

    def refund(self, key: str) -> None:
        """Refund an attempt that succeeded."""
        with self._lock:
            if key in self._free_at:
                self._free_at[key] -= self._step

    def reset(self, key: str) -> None:
        """Reset a key's limit."""
        with self._lock:
            self._free_at.pop(key, None)

    def is_clear(self, now: int) -> bool:
        """Return whether every key has all its attempts again."""
        with self._lock:
            return all(free_at <= now for free_at in reversed(self._free_at.values()))

    def __len__(self) -> int:
        return len(self._free_at)


def address_key(address: str) -> str:
    """Return an address's rate-limit key: the /64 for IPv6, since one client owns all of it."""
    try:
        parsed = ip_address(address)
    except ValueError:
        return address
    if isinstance(parsed, IPv6Address):
        return str(ip_network((parsed, 64), strict=False))
    return str(parsed)
