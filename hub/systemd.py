"""What systemd gives the process, and the exit statuses that tell it whether to restart."""

import os
import socket
import time
from pathlib import Path

STOPPED = 2  # needs an operator; do not restart
RESTART_SECONDS = 10.0
FIRST_DESCRIPTOR = 3  # sd_listen_fds(3)


def started_by_systemd() -> bool:
    """Return whether systemd started this process directly, and so logs its output."""
    return os.environ.get("SYSTEMD_EXEC_PID") == str(os.getpid())


def runtime_directory() -> Path | None:
    """Return the unit's folder under /run, if it has one."""
    folder = os.environ.get("RUNTIME_DIRECTORY", "").partition(":")[0]
    return Path(folder) if folder and started_by_systemd() else None


def take_sockets() -> list[socket.socket]:
    """Return the listening sockets that were passed to this process. Only the first call does."""
    is_ours = os.environ.pop("LISTEN_PID", "") == str(os.getpid())
    count = int(os.environ.pop("LISTEN_FDS", "0")) if is_ours else 0
    sockets = [socket.socket(fileno=FIRST_DESCRIPTOR + number) for number in range(count)]
    for sock in sockets:
        sock.set_inheritable(False)
    return sockets


def exit_status(*, temporary: bool) -> int:
    """Return the exit status for a failed start.

    Under systemd, a temporary failure (a full disk, a database that is not up yet) waits a little
    and returns a status that causes a restart.
    """
    if not (temporary and started_by_systemd()):
        return STOPPED
    time.sleep(RESTART_SECONDS)
    return os.EX_TEMPFAIL
