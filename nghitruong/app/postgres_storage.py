"""PostgreSQL storage shared by several hubs, optionally with a standby."""

import asyncio
import logging

from sqlalchemy import Engine

from db import postgres, replication
from db.failover import FILE, NoPrimary, PrimaryFinder
from db.faults import StorageFault
from db.migrate import upgrade
from hub.settings import Settings
from nghitruong.app.storage import StandbyMissing, Storage

log = logging.getLogger(__name__)

STAY_SECONDS = 1.0
FAILOVER_POLL_SECONDS = 1.0


class PostgresStorage(Storage):
    """A PostgreSQL database, which must be configured for durable commits."""

    shared = True

    def __init__(self, settings: Settings) -> None:
        self._connections = postgres.Connections()
        super().__init__(settings)
        self._roll = postgres.HubRegistry(self.engine)
        with self.engine.connect() as connection:
            postgres.check_server(connection)
            replication.check(connection)
            if replication.replication_status(connection).missing:
                raise StandbyMissing
        upgrade(self.engine)
        self.clock.set_to(self.time())

    def enter(self) -> bool:
        """Register this hub, and return whether it is the only one."""
        return self._roll.register()

    def check_disk(self, again: bool) -> StorageFault | None:
        """Check the connection. After a disk failure, also try a write."""
        with self.engine.connect() as connection:
            if again:
                postgres.probe_disk(connection)
        return None

    def cut(self) -> None:
        """Abort pending calls, and check again which server is the primary."""
        self._succession.invalidate()
        self._connections.abort()

    def copies(self) -> replication.ReplicationStatus | None:
        with self.engine.connect() as connection:
            state = replication.replication_status(connection)
        self._succession.record_standby(alone=not state.two)
        return state

    def drop_standby(self) -> None:
        """Stop waiting for the standby. Pending commits complete on one disk."""
        self._succession.record_standby(alone=True)
        replication.stop_waiting_for_standby(self.engine)

    async def follow_failovers(self) -> None:
        """Poll for a new primary, and disconnect from the old one even if it still answers."""
        while self._succession.several:
            await asyncio.sleep(FAILOVER_POLL_SECONDS)
            try:
                moved = await asyncio.to_thread(self._succession.refresh)
            except NoPrimary as error:
                log.warning("no server of the record: %s", error)
            else:
                if moved:
                    log.error("another server has become the record")
                    self._connections.abort()

    def time(self) -> int:
        """Return the database's time, which all hubs use."""
        return postgres.server_now(self.engine)

    async def stay_registered(self) -> None:
        while True:
            await asyncio.sleep(STAY_SECONDS)
            await asyncio.to_thread(self._roll.keep_alive)

    def close(self) -> None:
        self._roll.unregister()
        super().close()

    def _open(self, settings: Settings) -> Engine:
        state_file = settings.data_dir / FILE
        self._succession = PrimaryFinder(settings.database_url, self._connections.open, state_file)
        return postgres.create_pooled_engine(self._succession.connect)

    def _open_office(self, settings: Settings) -> Engine:
        return postgres.create_office_engine(self._succession.connect)
