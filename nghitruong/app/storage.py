"""The hub's storage: its own SQLite files, or a database shared with other hubs."""

import asyncio
import logging
import os
import sqlite3
from pathlib import Path
from threading import Event

from sqlalchemy import Connection, Engine, event
from sqlalchemy.engine import ExceptionContext

from db.engine import LIVE_FILE, live_engine, office_engine
from db.faults import StorageFault, disk_fault
from db.integrity import CorruptDatabase, find_corruption, is_corruption
from db.migrate import upgrade
from db.replication import ReplicationStatus
from hub.catalogue import terminal_language, text
from hub.clock import Clock, machine_time
from hub.locks import try_lock
from hub.settings import Settings
from office.kit.database.engine import migrate_on_first_use
from office.kit.rights.closed_accounts import copy_closed_accounts
from office.planning.agenda.upgrade import link_released_items

LOCK_FILE = "serving.lock"
CHECKED_AT_ONCE = 32 << 20  # bytes; a larger file is checked after startup
log = logging.getLogger(__name__)


class AlreadyServed(Exception):
    """Another process serves this data folder; SQLite means one serving process."""


class StandbyMissing(Exception):
    """Commits are blocked by a missing standby."""


class Storage:
    """Base class with the database engines and the clock."""

    shared = False
    damaged = False

    def __init__(self, settings: Settings) -> None:
        self.clock = Clock()
        self.engine = self._open(settings)
        self.office = migrate_on_first_use(self._open_office(settings), self._prepare_office)

    def _prepare_office(self, connection: Connection) -> None:
        """Give the office what it needs from the live database."""
        copy_closed_accounts(self.engine, connection)
        link_released_items(self.engine, connection)

    def enter(self) -> bool:
        """Begin to serve; return whether no other hub is serving."""
        return True

    def check_disk(self, again: bool) -> StorageFault | None:
        """Check the database's disk. `again` means that the previous check failed."""
        raise NotImplementedError

    def cut(self) -> None:
        """Abort calls to an unresponsive database. This is not possible for a file."""

    def time(self) -> int:
        """Return the reference clock's time in microseconds."""
        return machine_time()

    async def stay_registered(self) -> None:
        """Keep this hub registered until cancelled."""

    async def check(self) -> None:
        """Run integrity checks that are too slow for startup."""

    async def follow_failovers(self) -> None:
        """Follow failovers until cancelled."""

    def copies(self) -> ReplicationStatus | None:
        """Return the replication state, or None if replication is not supported."""
        return None

    def drop_standby(self) -> None:
        """Stop waiting for the standby."""

    def close(self) -> None:
        self.engine.dispose()
        self.office.dispose()

    def _open(self, settings: Settings) -> Engine:
        return live_engine(settings.data_dir)

    def _open_office(self, settings: Settings) -> Engine:
        return office_engine(settings.data_dir)


class SQLiteStorage(Storage):
    """SQLite files that only this process serves."""

    def __init__(self, settings: Settings) -> None:
        self._lock = lock(settings.data_dir)
        super().__init__(settings)
        self._data = settings.data_dir
        self._large = (self._data / LIVE_FILE).stat().st_size > CHECKED_AT_ONCE
        if not self._large and find_corruption(self._data):
            self.close()
            raise CorruptDatabase(self._data)
        upgrade(self.engine)

    def enter(self) -> bool:
        """Start watching all queries for corruption errors."""
        event.listen(self.engine, "handle_error", self._on_failed)
        return True

    async def check(self) -> None:
        """Check a large file's integrity in the background."""
        if not self._large:
            return
        cancelled = Event()
        try:
            if await asyncio.to_thread(find_corruption, self._data, cancelled.is_set):
                self._report_damage()
        except sqlite3.Error as error:
            log.warning("the record was not looked through: %s", type(error).__name__)
        finally:
            cancelled.set()

    def _on_failed(self, context: ExceptionContext) -> None:
        if is_corruption(context.original_exception):
            self._report_damage()

    def _report_damage(self) -> None:
        """Log corruption once. Whether to interrupt the sitting is for people to decide."""
        reported = self.damaged
        self.damaged = True
        if not reported:
            log.critical(text(terminal_language(), "cli.file_damaged", data=self._data))

    def check_disk(self, again: bool) -> StorageFault | None:
        """Probe the disk through the lock file, which is open, empty and on the same disk."""
        return disk_fault(self._lock, again=again)

    def close(self) -> None:
        super().close()
        os.close(self._lock)


def open_storage(settings: Settings) -> Storage:
    """Open the configured storage."""
    settings.data_dir.mkdir(parents=True, exist_ok=True)
    if not settings.database_url:
        return SQLiteStorage(settings)
    from nghitruong.app.postgres_storage import (
        PostgresStorage,  # a hub that is alone need not load it
    )

    return PostgresStorage(settings)


def is_locked(data_dir: Path) -> bool:
    """Return whether a process serves this data folder."""
    try:
        with (data_dir / LOCK_FILE).open("rb") as file:
            return not try_lock(file.fileno(), shared=True)
    except OSError:
        return False


def lock(data_dir: Path) -> int:
    """Lock the data folder. The system releases the lock however the process exits."""
    handle = os.open(data_dir / LOCK_FILE, os.O_RDWR | os.O_CREAT, 0o600)
    if not try_lock(handle):
        os.close(handle)
        raise AlreadyServed(str(data_dir))
    return handle
