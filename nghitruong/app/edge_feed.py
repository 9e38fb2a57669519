"""Publish the public and hall views, and nothing else, to edge hubs over Redis.

The hub that holds a short lease in Redis publishes. If it dies or loses the database, another
takes the lease and starts a new term. Messages go through one ordered queue. Any failure ends the
term, and edges then read a snapshot.
"""

import asyncio
import logging
import time
from collections import deque
from collections.abc import Awaitable
from contextlib import suppress
from typing import Any

from redis import asyncio as redis_asyncio
from redis.asyncio.client import Pipeline
from sqlalchemy.exc import SQLAlchemyError

from hub.auth import sessions
from hub.feed import BEAT_SECONDS, FeedBeat, FeedKeys, FeedMessage, FeedStream, encode, feed_streams
from hub.meeting.views import Json, as_json
from hub.redis_bus import REDIS_ERRORS
from hub.redis_client import async_redis_client
from nghitruong.app.application import Application
from nghitruong.app.bulletins import build_bulletin
from nghitruong.app.live import LiveMeeting

log = logging.getLogger(__name__)

LEASE_SECONDS = 1.5
SOCKET_SECONDS = 1.0
STORED_SECONDS = 20.0
STORE_AGAIN_SECONDS = 5.0
MAX_QUEUED = 2_000
ACQUIRE_LEASE = """local held = redis.call('get', KEYS[1])
if held and held ~= ARGV[1] then return 0 end
redis.call('set', KEYS[1], ARGV[1], 'PX', ARGV[2])
return 1"""
RELEASE_LEASE = (
    "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end"
)


class Feed:
    """Publishes one view of one room."""

    def __init__(self, feeder: EdgePublisher, place: FeedStream, live: LiveMeeting) -> None:
        self._feeder = feeder
        self._place = place
        self._fanout = live.fanout
        self.count = 0
        self._stored = 0.0
        self._gallery = self._fanout.tap(place.eyes, place.room, self)
        self._number = live.processor.meeting.number
        self._send(self._snapshot())

    def on_frames(self, number: int, data: bytes) -> None:
        """Publish the frames that were just sent to local screens."""
        self._number = number
        self._publish_next(frames=data)

    def on_reset(self, number: int) -> None:
        """Publish a snapshot, because the state does not follow from earlier frames."""
        self._number = number
        self._publish_next(parts=self._parts())

    def store(self, now: float) -> None:
        """Store a snapshot in Redis if the view changed or the stored one will expire."""
        if now >= self._stored + STORE_AGAIN_SECONDS:
            self._stored = now
            self._feeder.store(self._place, self._snapshot())

    def end(self) -> None:
        self._fanout.untap(self._place.eyes, self._place.room)

    def _publish_next(self, **fields: Any) -> None:
        self.count += 1
        self._stored = 0.0
        self._send(FeedMessage(self._feeder.term, self.count, self._number, **fields))

    def _send(self, message: FeedMessage) -> None:
        self._feeder.publish(self._place, message)

    def _snapshot(self) -> FeedMessage:
        return FeedMessage(self._feeder.term, self.count, self._number, parts=self._parts())

    def _parts(self) -> dict[str, Json]:
        return {name: as_json(part) for name, part in self._gallery.snapshot().items()}


