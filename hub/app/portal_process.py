"""The hub holds the portal's port and keeps a portal there, which outlives it if it crashes."""

from __future__ import annotations

import asyncio
import logging
import pickle
import socket
import subprocess
from contextlib import ExitStack, suppress
from time import monotonic
from typing import TYPE_CHECKING

from hub.app import portal_lease
from hub.app.media_process import STOP_SECONDS
from hub.app.serving import BACKLOG, listening
from hub.app.worker_process import LONGEST_PAUSE_SECONDS, watched_command

if TYPE_CHECKING:
    from collections.abc import Callable

    from hub.settings import Settings

log = logging.getLogger(__name__)
FIRST_PAUSE_SECONDS, PORT_SECONDS = 0.25, 10.0
LOOK_SECONDS = 0.25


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
    portal_lease.dismiss(settings.data_dir)
    if held := hold(settings, settings.portal_port):
        return held
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = probe.getsockname()[1]
    return hold(settings, port)


async def keep_portal(
    settings: Settings, held: list[socket.socket], meant: Callable[[], bool]
) -> None:
    """Go on until cancelled, and take the portal along if that is `meant`.

    Nothing that goes wrong here ends the hub.
    """
    sockets, pause = held or await _port(settings), FIRST_PAUSE_SECONDS
    try:
        while True:
            began = monotonic()
            try:
                status = await _run(settings, [it.fileno() for it in sockets], meant)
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
    """Take over from the portal of a hub that crashed: it may have older code or settings."""
    leaving = asyncio.create_task(asyncio.to_thread(portal_lease.dismiss, settings.data_dir))
    sockets, told = list[socket.socket](), False
    while not leaving.done():  # its port is free before it has ended, and visitors can queue there
        await asyncio.wait([leaving], timeout=portal_lease.LOOK_SECONDS)
        sockets = sockets or hold(settings, settings.portal_port)
    while not sockets:
        await asyncio.sleep(PORT_SECONDS if told else PORT_SECONDS / 2)
        if not (sockets := hold(settings, settings.portal_port)) and not told:
            log.error("no portal: TCP port %d can't be used", settings.portal_port)
            told = True
    return sockets


async def _run(settings: Settings, sockets: list[int], meant: Callable[[], bool]) -> int:
    """It is no child of the event loop, which would kill it when it closes."""
    with await asyncio.to_thread(portal_lease.grant, settings.data_dir) as lease:
        process = _start(settings, sockets, lease.fileno())
        try:
            return await _ended(process, LOOK_SECONDS)
        finally:
            if meant():
                await _stop(process)


async def _ended(process: subprocess.Popen[bytes], pause: float) -> int:
    while (status := process.poll()) is None:  # noqa: ASYNC110 - the loop does not watch it
        await asyncio.sleep(pause)
    return status


def _start(settings: Settings, sockets: list[int], lease: int) -> subprocess.Popen[bytes]:
    process = subprocess.Popen(
        watched_command("portal", settings, *map(str, sockets), "--lease", str(lease)),
        bufsize=0,
        stdin=subprocess.PIPE,
        stdout=subprocess.DEVNULL,
        pass_fds=(*sockets, lease),
    )
    assert process.stdin is not None
    process.stdin.write(pickle.dumps(settings))
    return process


async def _stop(process: subprocess.Popen[bytes]) -> None:
    with process:
        process.terminate()
        try:
            with suppress(TimeoutError):
                await asyncio.wait_for(_ended(process, portal_lease.LOOK_SECONDS), STOP_SECONDS)
        finally:
            process.kill()
