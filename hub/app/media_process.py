"""The process that passes on sound and picture: the hub starts it, and anew when it has ended."""

from __future__ import annotations

import asyncio
import logging
import sys
from contextlib import suppress
from typing import TYPE_CHECKING

from hub.addresses import LOOPBACK
from media.udp import is_taken

if TYPE_CHECKING:
    from collections.abc import Callable

    from hub.settings import Settings

log = logging.getLogger(__name__)

AGAIN_SECONDS, AT_MOST_SECONDS = 0.1, 30.0
PORT_SECONDS = 5.0  # to look whether a port is free costs nothing
STEADY_SECONDS = 20.0  # who has worked so long is started anew at once
STOP_SECONDS = 3.0
LOOK_SECONDS = 0.2


class MediaProcess:
    """`python -m media` for a data folder, or one of several, as long as `run` is at work.

    One that a killed hub has left behind goes on: whoever speaks through it is not cut off.
    `blocked(port)` is told when another program has its port, and with 0 when not any more.
    """

    def __init__(
        self,
        settings: Settings,
        share: int,
        missing: asyncio.Event,
        blocked: Callable[[int], None],
    ) -> None:
        which = ("--data", str(settings.data_dir), "--share", str(share))
        # What was typed at the hub's start stands in no file. Janus can't be at the loopback.
        janus = settings.media_engine == "janus"
        at = [f"--at={one}" for one in settings.media_bound if not (janus and one in LOOPBACK)]
        self._command = (sys.executable, "-m", "media", *which, "--watched", *at)
        self._missing = missing  # set while it can't be reached
        own = settings.media_engine == "embedded" and settings.media_port > 0
        self._port = settings.media_port + share if own else 0
        self._hosts, self._blocked = settings.media_addresses, blocked

    async def run(self) -> None:
        """Keep a process at work until cancelled."""
        pause = AGAIN_SECONDS
        loop = asyncio.get_running_loop()
        await asyncio.sleep(LOOK_SECONDS)
        while True:
            await self._free_port()
            since = loop.time()
            status = await self._once()
            log.warning("sound and picture have ended", extra={"status": status})
            steady = loop.time() - since > STEADY_SECONDS
            pause = AGAIN_SECONDS if steady else min(pause * 2, AT_MOST_SECONDS)
            await asyncio.sleep(pause)

    async def _free_port(self) -> None:
        """Wait until the process is missing and could begin; say so if its port is not free.

        One that was left behind has it as well, until it is reached a moment later.
        """
        pause, told = AGAIN_SECONDS, False
        await self._missing.wait()
        while self._port and is_taken(self._hosts, self._port):
            if pause > 1 and not told:
                told = True
                log.error("no sound and picture: another program uses UDP port %d", self._port)
                self._blocked(self._port)
            await asyncio.sleep(pause)
            pause = min(pause * 2, PORT_SECONDS)
            await self._missing.wait()
        if told:
            self._blocked(0)

    async def _once(self) -> int:
        process = await asyncio.create_subprocess_exec(
            *self._command,
            stdin=asyncio.subprocess.DEVNULL,
            stdout=asyncio.subprocess.DEVNULL,
            start_new_session=True,  # Ctrl-C is for the hub, which ends it in good order
        )
        try:
            return await process.wait()
        finally:
            if process.returncode is None:
                await stopped(process)


async def stopped(process: asyncio.subprocess.Process) -> None:
    """End a process of ours, by force where it does not end by itself."""
    with suppress(ProcessLookupError):
        process.terminate()
        try:
            async with asyncio.timeout(STOP_SECONDS):
                await process.wait()
        except TimeoutError:
            process.kill()
            await process.wait()
