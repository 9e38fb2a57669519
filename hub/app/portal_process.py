"""The hub holds the portal's port, and starts the portal whenever somebody waits there."""

from __future__ import annotations

import asyncio
import logging
import socket
from contextlib import ExitStack, suppress
from time import monotonic
from typing import TYPE_CHECKING

from hub.app.serving import BACKLOG, listening
from hub.app.worker_process import LONGEST_PAUSE_SECONDS, run_watched

if TYPE_CHECKING:
    from hub.settings import Settings

log = logging.getLogger(__name__)
FIRST_PAUSE_SECONDS, PORT_SECONDS = 0.25, 10.0


def hold(settings: Settings, port: int) -> list[socket.socket]:
    """Listen without accepting; nothing if the port can't be had. The hub's own comes first."""
    if port == settings.port:
        return []
    with suppress(OSError), ExitStack() as opened:
        sockets = [opened.enter_context(it) for it in listening(settings.host, port)]
        for one in sockets:
            one.listen(BACKLOG)
        opened.pop_all()
        return sockets
    return []


def hold_any(settings: Settings) -> list[socket.socket]:
    """Hold the portal's port, or else any that is free."""
    if held := hold(settings, settings.portal_port):
        return held
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = probe.getsockname()[1]
    return hold(settings, port)


async def keep_portal(settings: Settings, held: list[socket.socket]) -> None:
    """Go on until cancelled; nothing that goes wrong here ends the hub."""
    sockets, pause = held or await _port(settings), FIRST_PAUSE_SECONDS
    try:
        while True:
            await _visitor(sockets)
            began = monotonic()
            try:
                status = await run_watched("portal", settings, [it.fileno() for it in sockets])
                log.warning("the portal has ended with status %d", status)
            except OSError as failure:
                log.warning("no portal for now: %s", type(failure).__name__)
            steady = monotonic() - began > LONGEST_PAUSE_SECONDS
            pause = FIRST_PAUSE_SECONDS if steady else min(2 * pause, LONGEST_PAUSE_SECONDS)
            await asyncio.sleep(pause)
    finally:
        for one in sockets:
            one.close()


async def _port(settings: Settings) -> list[socket.socket]:
    """Say so only at the second try: the portal of a hub that was killed is about to leave."""
    tries = 0
    while not (sockets := hold(settings, settings.portal_port)):
        tries += 1
        if tries == 2:
            log.error("no portal: TCP port %d can't be used", settings.portal_port)
        await asyncio.sleep(PORT_SECONDS if tries > 1 else PORT_SECONDS / 2)
    return sockets


async def _visitor(sockets: list[socket.socket]) -> None:
    loop, knocked = asyncio.get_running_loop(), asyncio.Event()
    for one in sockets:
        loop.add_reader(one.fileno(), knocked.set)
    try:
        await knocked.wait()
    finally:
        for one in sockets:
            loop.remove_reader(one.fileno())
