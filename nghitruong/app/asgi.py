"""The hub's ASGI application: pages, live socket and health checks."""

import asyncio
import logging
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from time import monotonic

from msgspec.structs import replace
from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import BaseRoute, Route, WebSocketRoute
from starlette.types import Receive, Scope, Send

from hub.web.bundle import load_bundle
from hub.web.guard import build_middleware
from nghitruong.app.application import Application
from nghitruong.app.endpoint import LiveEndpoint
from office.kit.council.store import load_profile
from office.kit.registry import import_slices

log = logging.getLogger(__name__)

BETWEEN_SLICES = 0.001  # seconds, in which the screens are served
# With fewer requests of screens in this time, the hall is taken to be back.
QUIET_REQUESTS, QUIET_SECONDS = 8, 0.05
SCREENS_FIRST_SECONDS = 3.0  # the longest that the office waits for it


class ASGIApplication:
    """Serves the hall's screens at once, and the pages as soon as the office is loaded.

    Loading the office takes as long as the rest of startup, and a vote need not wait for it.
    `stop` ends the process if the background tasks fail.
    """

    def __init__(self, app: Application, stop: Callable[[], None]) -> None:
        self._app = app
        self._stop = stop
        live = LiveEndpoint(app, load_bundle("chair_console").build)
        self._core_routes = (Route("/healthz", healthz), WebSocketRoute("/live", live.serve))
        self._starlette = self._build([], ())
        self._loading: asyncio.Task[None] | None = None
        self._screen_requests = 0

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "lifespan" and all(
            scope["path"] != route.path for route in self._core_routes
        ):
            await self.pages_loaded()
        else:
            self._screen_requests += 1
        await self._app.vote_priority.serve(self._starlette, scope, receive, send)

    async def pages_loaded(self) -> None:
        """Load the pages, or wait for the load in progress."""
        self._loading = self._loading or asyncio.create_task(self._load(), name="pages")
        await asyncio.shield(self._loading)

    async def _load(self) -> None:
        await asyncio.sleep(QUIET_SECONDS)  # screens may be queued at the port
        deadline = monotonic() + SCREENS_FIRST_SECONDS
        await self._let_screens_in(deadline)
        # On the loop and not in a thread: two threads that import can deadlock.
        with self._app.watch.suppress_lag_warnings():
            for _ in import_slices():
                await self._let_screens_in(deadline)
            import office.routes
            from nghitruong.app.routes import page_routes

            table = office.routes.page_table(*{route.path for route in self._app.demo_routes})
            self._app.site = replace(self._app.site, pages=table)
            self._starlette = self._build(page_routes(self._app), office.routes.upload_paths())
        if self._app.settings.on_province_server:  # so that its first page names the council
            await asyncio.to_thread(load_profile, self._app.record.office)
        self._app.office_importable.set()

    async def _let_screens_in(self, deadline: float) -> None:
        await asyncio.sleep(BETWEEN_SLICES)
        while self._screen_requests >= QUIET_REQUESTS and monotonic() < deadline:
            self._screen_requests = 0
            await asyncio.sleep(QUIET_SECONDS)

    def _build(self, routes: list[BaseRoute], uploads: tuple[str, ...]) -> Starlette:
        app = self._app
        starlette = Starlette(
            routes=[*self._core_routes, *routes],
            lifespan=self._lifespan,
            middleware=build_middleware(
                app.site, uploads, self._core_routes, framing=bool(app.demo_routes)
            ),
        )
        starlette.state.application = app
        starlette.state.site = app.site
        return starlette

    @asynccontextmanager
    async def _lifespan(self, _: Starlette) -> AsyncIterator[None]:
        ready = asyncio.Event()
        task = asyncio.create_task(self._app.run(ready), name="application")
        task.add_done_callback(lambda done: _on_done(done, self._stop))
        await ready.wait()
        yield
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)


def _on_done(done: asyncio.Task[None], stop: Callable[[], None]) -> None:
    """Log the error and stop the server if the application ended without being cancelled."""
    if not done.cancelled():
        log.critical("the house has failed", exc_info=done.exception())
        stop()


async def healthz(request: Request) -> Response:
    """Report liveness, with the numbers of sessions, loaded sessions and screens."""
    app: Application = request.app.state.application
    screens = sum(len(meeting.fanout) for meeting in app.meetings.values())
    sessions = {"sessions": len(app.listing.glances), "open": len(app.meetings)}
    return JSONResponse(sessions | {"screens": screens})
