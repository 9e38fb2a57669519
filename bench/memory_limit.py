"""Limit the memory of a command and its descendants, where the system allows it.

The cgroup is made inside the caller's own, so any limits on the caller still apply.
"""

import os
import re
import signal
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

EXIT_SECONDS = 30


class MemoryLimit:
    """A memory cgroup of either version."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._is_v1 = (folder / "memory.limit_in_bytes").exists()

    def set(self, size: int) -> None:
        """Limit memory, and forbid swap. Raise OSError if the system refuses."""
        self._write("memory.limit_in_bytes" if self._is_v1 else "memory.max", size)
        name, value = ("memsw.limit_in_bytes", size) if self._is_v1 else ("swap.max", 0)
        with suppress(FileNotFoundError):  # a kernel that does not count swap
            self._write(f"memory.{name}", value)

    def command(self, *command: str) -> list[str]:
        """Return a command that enters the cgroup first, and fails if it cannot."""
        processes = str(self._folder / "cgroup.procs")
        return ["/bin/sh", "-c", 'echo $$ > "$0" && exec "$@"', processes, *command]

    def killed(self) -> int:
        """Return how many processes the kernel has killed for lack of memory."""
        events = self._folder / ("memory.oom_control" if self._is_v1 else "memory.events")
        return int(re.findall(r"^oom_kill (\d+)", events.read_text(), re.M)[0])

    def remove(self) -> None:
        """Kill what is left in the cgroup, and remove it."""
        deadline = time.monotonic() + EXIT_SECONDS
        processes = self._folder / "cgroup.procs"
        while (left := processes.read_text().split()) and time.monotonic() < deadline:
            with suppress(ProcessLookupError):
                os.kill(int(left[0]), signal.SIGKILL)
            time.sleep(0.05)
        self._folder.rmdir()

    def _write(self, name: str, value: int) -> None:
        with (self._folder / name).open("r+") as file:  # never creates one
            file.write(str(value))


@contextmanager
def memory_limit(megabytes: int) -> Iterator[MemoryLimit | None]:
    """Give a new cgroup with this limit, or None if the system refuses one."""
    limit = _create(megabytes << 20)
    try:
        yield limit
    finally:
        if limit:
            limit.remove()


def _create(size: int) -> MemoryLimit | None:
    try:
        folder = _own_cgroup() / f"nghitruong-bench-{os.getpid()}"
        folder.mkdir()
    except OSError:
        return None
    limit = MemoryLimit(folder)
    try:
        limit.set(size)
    except OSError:
        folder.rmdir()
        return None
    return limit


def _own_cgroup() -> Path:
    lines = (line.split(":", 2) for line in Path("/proc/self/cgroup").read_text().splitlines())
    paths = {controller: path.lstrip("/") for _, controller, path in lines}
    controller = "memory" if "memory" in paths else ""  # version 2 names none
    return Path("/sys/fs/cgroup", controller, paths.get(controller, ""))
