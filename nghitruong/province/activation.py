"""Socket activation: hold a listening socket, and start its process at the first connection.

The process gets the socket as it would from systemd, and exits by itself when it is idle.
Meanwhile the kernel queues connections, so none is lost between two runs.
"""

import asyncio
import logging
import os
import signal
import socket
from collections.abc import AsyncIterator, Callable
from contextlib import ExitStack, asynccontextmanager, nullcontext, suppress
from pathlib import Path
from time import monotonic
from typing import IO, NamedTuple

from hub.app.media_process import stop_process
from nghitruong.app.sockets import BACKLOG
from nghitruong.province.commands import STOP_SECONDS

log = logging.getLogger(__name__)

START_SECONDS = 120.0
STEADY_SECONDS = 20.0
FIRST_PAUSE_SECONDS = 1.0
LONGEST_PAUSE_SECONDS = 60.0
# sd_listen_fds(3): the socket is descriptor 3, and the variables name the process itself.
HAND_OVER = ("/bin/sh", "-c", 'LISTEN_PID=$$ LISTEN_FDS=1 exec "$@" 3<&0 </dev/null', "sh")


def listen(path: Path, mode: int = 0o660) -> socket.socket:
    """Listen on a Unix socket. By default nginx may connect, as a member of our group."""
    path.unlink(missing_ok=True)
    sock = socket.socket(socket.AF_UNIX)
    try:
        sock.bind(str(path))
        path.chmod(mode)
        sock.listen(BACKLOG)
    except OSError:
        sock.close()
        raise
    return sock


@asynccontextmanager
async def watching(descriptor: int) -> AsyncIterator[asyncio.Event]:
    """Give an event that is set once the descriptor is readable."""
    loop = asyncio.get_running_loop()
    readable = asyncio.Event()
    loop.add_reader(descriptor, readable.set)
    try:
        yield readable
    finally:
        loop.remove_reader(descriptor)


class Program(NamedTuple):
    """It prints a line once it serves."""

    command: list[str]
    environment: dict[str, str]
    log: IO[bytes]


class ServicePool:
    """Limits how many services start at once, and how many stay in memory."""

    def __init__(self, max_awake: int, max_starting: int) -> None:
        self.awake: set[Service] = set()
        self.starting = asyncio.Semaphore(max_starting)
        self._max_awake = max_awake

    def make_room(self) -> None:
        """Stop the service that was used longest ago. Sittings may exceed the limit."""
        if len(self.awake) < self._max_awake:
            return
        stoppable = [service for service in self.awake if service.may_be_stopped()]
        if stoppable:
            min(stoppable, key=lambda service: service.last_used()).stop()


class Service:
    """One socket and its process. While `is_needed()`, the process runs without a connection."""

    def __init__(
        self,
        path: Path,
        pool: ServicePool,
        program: Callable[[], Program],
        *,
        last_used: Callable[[], float],
        is_needed: Callable[[], bool] = lambda: False,
    ) -> None:
        self.last_used = last_used
        self.failing = False
        self._path = path
        self._pool = pool
        self._program = program
        self._is_needed = is_needed
        self._socket: socket.socket | None = None
        self._process: asyncio.subprocess.Process | None = None
        self._ready_at: float | None = None

    @property
    def running(self) -> bool:
        return self._process is not None

    def may_be_stopped(self) -> bool:
        """One that has just started may not have answered the request that woke it."""
        steady = self._ready_at is not None and monotonic() - self._ready_at > STEADY_SECONDS
        return steady and not self._is_needed()

    def stop(self) -> None:
        """End the process. The next connection starts it again."""
        self._pool.awake.discard(self)
        if self._process:
            with suppress(ProcessLookupError):
                self._process.terminate()

    def open(self) -> socket.socket:
        self._socket = self._socket or listen(self._path)
        return self._socket

    def close(self) -> None:
        """Refuse connections, also those that are queued."""
        if self._socket:
            self._path.unlink(missing_ok=True)
            self._socket.close()
            self._socket = None

    async def run(self) -> None:
        """Serve until cancelled. A first crash loses no queued connection."""
        pause = 0.0
        while True:
            try:
                sock = self.open()
                await self._wait_for_demand(sock)
                began = monotonic()
                status = await self._run_once(sock)
            except OSError as error:
                log.error("%s can't be started: %s", self._path.stem, error)
                began, status = monotonic(), os.EX_OSERR
            self.failing = status not in (0, -signal.SIGTERM)
            if self.failing:
                log.warning("%s has ended with status %d", self._path.stem, status)
            if not self.failing or monotonic() - began > STEADY_SECONDS:
                pause = 0.0
            elif pause:
                self.close()  # so that visitors are told at once
                await asyncio.sleep(pause)
                pause = min(2 * pause, LONGEST_PAUSE_SECONDS)
            else:
                pause = FIRST_PAUSE_SECONDS

    async def _wait_for_demand(self, sock: socket.socket) -> None:
        if not self._is_needed():
            async with watching(sock.fileno()) as connected:
                await connected.wait()

    async def _run_once(self, sock: socket.socket) -> int:
        with ExitStack() as files:
            try:
                async with nullcontext() if self._is_needed() else self._pool.starting:
                    self._pool.make_room()
                    process = await self._start(sock, files)
                return await process.wait()
            finally:
                if self._process:
                    await stop_process(self._process, STOP_SECONDS)
                self._process = self._ready_at = None
                self._pool.awake.discard(self)

    async def _start(self, sock: socket.socket, files: ExitStack) -> asyncio.subprocess.Process:
        """Return once the process serves or has ended. One that hangs is killed."""
        output, child_output = os.pipe()
        files.callback(os.close, output)
        with open(child_output, "wb") as stdout, (program := self._program()).log:  # noqa: ASYNC230
            process = self._process = await asyncio.create_subprocess_exec(
                *HAND_OVER,
                *program.command,
                env=program.environment,
                stdin=sock.fileno(),
                stdout=stdout,
                stderr=program.log,
            )
        self._pool.awake.add(self)
        try:
            async with watching(output) as printed, asyncio.timeout(START_SECONDS):
                await printed.wait()
            self.failing = not os.read(output, 1)
        except TimeoutError:
            process.kill()
        self._ready_at = monotonic()
        return process
