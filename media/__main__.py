"""The media process: `python -m media --data FOLDER` forwards audio and video until stopped."""

import asyncio
import errno
import logging
import os
import signal
import sys
from argparse import ArgumentParser, Namespace
from collections.abc import Callable, Sequence
from contextlib import aclosing
from pathlib import Path
from typing import TYPE_CHECKING

import uvloop
from msgspec.structs import replace

from hub.catalogue import terminal_language, text
from hub.catalogue.errors import describe_os_error
from hub.quota import Usage
from hub.settings import BadSettings, Settings, load, raise_descriptor_limit
from hub.systemd import exit_status
from media.control.server import ControlServer
from media.engines.embedded.engine import EmbeddedEngine
from media.engines.interface import EngineEvent
from media.recording.recorder import Recordings
from media.transport.addresses import follow_announced, follow_local
from media.transport.udp import UdpPort
from media.transport.versions import SelfTestFailed

if TYPE_CHECKING:
    from media.engines.janus.engine import JanusEngine

SWITCH_INTERVAL_SECONDS = 0.001  # after this, the recorder's thread yields the GIL to forwarding
TEMPORARY_ERRORS = (errno.EADDRNOTAVAIL, errno.ENOSPC)  # an address may come later than the service


def main(argv: Sequence[str] | None = None) -> int:
    """Run until stopped. If it cannot start, print why and return a failing status."""
    parser = ArgumentParser(prog="python -m media", description=__doc__)
    parser.add_argument("--data", type=Path, default=Path("data"))
    share = "which of media_processes this is, the first being 0"
    parser.add_argument("--share", type=int, default=0, help=share)
    watched = "end when no hub has been there for a minute"
    parser.add_argument("--watched", action="store_true", help=watched)
    at = "an address to keep to, instead of media_hosts; may be repeated"
    parser.add_argument("--at", action="append", default=[], help=at)
    arguments = parser.parse_args(argv)
    logging.basicConfig(format="%(name)s: %(message)s")
    raise_descriptor_limit()
    sys.setswitchinterval(SWITCH_INTERVAL_SECONDS)
    # A province's hub passes its batch scheduling on, but a packet must not wait.
    if os.sched_getscheduler(0) == os.SCHED_BATCH:
        os.sched_setscheduler(0, os.SCHED_OTHER, os.sched_param(0))
    return run_until_stopped(arguments)


def run_until_stopped(arguments: Namespace) -> int:
    """Run the engine, and explain a failure in the terminal's language."""
    language = terminal_language()
    try:
        settings = load(arguments.data)
        settings = replace(settings, media_hosts=tuple(arguments.at) or settings.media_hosts)
        if not 0 <= arguments.share < len(settings.media_sockets):
            raise BadSettings(text(language, "cli.media_share"))
        uvloop.run(run(settings, arguments.share, watched=arguments.watched))
    except BadSettings as error:
        return fail(text(language, "cli.bad_settings", reason=error.describe(language)))
    except SelfTestFailed as error:
        return fail(text(language, "cli.media_contract", reason=error))
    except OSError as error:
        if error.errno != errno.EADDRINUSE:
            message = text(language, "cli.refused", reason=describe_os_error(language, error))
            return fail(message, temporary=error.errno in TEMPORARY_ERRORS)
        port = settings.media_port + arguments.share
        return fail(text(language, "cli.media_port", port=port), temporary=True)
    return 0


def fail(message: str, *, temporary: bool = False) -> int:
    """Print the message, and return the exit status for the supervisor."""
    print(message, file=sys.stderr)
    return exit_status(temporary=temporary)


async def run(settings: Settings, share: int = 0, *, watched: bool = False) -> None:
    """Open the UDP port and the control socket, and run until a signal arrives."""
    stopped, loop = asyncio.Event(), asyncio.get_running_loop()
    for number in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(number, stopped.set)
    controls: list[ControlServer] = []

    def on_event(event: EngineEvent) -> None:
        for control in controls:
            control.on_event(event)

    usage = Usage(settings.data_dir)

    def over_quota() -> bool:
        return 0 < settings.quota_mb <= usage.used() >> 20

    async with (
        aclosing(
            Recordings(settings.recordings_dir, settings.recordings_spare, over_quota)
        ) as recordings,
        _create_engine(settings, share, on_event) as engine,
    ):
        control = ControlServer(lambda: engine.addresses, recordings)
        controls.append(control)
        jobs = [control.serve(engine, settings.media_sockets[share])]
        if engine.udp is not None:
            jobs.append(follow_local(engine.udp, lambda: settings.media_addresses))
        if engine.udp is not None and settings.media_announced_address:
            jobs.append(follow_announced(engine.udp, settings.media_announced_address))
        jobs += [control.wait_until_orphaned()] if watched else []
        tasks = {engine.ticker, *map(loop.create_task, (*jobs, stopped.wait()))}
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in tasks - {engine.ticker}:
            task.cancel()
        await asyncio.gather(*tasks - {engine.ticker}, return_exceptions=True)
        for task in done:
            task.result()  # a task that ended by itself has failed


def _create_engine(
    settings: Settings, share: int, on_event: Callable[[EngineEvent], None]
) -> EmbeddedEngine | JanusEngine:
    port = settings.media_port and settings.media_port + share
    if settings.media_engine == "janus":
        from media.engines.janus.engine import JanusEngine
        from media.engines.janus.servers import JanusServers

        servers = JanusServers.of(settings)
        udp = UdpPort(settings.media_addresses, port) if settings.media_announced_address else None
        return JanusEngine(servers, on_event, udp)
    sockets = settings.media_sockets
    return EmbeddedEngine(settings.media_addresses, port, on_event, share, sockets)


if __name__ == "__main__":
    sys.exit(main())
