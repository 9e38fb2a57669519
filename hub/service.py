"""How a process ends for systemd, which may start it again."""

from __future__ import annotations

import os
import time

STOPPED = 2  # somebody has to do something first
AGAIN_SECONDS = 10.0


def by_systemd() -> bool:
    """Say whether this very process was started as a service, whose log keeps what it says."""
    return os.environ.get("SYSTEMD_EXEC_PID") == str(os.getpid())


def status(*, passes: bool) -> int:
    """Return the status of a process that could not begin.

    As a service, one whose trouble may pass by itself (a full disk, a database that is not there
    yet) ends a little later, and so that it is started again.
    """
    if not (passes and by_systemd()):
        return STOPPED
    time.sleep(AGAIN_SECONDS)
    return os.EX_TEMPFAIL
