"""How writers wait for a database's write lock: in turn, and for longer in a command.

SQLite has no queue for its lock. A waiting writer polls, and a job that begins its next transaction
at once would always be first. So a waiting writer holds a shared `flock` on the WAL file, which
SQLite itself never locks, and a writer that arrives lets those go first. PostgreSQL has a queue.
"""

import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress

from hub.locks import wait_for_lock

YIELD_SECONDS = 0.5  # at most, so that a suspended process stops nobody
POLL_SECONDS = 0.002
COMMAND_SECONDS = 120.0

_on_wait: Callable[[], None] | None = None  # set for all threads of a command


@contextmanager
def in_turn(database_file: str) -> Iterator[None]:
    """Let the writers that already wait go first, then count as waiting during the block."""
    try:
        wal = os.open(f"{database_file}-wal", os.O_RDONLY)
    except OSError:  # nobody has the database open
        wal = None
    if wal is None:
        yield
        return
    try:
        with suppress(OSError):  # without `flock`, SQLite's own waiting remains
            _join_waiting(wal)
        yield
    finally:
        os.close(wal)


def _join_waiting(wal: int) -> None:
    for shared in (False, True):  # the first succeeds once nobody waits
        wait_for_lock(wal, YIELD_SECONDS, poll_seconds=POLL_SECONDS, shared=shared)


@contextmanager
def wait_longer(on_wait: Callable[[], None]) -> Iterator[None]:
    """Make this process retry a busy lock for `COMMAND_SECONDS`, calling `on_wait` each time."""
    global _on_wait
    previous, _on_wait = _on_wait, on_wait
    try:
        yield
    finally:
        _on_wait = previous


def should_retry(waited_seconds: float) -> bool:
    """Return whether to try again for a lock whose wait has timed out."""
    if _on_wait is None or waited_seconds >= COMMAND_SECONDS:
        return False
    _on_wait()
    return True
