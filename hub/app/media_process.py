"""Start the media process, and restart it when it exits or hangs."""

import asyncio
import logging
import sys
from collections.abc import Callable
from contextlib import suppress

from hub.addresses import LOOPBACK
from hub.settings import Settings
from media.transport.udp import is_taken

log = logging.getLogger(__name__)

RETRY_SECONDS = 0.1
MAX_RETRY_SECONDS = 30.0
PORT_SECONDS = 5.0  # checking a port is cheap
STEADY_SECONDS = 20.0  # a process that ran this long is restarted without backoff
STOP_SECONDS = 3.0
POLL_SECONDS = 0.2
HUNG_POLLS = 25  # for so many polls in a row, a process that has answered before was unreachable


class MediaProcess:
    """Supervises one `python -m media` process.

    A process left by a killed hub keeps running, so speakers are not cut off. The callback
    receives the port while another program holds it, and 0 once it is free.
    """

    def __init__(
        self,
        settings: Settings,
        share: int,
        missing: asyncio.Event,
        blocked: Callable[[int], None],
    ) -> None:
        options = ("--data", str(settings.data_dir), "--share", str(share))
        # Command-line options are in no file, so pass them on. Janus cannot use the loopback.
        janus = settings.media_engine == "janus"
        host_options = [
            f"--at={host}" for host in settings.media_bound if not (janus and host in LOOPBACK)
        ]
        self._command = (sys.executable, "-m", "media", *options, "--watched", *host_options)
        self._missing = missing  # set while it can't be reached
        self._port = settings.media_ports[share] if settings.media_ports else 0
        self._hosts = settings.media_addresses
        self._blocked = blocked

    async def run(self) -> None:
        """Keep the process running until cancelled."""
        pause = RETRY_SECONDS
        loop = asyncio.get_running_loop()
        await asyncio.sleep(POLL_SECONDS)
        while True:
            await self._wait_for_port()
            since = loop.time()
            status = await self._run_once()
            log.warning("sound and picture have ended", extra={"status": status})
            steady = loop.time() - since > STEADY_SECONDS
            pause = RETRY_SECONDS if steady else min(pause * 2, MAX_RETRY_SECONDS)
            await asyncio.sleep(pause)

    async def _wait_for_port(self) -> None:
        """Wait until the process is unreachable and its port is free. Report a blocked port.

        A process left by an earlier hub also holds the port, until we connect to it.
        """
        pause = RETRY_SECONDS
        reported = False
        await self._missing.wait()
        while self._port and is_taken(self._hosts, self._port):
            if pause > 1 and not reported:
                reported = True
                log.error("no sound and picture: another program uses UDP port %d", self._port)
                self._blocked(self._port)
            await asyncio.sleep(pause)
            pause = min(pause * 2, PORT_SECONDS)
            await self._missing.wait()
        if reported:
            self._blocked(0)

    async def _run_once(self) -> int:
        process = await asyncio.create_subprocess_exec(
            *self._command,
            stdin=asyncio.subprocess.DEVNULL,
            stdout=asyncio.subprocess.DEVNULL,
            start_new_session=True,  # Ctrl-C goes to the hub, which stops it cleanly
        )
        watchdog = asyncio.create_task(self._kill_if_hung(process))
        try:
            return await process.wait()
        finally:
            watchdog.cancel()
            if process.returncode is None:
                await stop_process(process)

    async def _kill_if_hung(self, process: asyncio.subprocess.Process) -> None:
        """Kill a process that has answered and no longer does. A slow start is not a hang."""
        has_answered, missed = False, 0
        while missed < HUNG_POLLS:
            await asyncio.sleep(POLL_SECONDS)
            has_answered = has_answered or not self._missing.is_set()
            missed = missed + 1 if has_answered and self._missing.is_set() else 0
        log.warning("the media process does not answer, and is started again")
        with suppress(ProcessLookupError):
            process.kill()


async def stop_process(process: asyncio.subprocess.Process, seconds: float = STOP_SECONDS) -> None:
    """Terminate a child process, and kill it after a timeout."""
    with suppress(ProcessLookupError):
        process.terminate()
        try:
            async with asyncio.timeout(seconds):
                await process.wait()
        except TimeoutError:
            process.kill()
            await process.wait()
