"""Serving a house over HTTP and WebSockets until the process is told to stop."""

from __future__ import annotations

import asyncio
import errno
import logging
import os
import socket
import sys
import threading
from typing import TYPE_CHECKING, Any

import uvicorn
from uvicorn.config import STARTUP_FAILURE

from hub.addresses import LISTENS_TO_IPV6
from hub.app.application import Application
from hub.app.arrivals import MOST_FROM_ONE_ADDRESS, Arrivals
from hub.app.reachable import Reachable
from hub.settings import raise_descriptor_limit
from hub.socket import LARGEST_FRAME, LiveProtocol

if TYPE_CHECKING:
    from collections import Counter
    from collections.abc import Callable, Coroutine, Sequence

    from hub.app.house import House
    from hub.auth.certificates import Pair
    from hub.settings import Settings

PING_SECONDS = 20.0
GRACE_SECONDS = 3
END_SECONDS = 10.0  # sooner than whoever has asked us to stop loses patience
BACKLOG = 4096  # a hall of tablets comes back at once
IP_FREEBIND = 15  # ip(7); Python has no name for it
log = logging.getLogger(__name__)


OPTIONS: dict[str, Any] = {
    "loop": "uvloop",
    "ws": LiveProtocol,
    "ws_per_message_deflate": False,
    "ws_max_size": LARGEST_FRAME,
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
    """uvicorn's server; `failed` says that it stopped because the house did.

    `ready` is called once it answers, `moved` when links lead elsewhere from now on. What is
    `beside` runs for as long as it serves.
    """

    failed = False
    beside: Sequence[Callable[[], Coroutine[None, None, None]]] = ()

    def __init__(
        self,
        config: uvicorn.Config,
        reachable: Reachable,
        ready: Callable[[], None],
        moved: Callable[[], None],
    ) -> None:
        super().__init__(config)
        self._reachable, self._ready, self._moved = reachable, ready, moved
        self._tasks: list[asyncio.Task[None]] = []

    async def startup(self, sockets: list[socket.socket] | None = None) -> None:
        """Listen, and say so once it answers."""
        try:
            await super().startup(sockets or listening(self.config.host, self.config.port))
        except OSError as failure:
            log.error("nobody can be served there: %s", failure.strerror)
            sys.exit(STARTUP_FAILURE)
        if self.started:
            if isinstance(self.config.app, Application):  # an edge has no office
                await self.config.app.pages_loaded()
            keeping = self._reachable.keep(self.config.ssl, self._moved)
            self._tasks = [asyncio.create_task(keeping, name="reachable")]
            self._tasks += [asyncio.create_task(work()) for work in self.beside]
            self._ready()

    async def shutdown(self, sockets: list[socket.socket] | None = None) -> None:
        """End, whatever still waits: what was acknowledged is on the disk."""
        end_at_last()
        for task in self._tasks:
            task.cancel()
        await super().shutdown(sockets)
        await asyncio.gather(*self._tasks, return_exceptions=True)

    def fail(self) -> None:
        """Stop serving: a house that can't keep its record must not look alive."""
        self.failed = True
        self.should_exit = True


def unheeded() -> None:
    """Take no notice of where links lead now."""


def listening(host: str, port: int) -> list[socket.socket]:
    """Return a socket for each address of a host; `::` is every address of both kinds."""
    asked = None if host in LISTENS_TO_IPV6 else host
    found = socket.getaddrinfo(asked, port, type=socket.SOCK_STREAM, flags=socket.AI_PASSIVE)
    sockets = list[socket.socket]()
    for family, *_, address in found:
        try:
            sockets.append(_bound(family, address))
        except OSError as failure:
            if failure.errno != errno.EAFNOSUPPORT or len(found) == 1:  # IPv6 may be off
                raise
    return sockets


def _bound(family: int, address: tuple[Any, ...]) -> socket.socket:
    made = socket.socket(family, socket.SOCK_STREAM)
    made.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    made.setsockopt(socket.IPPROTO_IP, IP_FREEBIND, 1)  # the address may come later than we
    if family == socket.AF_INET6:
        made.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 1)  # IPv4 has a socket of its own
    try:
        made.bind(address)
    except OSError:
        made.close()
        raise
    return made


def server(
    house: House,
    ready: Callable[[], None],
    moved: Callable[[], None] = unheeded,
    authority: Pair | None = None,
) -> Server:
    """Return a server for the house; its certificate is of this authority, else of its own."""
    raise_descriptor_limit()
    made: Server | None = None
    app = Application(house, lambda: made.fail() if made else None)
    held = (live.keeper.meeting for live in house.meetings.values())
    recorded = max((one.hours.of(one.at) for one in held), default=0)
    reachable = Reachable(house.settings, authority, recorded)
    files = certificate_of(reachable)
    way = way_in(house.settings, house.figures.refused)
    made = Server(uvicorn.Config(app, **way, **OPTIONS, **files), reachable, ready, moved)
    return made


def certificate_of(reachable: Reachable) -> dict[str, Any]:
    pair = reachable.pair
    return {"ssl_certfile": pair.certificate, "ssl_keyfile": pair.key} if pair else {}


def way_in(settings: Settings, refused: Counter[str], body_seconds: float = 0) -> dict[str, Any]:
    """Return where a server listens and how it meets whoever comes."""
    most = None if settings.behind_proxy else MOST_FROM_ONE_ADDRESS
    return {
        "http": Arrivals(most, refused, body_seconds).meet,
        "host": settings.host,
        "port": settings.port,
        "proxy_headers": settings.behind_proxy,
        "forwarded_allow_ips": list(settings.trusted_proxies),
    }


def end_at_last(seconds: float = END_SECONDS) -> None:
    """End the process if it has not ended by then: a database may never answer a thread of it."""

    def end() -> None:
        log.error("ended while something was still waiting", extra={"seconds": seconds})
        os._exit(0)

    last = threading.Timer(seconds, end)
    last.daemon = True
    last.start()
