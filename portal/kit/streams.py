"""Update open pages with server-sent events, rendered and encoded once for all clients.

A region is a piece of a page's HTML, named by its element's id.
"""

import asyncio
import logging
import random
from collections import Counter
from collections.abc import Awaitable, Callable, Hashable, Iterator
from contextlib import contextmanager, suppress
from time import monotonic
from typing import TYPE_CHECKING

from msgspec import json

from hub.errors import UserError
from portal.kit.bulletins import BulletinStore

if TYPE_CHECKING:
    from starlette.responses import Response
    from starlette.types import Receive, Send


type Render = Callable[[], Awaitable[Response]]

log = logging.getLogger(__name__)
POLL_SECONDS = 0.05
REFRESH_SECONDS = 1.0
HEARTBEAT_SECONDS = 20.0
RENDER_TIMEOUT_SECONDS = 30.0
LIFETIME_SECONDS = (
    1800,
    3600,
)  # then clients reconnect, which frees the slots of stalled ones
MAX_PER_ADDRESS = 128  # half of its connections, so that it can still load pages
HEADERS = {"content-type": "text/event-stream", "x-accel-buffering": "no"}


class Channel:
    """One page in one language. Nothing is queued: a client that lags gets the full state."""

    def __init__(self, render: Render, bulletins: BulletinStore) -> None:
        self.readers = 0
        self._regions: dict[str, str] = {}
        self._version = 0
        self._full_event = b""
        self._delta_event = b""
        self._published_at = 0.0
        self._updated = asyncio.Event()
        self.task = asyncio.create_task(self._refresh(render, bulletins))
        self.task.add_done_callback(lambda _: self._updated.set())

    async def follow(self, send: Send) -> None:
        """Send a client each update until the channel ends: the changes, or all after a lag."""
        sent_version = 0
        while not self.task.done():
            if sent_version == self._version:
                await self._updated.wait()
                continue
            body = self._delta_event if sent_version == self._version - 1 else self._full_event
            sent_version = self._version
            await send({"type": "http.response.body", "body": body, "more_body": True})

    async def _refresh(self, render: Render, bulletins: BulletinStore) -> None:
        """Render after each change, and periodically to notice withdrawals or a silent hub."""
        seen = bulletins.changes
        due = 0.0
        try:
            while True:
                if bulletins.changes != seen or monotonic() >= due:
                    seen = bulletins.changes
                    due = monotonic() + REFRESH_SECONDS
                    self._publish(await _render_regions(render))
                await asyncio.sleep(POLL_SECONDS)
        except UserError, TimeoutError:
            log.warning("open pages can't be drawn in time")

    def _publish(self, regions: dict[str, str]) -> None:
        """Encode the next event and wake the clients, after a change or for a heartbeat."""
        changed = {name: html for name, html in regions.items() if self._regions.get(name) != html}
        if changed or monotonic() - self._published_at > HEARTBEAT_SECONDS:
            self._regions = regions
            self._published_at = monotonic()
            self._full_event = _encode_event(regions)
            self._delta_event = _encode_event(changed)
            self._version += 1
            self._updated.set()
            self._updated = asyncio.Event()


class Streams:
    """The open channels, with limits on clients in total and per address."""

    def __init__(self, bulletins: BulletinStore, max_clients: int, headers: dict[str, str]) -> None:
        self._bulletins = bulletins
        self._free = max_clients
        self._headers = [
            (name.encode(), value.encode()) for name, value in (headers | HEADERS).items()
        ]
        self._channels: dict[Hashable, Channel] = {}
        self._by_address = Counter[str]()

    async def run(self) -> None:
        """End all streams when cancelled, so that they do not delay the server's shutdown."""
        try:
            await asyncio.Event().wait()
        finally:
            for channel in self._channels.values():
                channel.task.cancel()

    @contextmanager
    def subscribe(self, key: Hashable, render: Render, address: str) -> Iterator[Channel]:
        """Join the channel for a key, starting it if needed.

        Refuse if there are too many clients.
        """
        if not self._free or self._by_address[address] >= MAX_PER_ADDRESS:
            raise UserError("kit.busy")
        channel = self._channels.get(key)
        if channel is None or not channel.readers or channel.task.done():
            channel = self._channels[key] = Channel(render, self._bulletins)
        self._add_readers(channel, address, 1)
        try:
            yield channel
        finally:
            self._add_readers(channel, address, -1)

    def _add_readers(self, channel: Channel, address: str, delta: int) -> None:
        """Count a client in (1) or out (-1), and stop a channel that has none left."""
        self._free -= delta
        self._by_address[address] += delta
        channel.readers += delta
        if not self._by_address[address]:
            del self._by_address[address]
        if not channel.readers:
            channel.task.cancel()

    async def serve(self, channel: Channel, receive: Receive, send: Send) -> None:
        await send({"type": "http.response.start", "status": 200, "headers": self._headers})
        tasks = (
            asyncio.create_task(channel.follow(send)),
            asyncio.create_task(_wait_for_disconnect(receive)),
        )
        try:
            lifetime = random.uniform(*LIFETIME_SECONDS)
            await asyncio.wait(tasks, timeout=lifetime, return_when=asyncio.FIRST_COMPLETED)
        finally:
            for task in tasks:
                task.cancel()
        with suppress(TimeoutError):
            async with asyncio.timeout(HEARTBEAT_SECONDS):
                await send({"type": "http.response.body"})


async def _render_regions(render: Render) -> dict[str, str]:
    response = await asyncio.wait_for(render(), RENDER_TIMEOUT_SECONDS)
    if response.status_code != 200:
        raise UserError("kit.busy")
    return json.decode(response.body, type=dict[str, str])


async def _wait_for_disconnect(receive: Receive) -> None:
    while (await receive())["type"] != "http.disconnect":
        pass


def _encode_event(regions: dict[str, str]) -> bytes:
    return b"data: %s\n\n" % json.encode(regions)
