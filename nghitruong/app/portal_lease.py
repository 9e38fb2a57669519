"""A lock file that lets a portal outlive its hub. Deleting it makes that portal exit.

The hub locks the first byte and the portal the second. Each can thus detect the other's exit
without a process id, which might have been reused.
"""

import os
import time
from contextlib import suppress
from pathlib import Path
from typing import BinaryIO

from hub.locks import try_lock_byte

NAME = "portal-lease.lock"
HUB = 0
PORTAL = 1
POLL_SECONDS = 0.05
LEAVE_SECONDS = 15.0
IDLE_STATUS = 3  # of a portal that nobody visits; its successor waits with nothing loaded


def grant(folder: Path) -> BinaryIO:
    """Make the lease for this hub's portal. Close it only when the hub is done."""
    lease = (folder / NAME).open("a+b")
    try_lock_byte(lease.fileno(), HUB)
    return lease


def is_revoked(lease: int) -> bool:
    return not os.fstat(lease).st_nlink


def dismiss(folder: Path) -> None:
    """Stop an orphaned portal and wait for its exit. Do nothing if its hub is alive."""
    with suppress(OSError), (folder / NAME).open("r+b") as lease:
        if not try_lock_byte(lease.fileno(), HUB):
            return
        (folder / NAME).unlink()
        deadline = time.monotonic() + LEAVE_SECONDS
        while not try_lock_byte(lease.fileno(), PORTAL) and time.monotonic() < deadline:
            time.sleep(POLL_SECONDS)
