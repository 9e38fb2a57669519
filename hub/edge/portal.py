"""Serves the portal the way a hub is served, and lets it hear the public feed."""

from __future__ import annotations

from collections import Counter
from functools import partial
from typing import TYPE_CHECKING

import uvicorn

from hub.app.portal_feed import hear_hub
from hub.app.reachable import Reachable
from hub.app.serving import OPTIONS, Server, certificate_of, unheeded, way_in
from hub.settings import raise_descriptor_limit

if TYPE_CHECKING:
    from collections.abc import Callable

    from starlette.types import ASGIApp

    from hub.bulletin import Bulletin
    from hub.settings import Settings

    Take = Callable[[Bulletin], None]

BODY_SECONDS = 300.0  # photos come over a weak mobile network


def portal_server(
    app: ASGIApp, settings: Settings, take: Take, ready: Callable[[], None]
) -> Server:
    """`take` gets the hub's bulletin again and again, while that is known to be true."""
    raise_descriptor_limit()
    reachable = Reachable(settings)
    options = OPTIONS | way_in(settings, Counter(), BODY_SECONDS) | certificate_of(reachable)
    options |= {"port": settings.portal_port, "ws": "none", "lifespan": "off"}
    made = Server(uvicorn.Config(app, **options), reachable, ready, unheeded)
    hear = partial(hear_redis, settings) if settings.feeds else partial(hear_hub, settings.data_dir)
    made.beside = [partial(hear, take)]
    return made


async def hear_redis(settings: Settings, take: Take) -> None:
    from hub.edge.house import EdgeHouse  # a portal that is alone need not load Redis

    await EdgeHouse(settings, take).run()
