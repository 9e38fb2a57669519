"""Starts and supervises a managed Janus, which only we can control."""

import asyncio
import logging
import shutil
import tempfile
from asyncio.subprocess import Process
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from media.engines.janus.config import JanusConfig, config_files

log = logging.getLogger("media")
RETRY_SECONDS, MAX_RETRY_SECONDS = 0.5, 10.0  # until a restart
STEADY_SECONDS = 20.0
STOP_SECONDS = 3.0
UNIX, SOCKET = "unix:", "api.sock"
MAX_SOCKET_PATH = 100  # with some margin
VIDEO_ROOM = "libjanus_videoroom.so"
WEBSOCKETS = "libjanus_websockets.so"


class JanusNotInstalled(OSError):
    """The program or its VideoRoom plugin is missing."""


class JanusProcess:
    """A Janus process. Its configuration and socket are in `path`, or in a temporary folder."""

    def __init__(
        self,
        program: str,
        hosts: Iterable[str],
        ports: tuple[int, int],
        secret: str,
        path: Path | None = None,
    ) -> None:
        result = shutil.which(program)
        if result is None:
            raise JanusNotInstalled(f"{program}: no such program")
        self._program, self.ports, self._secret = result, ports, secret
        self._plugins, self._transports = _folders(result)
        self._hosts = tuple(hosts)
        self._folder, self._fixed_folder = Path(), path
        self._temporary: tempfile.TemporaryDirectory[str] | None = None

    def prepare(self) -> str:
        """Write the configuration, and return the URL of the API."""
        if (
            self._fixed_folder is not None
            and len(str(self._fixed_folder / SOCKET)) < MAX_SOCKET_PATH
        ):
            self._fixed_folder.mkdir(mode=0o700, parents=True, exist_ok=True)
            self._folder = self._fixed_folder
        else:
            self._temporary = tempfile.TemporaryDirectory(prefix="nghitruong-janus-")
            self._folder = Path(self._temporary.name)
        for name, text in config_files(self._config()).items():
            (self._folder / name).write_text(text, encoding="utf-8")
        return f"{UNIX}{self._folder / SOCKET}"

    def close(self) -> None:
        """Remove the temporary folder."""
        if self._temporary is not None:
            self._temporary.cleanup()

    def command(self) -> tuple[str, ...]:
        """Return the command line."""
        return (*_die_with_parent(), self._program, "-F", str(self._folder))

    async def run(self) -> None:
        """Keep the process running until cancelled."""
        pause, loop = RETRY_SECONDS, asyncio.get_running_loop()
        while True:
            since = loop.time()
            status = await self._run_once()
            log.warning("janus has ended", extra={"status": status})
            pause = (
                RETRY_SECONDS
                if loop.time() - since > STEADY_SECONDS
                else min(pause * 2, MAX_RETRY_SECONDS)
            )
            await asyncio.sleep(pause)

    async def _run_once(self) -> int:
        (self._folder / SOCKET).unlink(missing_ok=True)
        process = await asyncio.create_subprocess_exec(
            *self.command(),
            stdin=asyncio.subprocess.DEVNULL,
            stdout=asyncio.subprocess.DEVNULL,
        )
        try:
            return await process.wait()
        finally:
            await _terminate(process)

    def _config(self) -> JanusConfig:
        return JanusConfig(
            folder=self._folder,
            socket=self._folder / SOCKET,
            secret=self._secret,
            hosts=self._hosts,
            ports=self.ports,
            plugins=self._plugins,
            transports=self._transports,
            disabled=(
                _libraries_except(self._plugins, VIDEO_ROOM),
                _libraries_except(self._transports, WEBSOCKETS),
            ),
        )


def _folders(program: str) -> tuple[Path, Path]:
    """Return the program's folders of plugins and transports."""
    root = Path(program).resolve().parents[1] / "lib"
    for path in (*root.glob("janus/plugins"), *root.glob("*/janus/plugins")):
        if list(path.glob(f"{VIDEO_ROOM}*")):
            return path, path.parent / "transports"
    raise JanusNotInstalled(f"{program}: its video room plugin is not installed")


def _libraries_except(folder: Path, wanted: str) -> str:
    """List all other libraries in a folder, to disable them."""
    names = sorted({f"{path.name.split('.so')[0]}.so" for path in folder.glob("*.so*")})
    return ",".join(name for name in names if name != wanted)


def _die_with_parent() -> tuple[str, ...]:
    """Return a command prefix that ends the child when this process is killed."""
    setpriv = shutil.which("setpriv")
    return (setpriv, "--pdeathsig", "TERM", "--") if setpriv else ()


async def _terminate(process: Process) -> None:
    if process.returncode is not None:
        return
    with suppress(ProcessLookupError):
        process.terminate()
        try:
            async with asyncio.timeout(STOP_SECONDS):
                await process.wait()
        except TimeoutError:
            process.kill()
            await process.wait()
