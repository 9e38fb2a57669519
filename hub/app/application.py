"""The web application of a house: its pages, its live socket, its signs of health."""

from __future__ import annotations

import asyncio
import logging
from contextlib import asynccontextmanager
from typing import TYPE_CHECKING

from msgspec.structs import replace
from starlette.applications import Starlette
from starlette.responses import JSONResponse, Response
from starlette.routing import Mount, Route, WebSocketRoute

import chair_console.pages
import delegate_ui.pages
import office.pages
import room_display.pages
from hub.app.endpoint import LiveEndpoint
from hub.app.metrics import Metrics
from hub.app.watch_pages import watch_routes
from hub.web.bundle import BundleFiles, bundle_of, folder_of
from hub.web.doors import doors_routes
from hub.web.guard import protection
from office.kit.registry import each_slice

if TYPE_CHECKING:
    from collections.abc import AsyncIterator, Callable

    from starlette.requests import Request
    from starlette.routing import BaseRoute
    from starlette.types import Receive, Scope, Send

    from hub.app.house import House

log = logging.getLogger(__name__)

SCREENS = ("chair_console", "delegate_ui", "room_display")
BETWEEN_SLICES = 0.001  # seconds, in which the screens are served


class Application:
    """Serves the hall's screens at once, and the pages as soon as the office is loaded.

    Loading the office takes as long as the rest of a start, and a vote need not wait for it.
    `stop` ends the process when the house itself fails.
    """

    def __init__(self, house: House, stop: Callable[[], None]) -> None:
        self._house, self._stop = house, stop
        live = LiveEndpoint(house, bundle_of(SCREENS[0]).build)
        self._short = (Route("/healthz", healthz), WebSocketRoute("/live", live.serve))
        self._app = self._with([], ())
        self._loading: asyncio.Task[None] | None = None

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "lifespan" and all(scope["path"] != it.path for it in self._short):
            await self.pages_loaded()
        await self._app(scope, receive, send)

    async def pages_loaded(self) -> None:
        """Load the pages, or wait for whoever has begun to."""
        self._loading = self._loading or asyncio.create_task(self._load(), name="pages")
        await asyncio.shield(self._loading)

    async def _load(self) -> None:
        # On the loop and not in a thread: two threads that import can deadlock.
        with self._house.watch.excusing():
            for _ in each_slice():
                await asyncio.sleep(BETWEEN_SLICES)
            table = office.pages.page_table(*{route.path for route in self._house.demo_routes})
            self._house.site = replace(self._house.site, pages=table)
            self._app = self._with(_routes(self._house), office.pages.upload_paths())

    def _with(self, routes: list[BaseRoute], uploads: tuple[str, ...]) -> Starlette:
        house = self._house
        made = Starlette(
            routes=[*self._short, *routes],
            lifespan=self._open_house,
            middleware=protection(
                house.site, uploads, self._short, framing=bool(house.demo_routes)
            ),
        )
        made.state.house, made.state.site = house, house.site
        return made

    @asynccontextmanager
    async def _open_house(self, _: Starlette) -> AsyncIterator[None]:
        ready = asyncio.Event()
        task = asyncio.create_task(self._house.run(ready), name="house")
        task.add_done_callback(lambda done: _on_over(done, self._stop))
        await ready.wait()
        yield
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)


def _on_over(done: asyncio.Task[None], stop: Callable[[], None]) -> None:
    """End the process when the house ended by itself, and leave word why."""
    if not done.cancelled():
        log.critical("the house has failed", exc_info=done.exception())
        stop()


def _routes(house: House) -> list[BaseRoute]:
    bundles = [Mount(f"/static/{name}", BundleFiles(directory=folder_of(name))) for name in SCREENS]
    return [
        Route("/readyz", readyz),
        *bundles,
        *chair_console.pages.ROUTES,
        *delegate_ui.pages.ROUTES,
        *room_display.pages.ROUTES,
        *office.pages.office_routes(),
        *Metrics(house).routes(),
        *watch_routes(house),
        *doors_routes(),
        *house.demo_routes,
    ]


async def healthz(request: Request) -> Response:
    """Say that the house is open, how many sessions it has, how many of them open, and screens."""
    house: House = request.app.state.house
    screens = sum(len(meeting.audience) for meeting in house.meetings.values())
    sessions = {"sessions": len(house.listing.glances), "open": len(house.meetings)}
    return JSONResponse(sessions | {"screens": screens})


async def readyz(request: Request) -> Response:
    """Say whether commands can be recorded here; a balancer sends nobody to a hub that says no."""
    house: House = request.app.state.house
    ready = house.is_ready()
    return JSONResponse({"ready": ready}, status_code=200 if ready else 503)
