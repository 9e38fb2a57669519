"""Rate limits shared through Redis, so that trying another hub gives no extra attempts.

While Redis is down, each hub enforces the limits by itself. Calls time out quickly, and a failure
suspends them for a while.
"""

import logging
import time
from collections.abc import Callable

from redis.backoff import NoBackoff
from redis.exceptions import RedisError
from redis.retry import Retry

from hub.auth.limits import RateLimit
from hub.redis_client import redis_client

log = logging.getLogger(__name__)

WAIT_SECONDS = 0.2
RETRY_SECONDS = 2.0

# The same algorithm as `RateLimit.take`.
_TAKE = """
local free_at = math.max(tonumber(redis.call('GET', KEYS[1]) or '0'), tonumber(ARGV[1]))
if free_at > tonumber(ARGV[1]) + tonumber(ARGV[3]) then free_at = tonumber(ARGV[1]) end
local allowed = free_at + tonumber(ARGV[2]) <= tonumber(ARGV[1]) + tonumber(ARGV[3])
if allowed then free_at = free_at + tonumber(ARGV[2]) end
local milliseconds = math.ceil(tonumber(ARGV[3]) / 1000)
redis.call('SET', KEYS[1], string.format('%.0f', free_at), 'PX', milliseconds)
return allowed and 1 or 0
"""
_GIVE_BACK = """
local free_at = redis.call('GET', KEYS[1])
if free_at then
    local before = string.format('%.0f', tonumber(free_at) - tonumber(ARGV[1]))
    redis.call('SET', KEYS[1], before, 'KEEPTTL')
end
"""


class RedisLimitStore:
    """The Redis client that a hub's limits share, with a pause after each failure."""

    def __init__(self, address: str, prefix: str) -> None:
        self._prefix = prefix
        self._client = redis_client(
            address,
            socket_timeout=WAIT_SECONDS,
            socket_connect_timeout=WAIT_SECONDS,
            retry=Retry(NoBackoff(), 0),
        )
        self._retry_at = 0.0

    def limit(self, name: str, count: int, period: int) -> SharedLimit:
        """Create a shared limit of `count` attempts per `period` microseconds."""
        return SharedLimit(self, f"{self._prefix}:limit:{name}", count, period)

    def run_script(self, script: str, key: str, *args: int) -> int | None:
        """Run a Lua script on a key. Return None if Redis is down."""
        return self._call(lambda: self._client.eval(script, 1, key, *map(str, args)))

    def forget(self, key: str) -> None:
        """Remove a key."""
        self._call(lambda: self._client.delete(key))

    def _call(self, work: Callable[[], object]) -> int | None:
        if time.monotonic() < self._retry_at:
            return None
        try:
            result = work()
        except (RedisError, OSError) as error:
            self._retry_at = time.monotonic() + RETRY_SECONDS
            log.warning("limits are counted by this hub alone: %s", type(error).__name__)
            return None
        return result if isinstance(result, int) else 0


class SharedLimit(RateLimit):
    """A rate limit in Redis, with the in-memory one as a fallback."""

    def __init__(self, store: RedisLimitStore, name: str, count: int, period: int) -> None:
        super().__init__(count, period)
        self._store = store
        self._name = name

    def take(self, key: str, now: int) -> bool:
        """Consume one attempt. Return False if none is left."""
        allowed_locally = super().take(key, now)
        result = self._store.run_script(_TAKE, self._redis_key(key), now, self._step, self._per)
        return allowed_locally if result is None else result == 1

    def refund(self, key: str) -> None:
        """Refund an attempt that succeeded."""
        super().refund(key)
        self._store.run_script(_GIVE_BACK, self._redis_key(key), self._step)

    def reset(self, key: str) -> None:
        """Reset a key's limit."""
        super().reset(key)
        self._store.forget(self._redis_key(key))

    def _redis_key(self, key: str) -> str:
        return f"{self._name}:{key}"
