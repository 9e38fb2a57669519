"""SQLite's checkpoints, made so that none can overlap a commit.

Up to 3.51.2, SQLite can lose a commit that restarts the WAL while another connection begins a
checkpoint (https://sqlite.org/wal.html#walresetbug). Its automatic checkpoints take no write lock,
and `wal_checkpoint(TRUNCATE)` goes on without one if it has to wait too long. So we use neither.
Here a second connection holds the write lock during each checkpoint, which stops the writers of
all processes.
"""

import os
import sqlite3
import time
from contextlib import closing, suppress
from typing import Any

from db.waiting import in_turn

WAL_BYTES = 4 * 1024 * 1024  # about SQLite's own limit of 1,000 pages
WAL_HEADERS = 32 + 24  # of the file, and of one frame
ROWS_PER_LOOK = 32
RETRY_SECONDS = 0.02


class WalConnection(sqlite3.Connection):
    """A connection that checkpoints after a commit has taken the WAL over its limit."""

    def __init__(self, database: str, *args: Any, **kwargs: Any) -> None:
        super().__init__(database, *args, **kwargs)
        self.file, self._next_look = database, 0
        self.isolation_level = None  # the driver must not open transactions by itself
        self.execute("PRAGMA wal_autocheckpoint = 0")
        # A restart cuts the file back to this, so its size says whether a checkpoint is due.
        self.execute(f"PRAGMA journal_size_limit = {WAL_BYTES}")

    def commit(self) -> None:
        super().commit()
        # Reading the size makes the next sync slower, so small commits share one look.
        if self.total_changes < self._next_look:
            return
        self._next_look = self.total_changes + ROWS_PER_LOOK
        if self.wal_size() > WAL_BYTES:
            # The commit stands. If the lock is taken, its holder will checkpoint.
            with suppress(sqlite3.OperationalError):
                self.checkpoint(0)

    def wal_size(self) -> int:
        try:
            return os.stat(f"{self.file}-wal").st_size
        except OSError:
            return 0

    def checkpoint(self, seconds: float) -> bool:
        """Copy the WAL into the database. Return False if a reader still needs part of it."""
        with closing(sqlite3.connect(self.file, timeout=seconds, isolation_level=None)) as holder:
            holder.execute("BEGIN IMMEDIATE")
            busy, frames, copied = self.execute("PRAGMA wal_checkpoint(PASSIVE)").fetchone()
        return not busy and frames == copied


def clear_wal(file: str, seconds: float) -> bool:
    """Leave only the database's first page in its WAL. Return False if the WAL stays in use."""
    deadline = time.monotonic() + seconds
    with (
        suppress(sqlite3.OperationalError),
        closing(WalConnection(file, timeout=seconds)) as connection,
    ):
        connection.execute("PRAGMA journal_size_limit = 0")
        while not _try_clearing(connection, max(0, deadline - time.monotonic())):
            if time.monotonic() >= deadline:
                return False
            time.sleep(RETRY_SECONDS)
        return True
    return False


def _try_clearing(connection: WalConnection, seconds: float) -> bool:
    one_frame = WAL_HEADERS + connection.execute("PRAGMA page_size").fetchone()[0]
    with in_turn(connection.file):
        if not connection.checkpoint(seconds):
            return False
    if connection.wal_size() > one_frame:
        # The first write after a whole checkpoint restarts the WAL, and cuts off its old frames.
        (version,) = connection.execute("PRAGMA user_version").fetchone()
        with in_turn(connection.file):
            connection.execute(f"PRAGMA user_version = {version}")
    return bool(connection.wal_size() <= one_frame)
