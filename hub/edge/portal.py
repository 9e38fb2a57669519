"""Serves the portal the way a hub is served, and lets it hear the public feed."""

from __future__ import annotations

import asyncio
from collections import Counter
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING

import uvicorn

from hub.app.portal_feed import hear_hub
from hub.app.reachable import Reachable
from hub.app.serving import OPTIONS, Server, certificate_of, unheeded, way_in
from hub.settings import raise_descriptor_limit

if TYPE_CHECKING:
    from collections.abc import Callable

    from starlette.types import ASGIApp, Receive, Scope, Send

    from hub.bulletin import Bulletin
    from hub.settings import Settings

    Take = Callable[[Bulletin], None]

BODY_SECONDS = 300.0  # photos come over a weak mobile network
FIRST_NEWS_SECONDS = 1.5


class Informed:
    """The visitor for whom the portal starts waits for a bulletin, or would miss the sitting."""

    def __init__(self, app: ASGIApp, take: Take) -> None:
        self._app, self._take, self._open = app, take, asyncio.Event()

    def take(self, bulletin: Bulletin) -> None:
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
    reachable = Reachable(settings)
    options = OPTIONS | way_in(settings, Counter(), BODY_SECONDS) | certificate_of(reachable)
    options |= {"port": settings.portal_port, "ws": "none", "lifespan": "off"}
    informed = Informed(app, take)
    made = Server(uvicorn.Config(informed, **options), reachable, ready, unheeded)
    hear = partial(hear_redis, settings) if settings.feeds else partial(hear_hub, settings.data_dir)
    made.beside = [partial(hear, informed.take)]
    return made


async def hear_redis(settings: Settings, take: Take) -> None:
    from hub.edge.house import EdgeHouse  # a portal that is alone need not load Redis

    await EdgeHouse(settings, take).run()
