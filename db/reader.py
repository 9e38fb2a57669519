"""One connection for all reads of a request, with a cache for reference data.

It opens no transaction, so each statement sees the latest commit. A write is therefore visible to
the next read, slow work holds no snapshot that keeps erased rows in SQLite's WAL, and a failed
statement does not spoil the next. Work that needs a snapshot opens a connection of its own.
"""

from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from threading import get_ident
from typing import Any, cast

from sqlalchemy import Connection, Engine, Executable, QueuePool, Result, ScalarResult, Table

from db.postgres import OFFICE_MAX_CONNECTIONS

_current: ContextVar[ReadConnection | None] = ContextVar("reader", default=None)


class ReadConnection:
    """The reading methods of a `Connection`. It connects when the first of them is called."""

    def __init__(self, engine: Engine, thread: int | None = None) -> None:
        self.engine = engine
        self.dialect = engine.dialect
        self.thread = thread  # the one for which it stays connected; a task may inherit it
        self.cache: dict[object, tuple[Any, set[str]]] = {}  # with the names of the tables read
        self._connection: Connection | None = None

    def execute(self, statement: Executable, parameters: Any = None) -> Result[Any]:
        return self._run(lambda connection: connection.execute(statement, parameters))

    def exec_driver_sql(self, statement: str) -> Result[Any]:
        return self._run(lambda connection: connection.exec_driver_sql(statement))

    def scalar(self, statement: Executable, parameters: Any = None) -> Any:
        return self.execute(statement, parameters).scalar()

    def scalars(self, statement: Executable, parameters: Any = None) -> ScalarResult[Any]:
        return self.execute(statement, parameters).scalars()

    def close(self) -> None:
        """Return the connection to the pool. A later statement takes another."""
        connection, self._connection = self._connection, None
        if connection is not None:
            connection.close()

    def _run(self, run: Callable[[Connection], Result[Any]]) -> Result[Any]:
        if self.thread != get_ident():
            with self._connect() as connection:
                result = run(connection)
                return result.freeze()() if getattr(result, "returns_rows", False) else result
        if self._connection is None:
            self._connection = self._connect()
        try:
            return run(self._connection)
        finally:
            if self._connection.invalidated or self._is_pool_short():
                self.close()

    def _connect(self) -> Connection:
        connection = self.engine.connect()
        if self.dialect.name == "sqlite":
            return connection.execution_options(begin="")
        return connection.execution_options(isolation_level="AUTOCOMMIT")

    def _is_pool_short(self) -> bool:
        """Return whether PostgreSQL's few connections should go round.

        Requests that each kept one could all be waiting for a second, to write. The driver has
        fetched every row, so a result outlives its connection.
        """
        pool = self.engine.pool
        return (
            self.dialect.name == "postgresql"
            and isinstance(pool, QueuePool)
            and pool.checkedout() > OFFICE_MAX_CONNECTIONS // 2
        )


@contextmanager
def read_scope(engine: Engine) -> Iterator[None]:
    """Share one reader of this database within the block. Entering runs no query."""
    outer = _current.get()
    if outer is not None and outer.engine is engine and outer.thread == get_ident():
        yield
        return
    reader = ReadConnection(engine, get_ident())
    token = _current.set(reader)
    try:
        yield
    finally:
        _current.reset(token)
        reader.thread = None
        reader.close()


def read_connection(engine: Engine) -> Connection:
    """Return the scope's reader. Outside a scope, each statement takes its own connection."""
    reader = _current.get()
    return cast(
        "Connection", reader if reader and reader.engine is engine else ReadConnection(engine)
    )


def current_read_connection() -> Connection | None:
    """Return the scope's reader to code that has no engine, or None outside a scope."""
    return cast("Connection | None", _current.get())


def read_once[T](connection: Connection, read: Callable[[Connection], T], *tables: Table) -> T:
    """Return `read(connection)`. A scope's reader keeps it until the scope changes a table."""
    reader: object = connection
    if not isinstance(reader, ReadConnection) or reader.thread is None:
        return read(connection)
    if read not in reader.cache:
        reader.cache[read] = read(connection), {table.name for table in tables}
    return cast("T", reader.cache[read][0])


def forget_reads(tables: Collection[str]) -> None:
    """Drop what `read_once` has kept from these tables."""
    if reader := _current.get():
        reader.cache = {
            read: kept for read, kept in reader.cache.items() if kept[1].isdisjoint(tables)
        }
