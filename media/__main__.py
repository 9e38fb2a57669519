"""The media process: `python -m media --data FOLDER` passes on sound and picture until stopped."""

from __future__ import annotations

import asyncio
import errno
import logging
import os
import signal
import sys
from argparse import ArgumentParser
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
from media.control.server import Control
from media.engines.embedded.engine import Embedded
from media.engines.janus.engine import Janus
from media.engines.janus.servers import Servers
from media.recording.recorder import Recordings
from media.transport.self_test import ContractBroken

if TYPE_CHECKING:
    from argparse import Namespace
    from collections.abc import Callable, Sequence

    from media.engines.interface import Happening

log = logging.getLogger("media")
LOOK_SECONDS = 1.0
GIVES_WAY = 0.001  # seconds after which the thread that records gives way to who passes on
MAY_PASS = (errno.EADDRNOTAVAIL, errno.ENOSPC)  # an address may come later than the service


def main(argv: Sequence[str] | None = None) -> int:
    """Run until told to stop; what keeps it from starting is said on stderr and ends with 2."""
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
    sys.setswitchinterval(GIVES_WAY)
    # A province's hub passes its batch scheduling on, but a packet must not wait.
    if hasattr(os, "SCHED_BATCH") and os.sched_getscheduler(0) == os.SCHED_BATCH:
        os.sched_setscheduler(0, os.SCHED_OTHER, os.sched_param(0))
    return until_stopped(arguments)


def until_stopped(arguments: Namespace) -> int:
    """Pass on until told to stop; say in the reader's language what keeps it from that."""
    language = terminal_language()
    try:
        settings = load(arguments.data)
        settings = replace(settings, media_hosts=tuple(arguments.at) or settings.media_hosts)
        if not 0 <= arguments.share < len(settings.media_sockets):
            raise BadSettings(text(language, "cli.media_share"))
        uvloop.run(run(settings, arguments.share, watched=arguments.watched))
    except BadSettings as wrong:
        return stopped(text(language, "cli.bad_settings", reason=wrong.describe(language)))
    except ContractBroken as wrong:
        return stopped(text(language, "cli.media_contract", reason=wrong))
    except OSError as wrong:
        if wrong.errno != errno.EADDRINUSE:
            content = text(language, "cli.refused", reason=describe_os_error(language, wrong))
            return stopped(content, passes=wrong.errno in MAY_PASS)
        port = settings.media_port + arguments.share
        return stopped(text(language, "cli.media_port", port=port), passes=True)
    return 0


def stopped(content: str, *, passes: bool = False) -> int:
    """Say in a sentence why nothing is passed on; return the status for whoever started us."""
    print(content, file=sys.stderr)
    return exit_status(temporary=passes)


async def run(settings: Settings, share: int = 0, *, watched: bool = False) -> None:
    """Open the port and the socket, and work until a signal comes."""
    stopped, loop = asyncio.Event(), asyncio.get_running_loop()
    for number in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(number, stopped.set)
    controls: list[Control] = []

    def happened(happening: Happening) -> None:
        for control in controls:
            control.happened(happening)

    usage = Usage(settings.data_dir)

    def over_quota() -> bool:
        return 0 < settings.quota_mb <= usage.used() >> 20

    async with (
        aclosing(
            Recordings(settings.recordings_dir, settings.recordings_spare, over_quota)
        ) as recordings,
        _engine(settings, share, happened) as engine,
    ):
        control = Control(lambda: engine.addresses, recordings)
        controls.append(control)
        works = [control.serve(engine, settings.media_sockets[share]), follow(settings, engine)]
        works += [control.deserted()] if watched else []
        ended = {engine.ticking, *map(loop.create_task, (*works, stopped.wait()))}
        done, _ = await asyncio.wait(ended, return_when=asyncio.FIRST_COMPLETED)
        for task in ended - {engine.ticking}:
            task.cancel()
        await asyncio.gather(*ended - {engine.ticking}, return_exceptions=True)
        for task in done:
            task.result()  # what ended by itself has failed


async def follow(settings: Settings, engine: Embedded | Janus) -> None:
    """Be reached at the machine's addresses as they come and change, until cancelled."""
    failed: tuple[str, ...] = ()
    while True:
        await asyncio.sleep(LOOK_SECONDS)
        hosts = await asyncio.to_thread(lambda: settings.media_addresses)
        try:
            if isinstance(engine, Embedded):  # Janus looks by itself for each connection
                engine.udp.open_at(hosts)
        except OSError as failure:  # somebody else has the port there
            if hosts != failed:
                log.warning("not reached at every address: %s", failure.strerror)
            failed = hosts


def _engine(
    settings: Settings, share: int, happened: Callable[[Happening], None]
) -> Embedded | Janus:
    if settings.media_engine == "janus":
        return Janus(Servers.of(settings), happened)
    port = settings.media_port and settings.media_port + share
    sockets = settings.media_sockets
    return Embedded(settings.media_addresses, port, happened, share, sockets)


if __name__ == "__main__":
    sys.exit(main())
