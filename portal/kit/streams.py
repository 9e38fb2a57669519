"""Keeps open pages up to date with server-sent events, drawn and encoded once for all."""

from __future__ import annotations

import asyncio
import logging
import random
from collections import Counter
from contextlib import contextmanager, suppress
from time import monotonic
from typing import TYPE_CHECKING

from msgspec import json

from hub.meeting.base import Refused

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable, Hashable, Iterator

    from starlette.responses import Response
    from starlette.types import Receive, Send

    from portal.kit.sitting import Heard

    Draw = Callable[[], Awaitable[Response]]

log = logging.getLogger(__name__)
LOOK_SECONDS, REDRAW_SECONDS, BEAT_SECONDS, DRAW_SECONDS = 0.05, 1.0, 20.0, 30.0
LIFE_SECONDS = 1800, 3600  # then a page connects again, and one that never read has lost its place
MOST_FROM_ONE_ADDRESS = 128  # half of its connections, so that it can still load pages
HEADERS = {"content-type": "text/event-stream", "x-accel-buffering": "no"}


class Channel:
    """One page in one language. Nothing is queued: whoever missed an event gets the whole."""

    def __init__(self, draw: Draw, heard: Heard) -> None:
        self.readers = 0
        self._regions: dict[str, str] = {}
        self._count, self._whole, self._change, self._told = 0, b"", b"", 0.0
        self._next = asyncio.Event()
        self.drawing = asyncio.create_task(self._keep(draw, heard))
        self.drawing.add_done_callback(lambda _: self._next.set())

    async def follow(self, send: Send) -> None:
        has = 0
        while not self.drawing.done():
            if has == self._count:
                await self._next.wait()
                continue
            body = self._change if has == self._count - 1 else self._whole
            has = self._count
            await send({"type": "http.response.body", "body": body, "more_body": True})

    async def _keep(self, draw: Draw, heard: Heard) -> None:
        """Draw without news too: the office may have withdrawn something, or the hub gone."""
        seen, due = heard.changes, 0.0
        try:
            while True:
                if heard.changes != seen or monotonic() >= due:
                    seen, due = heard.changes, monotonic() + REDRAW_SECONDS
                    self._tell(await _drawn(draw))
                await asyncio.sleep(LOOK_SECONDS)
        except (Refused, TimeoutError):
            log.warning("open pages can't be drawn in time")

    def _tell(self, regions: dict[str, str]) -> None:
        changed = {name: it for name, it in regions.items() if self._regions.get(name) != it}
        if changed or monotonic() - self._told > BEAT_SECONDS:
            self._regions, self._told = regions, monotonic()
            self._whole, self._change = _event(regions), _event(changed)
            self._count += 1
            self._next.set()
            self._next = asyncio.Event()


class Streams:
    def __init__(self, heard: Heard, most: int, headers: dict[str, str]) -> None:
        self._heard, self._free = heard, most
        self._headers = [(k.encode(), v.encode()) for k, v in (headers | HEADERS).items()]
        self._channels: dict[Hashable, Channel] = {}
        self._from = Counter[str]()

    async def run(self) -> None:
        """End all streams when cancelled, or a server that stops would wait for them."""
        try:
            await asyncio.Event().wait()
        finally:
            for channel in self._channels.values():
                channel.drawing.cancel()

    @contextmanager
    def joining(self, key: Hashable, draw: Draw, address: str) -> Iterator[Channel]:
        if not self._free or self._from[address] >= MOST_FROM_ONE_ADDRESS:
            raise Refused("kit.busy")
        channel = self._channels.get(key)
        if channel is None or not channel.readers or channel.drawing.done():
            channel = self._channels[key] = Channel(draw, self._heard)
        self._count(channel, address, 1)
        try:
            yield channel
        finally:
            self._count(channel, address, -1)

    def _count(self, channel: Channel, address: str, more: int) -> None:
        self._free -= more
        self._from[address] += more
        channel.readers += more
        if not self._from[address]:
            del self._from[address]
        if not channel.readers:
            channel.drawing.cancel()

    async def serve(self, channel: Channel, receive: Receive, send: Send) -> None:
        await send({"type": "http.response.start", "status": 200, "headers": self._headers})
        tasks = asyncio.create_task(channel.follow(send)), asyncio.create_task(_gone(receive))
        try:
            life = random.uniform(*LIFE_SECONDS)
            await asyncio.wait(tasks, timeout=life, return_when=asyncio.FIRST_COMPLETED)
        finally:
            for task in tasks:
                task.cancel()
        with suppress(TimeoutError):
            async with asyncio.timeout(BEAT_SECONDS):
                await send({"type": "http.response.body"})


async def _drawn(draw: Draw) -> dict[str, str]:
    answer = await asyncio.wait_for(draw(), DRAW_SECONDS)
    if answer.status_code != 200:
        raise Refused("kit.busy")
    return json.decode(answer.body, type=dict[str, str])


async def _gone(receive: Receive) -> None:
    while (await receive())["type"] != "http.disconnect":
        pass


def _event(regions: dict[str, str]) -> bytes:
    return b"data: %s\n\n" % json.encode(regions)
