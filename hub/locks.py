"""Lock files and folders against other processes. A lock is released if its holder dies.

All but `try_lock_byte` use `flock`. Such a lock belongs to the open file: it also excludes a thread
that opens the file again, and a child that is given the descriptor keeps it.

The two kinds do not see each other. Two releases may run side by side during an upgrade, so a
lock must keep its file and its kind.
"""

import fcntl
import os
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import BinaryIO


def try_lock(descriptor: int, *, shared: bool = False) -> bool:
    """Lock an open file or folder until it is closed. Return False if another holds the lock."""
    try:
        fcntl.flock(descriptor, (fcntl.LOCK_SH if shared else fcntl.LOCK_EX) | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


def wait_for_lock(
    descriptor: int, seconds: float, *, poll_seconds: float, shared: bool = False
) -> bool:
    """Repeat `try_lock` for up to `seconds`, and return whether it succeeded."""
    deadline = time.monotonic() + seconds
    while not try_lock(descriptor, shared=shared):
        if time.monotonic() >= deadline:
            return False
        time.sleep(poll_seconds)
    return True


def open_locked(file: Path) -> BinaryIO:
    """Open or create a file and lock it until it is closed. Raise BlockingIOError if it is held."""
    opened = file.open("ab")
    try:
        fcntl.flock(opened, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except OSError:
        opened.close()
        raise
    return opened


@contextmanager
def folder_lock(folder: Path) -> Iterator[None]:
    """Create a folder and lock it, waiting as long as that takes."""
    folder.mkdir(parents=True, exist_ok=True)
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield
    finally:
        os.close(descriptor)


def try_lock_byte(descriptor: int, byte: int) -> bool:
    """Lock one byte of a file with `lockf`. Return False if another process holds it.

    The lock belongs to this process. No child inherits it, and closing any of the process's
    descriptors of the file releases it.
    """
    try:
        fcntl.lockf(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB, 1, byte)
    except BlockingIOError, PermissionError:
        return False
    return True
