"""Hold the portal's port and supervise the portal process, which survives a crash of the hub."""

import asyncio
import logging
import pickle
import socket
import subprocess
from collections.abc import Callable
from contextlib import suppress
from time import monotonic

from hub.app.media_process import STOP_SECONDS
from hub.settings import Settings
from nghitruong.app import portal_lease
from nghitruong.app.sockets import try_listening
from nghitruong.app.worker_process import LONGEST_PAUSE_SECONDS, watched_command
from office.kit.stored_settings.store import snapshot

log = logging.getLogger(__name__)
FIRST_PAUSE_SECONDS = 0.25
PORT_SECONDS = 10.0
POLL_SECONDS = 0.25


def reserve_port(settings: Settings, port: int) -> list[socket.socket]:
    """Listen without accepting. Return no sockets if the port is taken or is the hub's own."""
    return [] if port == settings.port else try_listening(settings.host, port)


def reserve_any_port(settings: Settings) -> list[socket.socket]:
    """Hold the portal's port, or else any that is free."""
    portal_lease.dismiss(settings.data_dir)
    if bound := reserve_port(settings, settings.portal_port):
        return bound
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = probe.getsockname()[1]
    return reserve_port(settings, port)


async def supervise_portal(
    settings: Settings,
    bound: list[socket.socket],
    should_stop: Callable[[], bool],
    blocked: asyncio.Event,
) -> None:
    """Keep a portal running until cancelled, then stop it if `should_stop()` is true.

    A failure of the portal never stops the hub. `blocked` is set while its port is taken.
    """
    sockets = bound or await _acquire_port(settings, blocked)
    pause = FIRST_PAUSE_SECONDS
    try:
        while True:
            began = monotonic()
            try:
                status = await _run_until_it_fails(settings, sockets, should_stop)
                log.warning("the portal has ended with status %d", status)
            except OSError as error:
                log.warning("no portal for now: %s", type(error).__name__)
            steady = monotonic() - began > LONGEST_PAUSE_SECONDS
            pause = FIRST_PAUSE_SECONDS if steady else min(2 * pause, LONGEST_PAUSE_SECONDS)
            await asyncio.sleep(pause)
    finally:
        for sock in sockets:
            sock.close()


async def _acquire_port(settings: Settings, blocked: asyncio.Event) -> list[socket.socket]:
    """Take over from the portal of a hub that crashed: it may have older code or settings."""
    leaving = asyncio.create_task(asyncio.to_thread(portal_lease.dismiss, settings.data_dir))
    sockets = list[socket.socket]()
    while not leaving.done():  # its port is free before it has ended, and visitors can queue there
        await asyncio.wait([leaving], timeout=portal_lease.POLL_SECONDS)
        sockets = sockets or reserve_port(settings, settings.portal_port)
    while not sockets:
        await asyncio.sleep(PORT_SECONDS if blocked.is_set() else PORT_SECONDS / 2)
        if not (sockets := reserve_port(settings, settings.portal_port)) and not blocked.is_set():
            log.error("no portal: TCP port %d can't be used", settings.portal_port)
            blocked.set()
    blocked.clear()
    return sockets


async def _run_until_it_fails(
    settings: Settings, sockets: list[socket.socket], should_stop: Callable[[], bool]
) -> int:
    status = portal_lease.IDLE_STATUS
    while status == portal_lease.IDLE_STATUS:
        status = await _run(settings, [sock.fileno() for sock in sockets], should_stop)
    return status


async def _run(settings: Settings, sockets: list[int], should_stop: Callable[[], bool]) -> int:
    """Run the portal once. An asyncio subprocess would be killed when the loop closes."""
    with await asyncio.to_thread(portal_lease.grant, settings.data_dir) as lease:
        process = _start(settings, sockets, lease.fileno())
        try:
            return await _wait_for_exit(process, POLL_SECONDS)
        finally:
            if should_stop():
                await _stop(process)


async def _wait_for_exit(process: subprocess.Popen[bytes], pause: float) -> int:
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
    process.stdin.write(pickle.dumps(snapshot(settings)))
    return process


async def _stop(process: subprocess.Popen[bytes]) -> None:
    with process:
        process.terminate()
        try:
            with suppress(TimeoutError):
                await asyncio.wait_for(
                    _wait_for_exit(process, portal_lease.POLL_SECONDS), STOP_SECONDS
                )
        finally:
            process.kill()
