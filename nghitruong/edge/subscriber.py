"""The edge's ear on Redis: it listens and reads, and says nothing there."""

import asyncio
import logging
import time
from collections.abc import Callable, Iterable
from typing import Any

import msgspec
from redis.asyncio.client import PubSub
from redis.exceptions import RedisError

from hub.feed import (
    BEAT_SECONDS,
    FeedBeat,
    FeedKeys,
    FeedMessage,
    FeedStream,
    decode_beat,
    decode_message,
    parse_stream,
)
from hub.redis_client import async_redis_client

log = logging.getLogger(__name__)

# uvloop raises RuntimeError for a write to a connection that Redis has just closed.
AWAY = (RedisError, OSError, TimeoutError, RuntimeError)
SOCKET_SECONDS = 1.0
SILENT_SECONDS = 3.0  # after so long without a word it is tried from the beginning
RETRY_SECONDS = 0.5
READ_SECONDS = 0.25


class FeedSubscriber:
    """Calls `beaten` and `told` with what is heard, and reads whatever place is `behind`."""

    def __init__(
        self,
        address: str,
        prefix: str,
        beaten: Callable[[FeedBeat], None],
        told: Callable[[FeedStream, FeedMessage], None],
        behind: Callable[[], Iterable[FeedStream]],
    ) -> None:
        self._names = FeedKeys(prefix)
        self._client = async_redis_client(
            address, socket_timeout=SOCKET_SECONDS, socket_connect_timeout=SOCKET_SECONDS
        )
        self._beaten, self._told, self._behind = beaten, told, behind

    async def run(self) -> None:
        """Listen until cancelled; whatever goes wrong with Redis is tried again."""
        try:
            async with asyncio.TaskGroup() as tasks:
                tasks.create_task(self._again(self._hear), name="feed")
                tasks.create_task(self._again(self._read), name="whole")
        finally:
            await self._client.aclose()

    async def _again(self, work: Any) -> None:
        while True:
            try:
                await work()
            except AWAY as away:
                log.warning("the feed does not come: %s", type(away).__name__)
                await asyncio.sleep(RETRY_SECONDS)

    async def _hear(self) -> None:
        async with self._client.pubsub() as pubsub:
            await pubsub.psubscribe(self._names.every)
            heard = time.monotonic()
            while time.monotonic() - heard < SILENT_SECONDS:
                if await self._take(pubsub):
                    heard = time.monotonic()
        raise TimeoutError

    async def _take(self, pubsub: PubSub) -> bool:
        message = await pubsub.get_message(ignore_subscribe_messages=True, timeout=BEAT_SECONDS)
        if message is None:
            return False
        self._understand(message["channel"].decode(), message["data"])
        return True

    async def _read(self) -> None:
        """Read the whole of every place that has lost something, or knows nothing yet."""
        while True:
            for place in list(self._behind()):
                result = await self._client.get(self._names.of(place))
                if isinstance(result, bytes):
                    self._understand(self._names.of(place), result)
            await asyncio.sleep(READ_SECONDS)

    def _understand(self, name: str, body: bytes) -> None:
        try:
            if name == self._names.beat:
                self._beaten(decode_beat(body))
            elif place := parse_stream(name.removeprefix(self._names.every[:-1])):
                self._told(place, decode_message(body))
        except msgspec.DecodeError:
            log.warning("something on the bus is no message of a feed")
