"""The bus over Redis pub/sub. It stores nothing, and every wait has a timeout.

A hub counts as connected while it receives its own heartbeat. The writer thread publishes rows
before commands are acknowledged; all other messages go through one bounded queue. While Redis is
down, rows are not published, so commits do not wait for it.
"""

import asyncio
import logging
import time
from collections.abc import Sequence
from typing import Any

import msgspec
from redis.asyncio.client import PubSub
from redis.backoff import NoBackoff
from redis.exceptions import RedisError
from redis.retry import Retry

from db.journal import Row
from hub.bus import Bus, BusListener, Topic, encode_rows
from hub.redis_client import async_redis_client, redis_client

log = logging.getLogger(__name__)

# uvloop raises RuntimeError for a write to a connection that Redis has just closed.
REDIS_ERRORS = (RedisError, OSError, TimeoutError, RuntimeError)
PUBLISH_SECONDS = 0.15  # the longest a commit waits when Redis has just failed
SOCKET_SECONDS = 1.0
BEAT_SECONDS = 0.5
SILENT_SECONDS = 2.0
RETRY_SECONDS = 0.5
MAX_QUEUED = 1_000

_encode = msgspec.msgpack.Encoder().encode
_decoder = msgspec.msgpack.Decoder(tuple[str, bytes])


class RedisBus(Bus):
    """Connects all hubs through one Redis. `prefix` separates installations that share it."""

    def __init__(self, hub: str, address: str, prefix: str) -> None:
        super().__init__(hub)
        self._prefix = prefix
        self._publisher = redis_client(
            address,
            socket_timeout=PUBLISH_SECONDS,
            socket_connect_timeout=PUBLISH_SECONDS,
            retry=Retry(NoBackoff(), 0),
        )
        self._client = async_redis_client(
            address, socket_timeout=SOCKET_SECONDS, socket_connect_timeout=SOCKET_SECONDS
        )
        self._listeners: dict[str, list[BusListener]] = {}
        self._outbox: asyncio.Queue[tuple[Topic, bytes]] = asyncio.Queue(MAX_QUEUED)
        self._connected = False
        self._echoed_at = 0.0

    @property
    def connected(self) -> bool:
        """Whether this hub has recently received its own heartbeat."""
        return self._connected

    @property
    def is_down(self) -> bool:
        """Whether Redis does not carry this hub's heartbeat."""
        return not self._connected

    def publish(self, meeting: int, rows: Sequence[Row]) -> None:
        """Publish committed rows. If that fails, other hubs read them from the journal."""
        if not self._connected:
            return
        try:
            self._publisher.publish(
                self._channel(Topic.ROWS), self._pack(encode_rows(meeting, rows))
            )
        except REDIS_ERRORS:
            self._connected = False

    def send(self, topic: Topic, body: bytes) -> None:
        """Queue a message, or drop it if the queue is full."""
        if not self._outbox.full():
            self._outbox.put_nowait((topic, body))

    def listen(self, topic: Topic, listener: BusListener) -> None:
        """Call `listener(hub, body)` on the event loop for other hubs' messages on a topic."""
        self._listeners.setdefault(self._channel(topic), []).append(listener)

    async def run(self) -> None:
        """Deliver messages until cancelled, retrying after any Redis error."""
        try:
            async with asyncio.TaskGroup() as tasks:
                tasks.create_task(self._retry_forever(self._receive_loop), name="bus-hears")
                tasks.create_task(self._retry_forever(self._send_loop), name="bus-says")
                tasks.create_task(self._heartbeat_loop(), name="bus-beats")
        finally:
            self._connected = False
            await self._client.aclose()
            self._publisher.close()

    async def _retry_forever(self, work: Any) -> None:
        while True:
            try:
                await work()
            except REDIS_ERRORS as error:
                if self._connected:
                    log.warning("the bus does not carry: %s", type(error).__name__)
                self._connected = False
                await asyncio.sleep(RETRY_SECONDS)

    async def _heartbeat_loop(self) -> None:
        while True:
            self.send(Topic.BEAT, b"")
            await asyncio.sleep(BEAT_SECONDS)

    async def _send_loop(self) -> None:
        while True:
            topic, body = await self._outbox.get()
            await self._client.publish(self._channel(topic), self._pack(body))

    async def _receive_loop(self) -> None:
        async with self._client.pubsub() as pubsub:
            await pubsub.subscribe(*map(self._channel, Topic))  # listeners may be added later
            self._echoed_at = time.monotonic()
            while True:
                await self._receive(pubsub)
                if time.monotonic() - self._echoed_at > SILENT_SECONDS:
                    raise TimeoutError

    async def _receive(self, pubsub: PubSub) -> None:
        message = await pubsub.get_message(ignore_subscribe_messages=True, timeout=BEAT_SECONDS)
        if message is None:
            return
        channel = message["channel"].decode()
        try:
            hub, body = _decoder.decode(message["data"])
        except msgspec.DecodeError:
            log.warning("something on the bus is no message of a hub")
            return
        if hub == self.hub:
            self._on_echo(channel)
            return
        for listener in self._listeners.get(channel, ()):
            listener(hub, body)

    def _on_echo(self, channel: str) -> None:
        if channel == self._channel(Topic.BEAT):
            self._echoed_at = time.monotonic()
            self._connected = True

    def _channel(self, topic: Topic) -> str:
        return f"{self._prefix}:{topic}"

    def _pack(self, body: bytes) -> bytes:
        return _encode((self.hub, body))
