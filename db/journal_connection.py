"""The database connection that writes one meeting's journal.

It stays open between batches, unless too many sessions already hold one.
"""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from weakref import WeakKeyDictionary, WeakSet

from sqlalchemy import Connection, Engine
from sqlalchemy.exc import SQLAlchemyError

from db import replication
from db.engine import locked

MAX_HELD = 8  # per database; further sessions borrow a connection for each batch
_holders: WeakKeyDictionary[Engine, WeakSet[JournalConnection]] = WeakKeyDictionary()


class JournalConnection:
    """A lazily opened connection, used only by the writer thread and dropped after a failure."""

    def __init__(self, engine: Engine, meeting: int) -> None:
        self.engine = engine
        self._meeting = meeting
        self._is_postgres = engine.dialect.name == "postgresql"
        self._connection: Connection | None = None
        _holders.setdefault(engine, WeakSet())

    @contextmanager
    def writing(self) -> Iterator[Connection]:
        """Hold the meeting's lock for one transaction."""
        connection = self._connect()
        with locked(connection, self._meeting):
            yield connection
        if self._is_postgres:
            replication.check_confirmed(connection)
        self._release()

    @contextmanager
    def reading(self) -> Iterator[Connection]:
        """Read what is committed, without a lock."""
        connection = self._connect()
        connection.execution_options(begin="BEGIN")
        with connection.begin():
            yield connection
        self._release()

    def drop(self) -> None:
        """Discard the connection, whatever its state. The next use opens a new one."""
        _holders[self.engine].discard(self)
        connection, self._connection = self._connection, None
        if connection is not None:
            with suppress(SQLAlchemyError):
                connection.invalidate()
            with suppress(SQLAlchemyError):
                connection.close()

    def _release(self) -> None:
        """Return the connection to the pool if too many sessions hold one."""
        holders = _holders[self.engine]
        if self not in holders and len(holders) >= MAX_HELD and self._connection is not None:
            self._connection.close()
            self._connection = None
        else:
            holders.add(self)

    def _connect(self) -> Connection:
        if self._connection is None:
            connection = self.engine.connect()
            if self._is_postgres:
                self._sync_standby(connection)
            self._connection = connection
        return self._connection

    def _sync_standby(self, connection: Connection) -> None:
        """With a synchronous standby, wait until it has everything that we could read."""
        try:
            if replication.is_synchronous(connection):
                with replication.standby_timeout(connection), locked(connection, self._meeting):
                    replication.write_marker(connection)
                replication.check_confirmed(connection)
        except SQLAlchemyError:
            with suppress(SQLAlchemyError):
                connection.invalidate()
                connection.close()
            raise
