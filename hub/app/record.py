"""The record a house works on: a file of its own, or a database it shares with other hubs."""

from __future__ import annotations

import asyncio
import fcntl
import logging
import os
import sqlite3
from threading import Event
from typing import TYPE_CHECKING

from sqlalchemy import event

from db.damage import Damaged, damage_in, is_damage
from db.engine import LIVE_FILE, live_engine, office_engine
from db.migrate import upgrade
from db.trouble import disk_trouble
from hub.catalogue import spoken_language, text
from hub.clock import Clock, machine_time
from office.kit.database.engine import migrate_on_first_use

if TYPE_CHECKING:
    from pathlib import Path

    from sqlalchemy import Engine
    from sqlalchemy.engine import ExceptionContext

    from db.copies import Copies
    from db.trouble import Trouble
    from hub.settings import Settings

LOCK_FILE = "serving.lock"
CHECKED_AT_ONCE = 32 << 20  # bytes; no hall waits for a larger file to be looked through
log = logging.getLogger(__name__)


class AlreadyServed(Exception):
    """Another process serves this data folder; SQLite means one serving process."""


class SecondCopyAway(Exception):
    """The record waits for a second copy that is not there: nothing could be recorded."""


class Record:
    """What both have in common: where it is written, and the clock of whatever is written."""

    shared = False
    damaged = False

    def __init__(self, settings: Settings) -> None:
        self.clock = Clock()
        self.engine = self._open(settings)
        self.office = migrate_on_first_use(self._open_office(settings))

    def enter(self) -> bool:
        """Begin to serve; return whether no other hub is serving."""
        return True

    def look(self, again: bool) -> Trouble | None:
        """Say what is wrong with the disk of the record; `again`: something was, just now."""
        raise NotImplementedError

    def cut(self) -> None:
        """End every wait for a record that does not answer; a disk can't be hurried."""

    def time(self) -> int:
        """Return what the clock says that this record goes by, in microseconds."""
        return machine_time()

    async def keep(self) -> None:
        """Stay on the roll of hubs until cancelled."""

    async def check(self) -> None:
        """Look for damage, where that would have held up the start."""

    async def look_around(self) -> None:
        """Follow the record when another server becomes it, until cancelled."""

    def copies(self) -> Copies | None:
        """Ask how many copies there are; nothing where there can be only one."""
        return None

    def go_on_alone(self) -> None:
        """Wait for a second copy no more."""

    def close(self) -> None:
        """Let go of the record."""
        self.engine.dispose()
        self.office.dispose()

    def _open(self, settings: Settings) -> Engine:
        return live_engine(settings.data_dir)

    def _open_office(self, settings: Settings) -> Engine:
        return office_engine(settings.data_dir)


class OwnRecord(Record):
    """A file that this process has to itself."""

    def __init__(self, settings: Settings) -> None:
        self._lock = lock(settings.data_dir)
        super().__init__(settings)
        self._data = settings.data_dir
        self._large = (self._data / LIVE_FILE).stat().st_size > CHECKED_AT_ONCE
        if not self._large and damage_in(self._data):
            self.close()
            raise Damaged(self._data)
        upgrade(self.engine)

    def enter(self) -> bool:
        """Begin to serve, and heed damage from now on, whoever comes upon it."""
        event.listen(self.engine, "handle_error", self._on_failed)
        return True

    async def check(self) -> None:
        """Look through a large file while it is served."""
        if not self._large:
            return
        over = Event()
        try:
            if await asyncio.to_thread(damage_in, self._data, over.is_set):
                self._tell_damage()
        except sqlite3.Error as failure:
            log.warning("the record was not looked through: %s", type(failure).__name__)
        finally:
            over.set()

    def _on_failed(self, context: ExceptionContext) -> None:
        if is_damage(context.original_exception):
            self._tell_damage()

    def _tell_damage(self) -> None:
        """Say it once; when to break off a sitting is for people to decide."""
        known, self.damaged = self.damaged, True
        if not known:
            log.critical(text(spoken_language(), "cli.file_damaged", data=self._data))

    def look(self, again: bool) -> Trouble | None:
        """Ask the disk by the file that holds the lock: it is open, empty, and lies there."""
        return disk_trouble(self._lock, again=again)

    def close(self) -> None:
        """Let go of the record."""
        super().close()
        os.close(self._lock)


def record_of(settings: Settings) -> Record:
    """Open the record that the settings name."""
    settings.data_dir.mkdir(parents=True, exist_ok=True)
    if not settings.database_url:
        return OwnRecord(settings)
    from hub.app.shared_record import SharedRecord  # a hub that is alone need not load it

    return SharedRecord(settings)


def lock(data_dir: Path) -> int:
    """Take the data folder for this process; the system lets go of it however the process ends."""
    handle = os.open(data_dir / LOCK_FILE, os.O_RDWR | os.O_CREAT, 0o600)
    try:
        fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError as taken:
        os.close(handle)
        raise AlreadyServed(str(data_dir)) from taken
    return handle
