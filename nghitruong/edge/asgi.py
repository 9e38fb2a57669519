"""The web application of an edge: its live socket, its signs of health and the public page."""

import asyncio
import logging
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager

from starlette.applications import Starlette
from starlette.middleware import Middleware
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import BaseRoute, Route, WebSocketRoute

from hub.web.bundle import load_bundle
from hub.web.security import BodyLimitMiddleware, SecurityHeadersMiddleware, TrustedOriginMiddleware
from nghitruong.edge.application import EdgeApplication
from nghitruong.edge.endpoint import EdgeEndpoint
from nghitruong.edge.metrics import EdgeMetrics
from portal.pages import public_routes

log = logging.getLogger(__name__)


def create_asgi_app(edge: EdgeApplication, stop: Callable[[], None]) -> Starlette:
    """Return the application; `stop` ends the process when the edge itself fails."""

    @asynccontextmanager
    async def open_house(_: Starlette) -> AsyncIterator[None]:
        task = asyncio.create_task(edge.run(), name="edge")
        task.add_done_callback(lambda done: _on_over(done, stop))
        yield
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)

    protection = [
        Middleware(SecurityHeadersMiddleware, settings=edge.settings),
        Middleware(TrustedOriginMiddleware, settings=edge.settings),
        Middleware(BodyLimitMiddleware, settings=edge.settings),
    ]
    return Starlette(routes=_routes(edge), lifespan=open_house, middleware=protection)


def _on_over(done: asyncio.Task[None], stop: Callable[[], None]) -> None:
    """End the process when the edge ended by itself, and leave word why."""
    if not done.cancelled():
        log.critical("the edge has failed", exc_info=done.exception())
        stop()


def _routes(edge: EdgeApplication) -> list[BaseRoute]:
    async def healthz(_: Request) -> Response:
        payload = {"screens": len(edge.screens()), "session": edge.number, "feeder": edge.feeder}
        return JSONResponse(payload)

    async def readyz(_: Request) -> Response:
        ready = edge.is_ready()
        return JSONResponse({"ready": ready}, status_code=200 if ready else 503)

    endpoint = EdgeEndpoint(edge, load_bundle("room_display").build)
    return [
        Route("/healthz", healthz),
        Route("/readyz", readyz),
        WebSocketRoute("/live", endpoint.serve),
        *EdgeMetrics(edge).routes(),
        *public_routes(edge.settings),
    ]