class EdgePublisher:
    """Competes for the lease, and publishes while it holds it."""

    def __init__(self, app: Application) -> None:
        settings = app.settings
        self._app = app
        self._names = FeedKeys(settings.redis_prefix)
        self._address = settings.redis_url
        self.term = 0  # 0: another hub feeds, or nobody
        self._feeds: dict[FeedStream, Feed] = {}
        self._outbox: deque[tuple[str, bytes, bool]] = deque()
        self._wakeup = asyncio.Event()
        self._renewed_at = 0.0
        self._walls: dict[str, str] | None = None

    async def run(self) -> None:
        """Feed whenever no other hub does, until cancelled."""
        client = async_redis_client(
            self._address, socket_timeout=SOCKET_SECONDS, socket_connect_timeout=SOCKET_SECONDS
        )
        try:
            async with asyncio.TaskGroup() as tasks:
                tasks.create_task(self._publish(client), name="feed")
                tasks.create_task(self._poll_displays(), name="walls")
                while True:
                    await self._end_on_error(self._tick(client))
                    await asyncio.sleep(BEAT_SECONDS)
        finally:
            self._end_term()
            with suppress(*REDIS_ERRORS):
                await client.eval(RELEASE_LEASE, 1, self._names.lease, self._app.bus.hub)
            await client.aclose()

    def publish(self, place: FeedStream, message: FeedMessage) -> None:
        """Queue a message. A full queue ends the term."""
        self._queue(self._names.of(place), encode(message))

    def store(self, place: FeedStream, message: FeedMessage) -> None:
        """Queue a snapshot to be stored under the view's key."""
        self._queue(self._names.of(place), encode(message), stored=True)

    def _queue(self, name: str, body: bytes, *, stored: bool = False) -> None:
        if len(self._outbox) < MAX_QUEUED:
            self._outbox.append((name, body, stored))
            self._wakeup.set()
        else:
            self.term = 0  # ended at the next beat, as if the lease were lost

    async def _tick(self, client: redis_asyncio.Redis) -> None:
        """Take or renew the lease and send a heartbeat, or stop publishing."""
        current = self._app.current()
        if self.term and not self._app.is_ready():
            self._beat(readable=False)
            self.term = 0  # a hub that can reach the database takes over
        able = current is not None and self._walls is not None and self._app.is_ready()
        if current is None or not able or not await self._renew_lease(client):
            self._end_term()
            return
        if not self.term:
            self._end_term()
            self.term = self._app.clock.now()
            log.info("this hub feeds the edges", extra={"hub": self._app.bus.hub})
        self._update_feeds(current)
        self._beat(readable=True)

    async def _renew_lease(self, client: redis_asyncio.Redis) -> bool:
        now = time.monotonic()
        hub = self._app.bus.hub
        milliseconds = int(LEASE_SECONDS * 1000)
        if not await client.eval(ACQUIRE_LEASE, 1, self._names.lease, hub, milliseconds):
            return False
        if now - self._renewed_at > LEASE_SECONDS:
            self.term = 0  # it had run out, and somebody may have fed meanwhile
        self._renewed_at = now
        return True

    def _update_feeds(self, current: LiveMeeting) -> None:
        """Keep a feed for each view and room of the current session."""
        meeting = current.processor.meeting
        wanted = feed_streams(current.processor.number, meeting.rooms)
        for gone in self._feeds.keys() - set(wanted):
            self._feeds.pop(gone).end()
        for place in wanted:
            if place not in self._feeds:
                self._feeds[place] = Feed(self, place, current)
            self._feeds[place].store(time.monotonic())

    def _beat(self, *, readable: bool) -> None:
        session = next((place.session for place in self._feeds), 0)
        live = self._app.current()
        beat = FeedBeat(
            term=self.term,
            hub=self._app.settings.hub,
            now=(live.processor if live else self._app).clock.now(),
            readable=readable,
            session=session,
            counts={str(place): feed.count for place, feed in self._feeds.items()},
            walls=self._walls or {},
            recording=live is not None and live.hybrid is not None and live.hybrid.recording,
            caption=live.captions.shown if live else None,
            bulletin=None if self._app.settings.portal == "off" else build_bulletin(self._app),
        )
        self._queue(self._names.beat, encode(beat))

    async def _publish(self, client: redis_asyncio.Redis) -> None:
        """Send queued messages in order. A failure ends the term."""
        while True:
            await self._wakeup.wait()
            self._wakeup.clear()
            async with client.pipeline(transaction=False) as pipe:
                while self._outbox:
                    _put(pipe, *self._outbox.popleft())
                await self._end_on_error(pipe.execute())

    async def _end_on_error(self, work: Awaitable[object]) -> None:
        try:
            await work
        except REDIS_ERRORS as error:
            if self.term:
                log.warning("edges are not fed: %s", type(error).__name__)
            self._end_term()

    def _end_term(self) -> None:
        self.term = 0
        for feed in self._feeds.values():
            feed.end()
        self._feeds.clear()

    async def _poll_displays(self) -> None:
        """Poll the paired displays, because an edge has no access to the accounts."""
        while True:
            with suppress(SQLAlchemyError, OSError):  # keep the previous list
                now = self._app.clock.now()
                self._walls = await asyncio.to_thread(sessions.display_tokens, self._app.doors, now)
            await asyncio.sleep(BEAT_SECONDS)


def _put(pipe: Pipeline, name: str, body: bytes, stored: bool) -> None:
    if stored:
        pipe.set(name, body, px=int(STORED_SECONDS * 1000))
    else:
        pipe.publish(name, body)
