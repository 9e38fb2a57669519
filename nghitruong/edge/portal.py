"""Serves the portal the way a hub is served, and lets it hear the public feed."""

import asyncio
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from math import inf
from pathlib import Path
from time import monotonic

import uvicorn
from starlette.types import ASGIApp, Receive, Scope, Send

from hub.app.address_monitor import AddressMonitor
from hub.bulletin import Bulletin
from hub.feed import BEAT_SECONDS, SILENT_SECONDS
from hub.settings import Settings, raise_descriptor_limit
from nghitruong.app.portal_feed import receive_bulletins
from nghitruong.app.server import OPTIONS, Server, do_nothing, listen_options, tls_options
from nghitruong.app.sleep import bulletin_between_sittings

type Take = Callable[[Bulletin], None]

BODY_SECONDS = 300.0  # photos come over a weak mobile network
FIRST_NEWS_SECONDS = 1.5


class WaitForBulletin:
    """The visitor for whom the portal starts waits for a bulletin, or would miss the sitting."""

    def __init__(self, app: ASGIApp, take: Take) -> None:
        self._app, self._take, self._open = app, take, asyncio.Event()
        self._heard_at = -inf

    async def stand_in_for_hub(self, data_dir: Path) -> None:
        """A hub that sleeps between sittings says nothing, and that is no fault to report."""
        while True:
            silent = monotonic() - self._heard_at > SILENT_SECONDS / 2
            if silent and (bulletin := bulletin_between_sittings(data_dir)):
                self.take(bulletin)
            await asyncio.sleep(BEAT_SECONDS)

    def take(self, bulletin: Bulletin) -> None:
        self._heard_at = monotonic()
        self._take(bulletin)
        self._open.set()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if not self._open.is_set():
            with suppress(TimeoutError):
                await asyncio.wait_for(self._open.wait(), FIRST_NEWS_SECONDS)
            self._open.set()
        await self._app(scope, receive, send)


def portal_server(
    app: ASGIApp, settings: Settings, take: Take, ready: Callable[[], None]
) -> Server:
    """`take` gets the hub's bulletin again and again, while that is known to be true."""
    raise_descriptor_limit()
    reachable = AddressMonitor(settings)
    options = OPTIONS | listen_options(settings, Counter(), BODY_SECONDS) | tls_options(reachable)
    options |= {"port": settings.portal_port, "ws": "none", "lifespan": "off"}
    informed = WaitForBulletin(app, take)
    server = Server(
        uvicorn.Config(informed, **options), reachable, ready, do_nothing, settings.transports
    )
    hear = (
        partial(receive_from_redis, settings)
        if settings.feeds
        else partial(receive_bulletins, settings.data_dir)
    )
    server.background_tasks = [partial(hear, informed.take)]
    if settings.sleep_seconds:
        server.background_tasks.append(partial(informed.stand_in_for_hub, settings.data_dir))
    return server


async def receive_from_redis(settings: Settings, take: Take) -> None:
    from nghitruong.edge.application import (
        EdgeApplication,  # a portal that is alone need not load Redis
    )

    await EdgeApplication(settings, take).run()
