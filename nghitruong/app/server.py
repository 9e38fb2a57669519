"""Serve the application over HTTP and WebSockets with uvicorn."""

import asyncio
import logging
import os
import socket
import sys
import threading
from collections import Counter
from collections.abc import Callable, Coroutine, Sequence
from functools import partial
from time import monotonic
from typing import TYPE_CHECKING, Any

import uvicorn
from uvicorn.config import STARTUP_FAILURE

from hub.app.address_monitor import AddressMonitor
from hub.app.connection_limits import MAX_PER_ADDRESS, ConnectionLimiter
from hub.app.listener import Listener
from hub.memory import freeze_loaded
from hub.settings import Settings, raise_descriptor_limit
from hub.socket import MAX_FRAME_BYTES, LiveProtocol
from nghitruong.app.paced_bodies import PacedBodies
from nghitruong.app.sockets import BACKLOG, bind_sockets

if TYPE_CHECKING:
    from hub.auth.certificates import CertificateFiles
    from nghitruong.app.application import Application

PING_SECONDS = 20.0
GRACE_SECONDS = 3
IDLE_POLL_SECONDS = 0.5
END_SECONDS = 10.0  # shorter than the service manager's stop timeout
log = logging.getLogger(__name__)


OPTIONS: dict[str, Any] = {
    "loop": "uvloop",
    "ws": LiveProtocol,
    "ws_per_message_deflate": False,
    "ws_max_size": MAX_FRAME_BYTES,
    "ws_ping_interval": PING_SECONDS,
    "ws_ping_timeout": PING_SECONDS,
    "access_log": False,
    "server_header": False,
    "log_config": None,
    "log_level": "warning",
    "backlog": BACKLOG,
    "timeout_graceful_shutdown": GRACE_SECONDS,
}


class Server(uvicorn.Server):
    """A uvicorn server with background tasks. `failed` is set if the application stopped it.

    `ready` is called once it accepts requests, and `moved` when its primary origin changes.
    """

    failed = False
    idle = False  # it stopped because nobody used it
    load_pages: Callable[[], Coroutine[None, None, None]] | None = None  # an edge has no office
    background_tasks: Sequence[Callable[[], Coroutine[None, None, None]]] = ()

    def __init__(
        self,
        config: uvicorn.Config,
        reachable: AddressMonitor,
        ready: Callable[[], None],
        moved: Callable[[], None],
        transports: str = "aiofastnet",
    ) -> None:
        super().__init__(config)
        self._standard = transports == "standard"
        self._reachable = reachable
        self._ready = ready
        self._moved = moved
        self._tasks: list[asyncio.Task[None]] = []
        self._listeners: list[Listener] = []

    async def startup(self, sockets: list[socket.socket] | None = None) -> None:
        config = self.config
        if config.ssl:
            config.loaded_app = PacedBodies(config.loaded_app)
        choose = partial(self._reachable.choose_context, config.ssl) if config.ssl else None
        try:
            sockets = sockets or bind_sockets(config.host, config.port)
            await super().startup(sockets=[])
            self._listeners = [
                Listener(
                    sock, config.backlog, self._create_protocol, choose, standard=self._standard
                )
                for sock in sockets
            ]
        except OSError as error:
            log.error("nobody can be served there: %s", error.strerror)
            sys.exit(STARTUP_FAILURE)
        if self.started:
            if self.load_pages:
                await self.load_pages()
                freeze_loaded()
            monitor = self._reachable.run(self.config.ssl, self._moved)
            self._tasks = [asyncio.create_task(monitor, name="reachable")]
            self._tasks += [asyncio.create_task(work()) for work in self.background_tasks]
            self._ready()

    def _create_protocol(self) -> asyncio.Protocol:
        create: Callable[..., asyncio.Protocol] = self.config.http_protocol_class
        return create(self.config, self.server_state, self.lifespan.state)

    def _stop_accepting(self) -> None:
        for listener in self._listeners:
            listener.close()

    async def shutdown(self, sockets: list[socket.socket] | None = None) -> None:
        """Shut down within a deadline. Everything acknowledged is already on disk."""
        schedule_forced_exit()
        self._stop_accepting()
        for task in self._tasks:
            task.cancel()
        await super().shutdown(sockets)
        await asyncio.gather(*self._tasks, return_exceptions=True)

    async def stop_when_idle(self, seconds: float, is_needed: Callable[[], bool]) -> None:
        """Stop after so long without a connection. Whoever holds the sockets queues the next."""
        state = self.server_state
        requests, since = state.total_requests, monotonic()
        while True:
            await asyncio.sleep(IDLE_POLL_SECONDS)
            connected = state.connections or any(each.connecting for each in self._listeners)
            if connected or state.total_requests != requests or is_needed():
                requests, since = state.total_requests, monotonic()
            elif monotonic() - since >= seconds:
                break
        self._stop_accepting()  # at once, or a connection might be accepted and dropped
        self.idle = self.should_exit = True

    def fail(self) -> None:
        """Stop serving: a hub that cannot write its journal must not look alive."""
        self.failed = True
        self.should_exit = True


def do_nothing() -> None:
    """The default callback for a changed origin."""


def create_server(
    application: Application,
    ready: Callable[[], None],
    moved: Callable[[], None] = do_nothing,
    authority: CertificateFiles | None = None,
) -> Server:
    """Create the hub's server. `authority` issues its certificate, and defaults to its own."""
    from nghitruong.app.asgi import ASGIApplication  # the portal's process needs none of it

    raise_descriptor_limit()
    instance: Server | None = None
    app = ASGIApplication(application, lambda: instance.fail() if instance else None)
    meetings = (live.processor.meeting for live in application.meetings.values())
    recorded = max((meeting.hours.of(meeting.at) for meeting in meetings), default=0)
    reachable = AddressMonitor(application.settings, authority, recorded)
    files = tls_options(reachable)
    options = listen_options(application.settings, application.figures.refused)
    instance = Server(
        uvicorn.Config(app, **options, **OPTIONS, **files),
        reachable,
        ready,
        moved,
        application.settings.transports,
    )
    instance.load_pages = app.pages_loaded
    application.office_importable.clear()
    return instance


def tls_options(reachable: AddressMonitor) -> dict[str, Any]:
    pair = reachable.pair
    return {"ssl_certfile": pair.certificate, "ssl_keyfile": pair.key} if pair else {}


def listen_options(
    settings: Settings, refused: Counter[str], body_seconds: float = 0
) -> dict[str, Any]:
    """Return uvicorn's options for the address, proxies and connection limits."""
    limit = None if settings.behind_proxy else MAX_PER_ADDRESS
    return {
        "http": ConnectionLimiter(limit, refused, body_seconds).create_protocol,
        "host": settings.host,
        "port": settings.port,
        "proxy_headers": settings.behind_proxy,
        "forwarded_allow_ips": list(settings.trusted_proxies),
    }


def schedule_forced_exit(seconds: float = END_SECONDS) -> None:
    """Force an exit after a delay, because a thread may be stuck on the database."""

    def end() -> None:
        log.error("ended while something was still waiting", extra={"seconds": seconds})
        os._exit(0)

    timer = threading.Timer(seconds, end)
    timer.daemon = True
    timer.start()
