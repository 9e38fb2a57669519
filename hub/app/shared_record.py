"""A record that several hubs share: a PostgreSQL database, perhaps on two machines."""

from __future__ import annotations

import asyncio
import logging
from typing import TYPE_CHECKING

from db import copies, postgres
from db.migrate import upgrade
from db.succession import FILE, NotTheRecord, Succession
from hub.app.record import Record, SecondCopyAway

if TYPE_CHECKING:
    from sqlalchemy import Engine

    from db.trouble import Trouble
    from hub.settings import Settings

log = logging.getLogger(__name__)

STAY_SECONDS = 1.0
LOOK_AROUND_SECONDS = 1.0


class SharedRecord(Record):
    """A PostgreSQL database; what it says it has written must be on its disk."""

    shared = True

    def __init__(self, settings: Settings) -> None:
        self._lines = postgres.Connections()
        super().__init__(settings)
        self._roll = postgres.Roll(self.engine)
        with self.engine.connect() as connection:
            postgres.check_fit(connection)
            copies.check(connection)
            if copies.copies_of(connection).missing:
                raise SecondCopyAway
        upgrade(self.engine)
        self.clock.set_to(self.time())

    def enter(self) -> bool:
        """Put this hub on the roll; return whether it is the only one there."""
        return self._roll.enter()

    def look(self, again: bool) -> Trouble | None:
        """Ask whether the database answers; after trouble with its disk, write to that disk."""
        with self.engine.connect() as connection:
            if again:
                postgres.try_disk(connection)
        return None

    def cut(self) -> None:
        """End every wait for a database that does not answer; perhaps another one is it now."""
        self._succession.doubt()
        self._lines.cut()

    def copies(self) -> copies.Copies | None:
        """Ask how many copies there are."""
        with self.engine.connect() as connection:
            told = copies.copies_of(connection)
        self._succession.note(alone=not told.two)
        return told

    def go_on_alone(self) -> None:
        """Wait for a second copy no more; whatever waits is recorded on one disk."""
        self._succession.note(alone=True)
        copies.go_on_alone(self.engine)

    async def look_around(self) -> None:
        """Leave a server whose reign is over though it still answers, until cancelled."""
        while self._succession.several:
            await asyncio.sleep(LOOK_AROUND_SECONDS)
            try:
                moved = await asyncio.to_thread(self._succession.look_around)
            except NotTheRecord as nowhere:
                log.warning("no server of the record: %s", nowhere)
            else:
                if moved:
                    log.error("another server has become the record")
                    self._lines.cut()

    def time(self) -> int:
        """Return what the database's clock says: all hubs go by that one."""
        return postgres.time_of(self.engine)

    async def keep(self) -> None:
        """Stay on the roll of hubs until cancelled."""
        while True:
            await asyncio.sleep(STAY_SECONDS)
            await asyncio.to_thread(self._roll.stay)

    def close(self) -> None:
        """Let go of the record."""
        self._roll.leave()
        super().close()

    def _open(self, settings: Settings) -> Engine:
        memory = settings.data_dir / FILE
        self._succession = Succession(settings.database_url, self._lines.open, memory)
        return postgres.engine_of(self._succession.connect)

    def _open_office(self, settings: Settings) -> Engine:
        return postgres.office_engine_of(self._succession.connect)
