"""Database engines and write transactions.

With SQLite, the live tables (journal, ballot box, accounts, sessions, audit) have their own file,
so an import in the office never delays a vote. Several hubs share one PostgreSQL.

A page reads with `request.db` (see `reader.py`), and other code with `engine.connect()`. Write with
`write(engine)`, which takes the write lock first, so what the transaction reads is still true at
its commit. Never hash a password inside `write`.
"""

import os
import sqlite3
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import AbstractContextManager, closing, contextmanager
from itertools import batched
from pathlib import Path

from sqlalchemy import URL, Connection, Engine, NullPool, RootTransaction, create_engine, event
from sqlalchemy.exc import OperationalError

from db import postgres
from db.faults import is_busy
from db.long_writes import warn_if_long
from db.waiting import in_turn, should_retry
from db.wal import WalConnection, clear_wal
from hub.locks import folder_lock

LIVE_FILE = "live.sqlite3"
OFFICE_FILE = "office.sqlite3"
BUSY_SECONDS = 5
READER_SECONDS = 0.2
POOL_SECONDS = 10
CACHED_STATEMENTS = 1500  # the office has more than either default holds
CHUNK_SIZE = 500
DEFAULT_LOCK = 0  # for everything but the journals, whose lock ids are their meetings' numbers
_PRAGMAS = (
    "PRAGMA synchronous = FULL",
    "PRAGMA foreign_keys = ON",
    "PRAGMA secure_delete = ON",  # what is deleted is overwritten: sealed ballots, ended sessions
    f"PRAGMA busy_timeout = {BUSY_SECONDS * 1000}",
)
_OFFICE_CACHE = "PRAGMA cache_size = -24000"  # KiB at most; a list reads its table several times


def live_engine(data_dir: Path, database: str = "") -> Engine:
    """Return the live tables' engine: PostgreSQL if `database` is set, else SQLite."""
    if not database:
        _enable_wal(data_dir / LIVE_FILE)
        return _sqlite_engine(data_dir / LIVE_FILE, _begin)
    return postgres.create_pooled_engine(_connector(data_dir, database))


def office_engine(data_dir: Path, database: str = "") -> Engine:
    """Return the office's engine, with its own file, or its own pool and lock. It is lazy."""
    if not database:
        engine = _sqlite_engine(data_dir / OFFICE_FILE, _begin_in_turn)
        event.listen(engine, "do_connect", lambda *_: _enable_wal(data_dir / OFFICE_FILE))
        busy_timeout = f"PRAGMA busy_timeout = {postgres.OFFICE_WAIT_MS}"
        event.listen(engine, "connect", lambda connection, _: connection.execute(busy_timeout))
        event.listen(engine, "connect", lambda connection, _: connection.execute(_OFFICE_CACHE))
        return engine
    return postgres.create_office_engine(_connector(data_dir, database))


def _connector(data_dir: Path, database: str) -> Callable[[], postgres.DriverConnection]:
    from db.failover import FILE, PrimaryFinder  # not needed with SQLite

    return PrimaryFinder(database, postgres.open_connection, data_dir / FILE).connect


def read_only_engine(
    data_dir: Path, database: str = "", name: str = LIVE_FILE, *, idle: bool = False
) -> Engine:
    """Return a read-only engine that never creates a database.

    With `idle` the caller expects no writer, so SQLite need not leave its WAL files behind.
    """
    if database:
        from db.failover import PrimaryFinder

        finder = PrimaryFinder(database, postgres.open_read_only)
        return postgres.create_read_only_engine(finder.connect)
    file = (data_dir / name).absolute()
    wal = file.with_name(file.name + "-wal")
    # A copy on a read-only medium cannot change if it has no WAL file.
    immutable = (idle or not os.access(data_dir, os.W_OK)) and not wal.exists()
    mode = "mode=ro&immutable=1" if immutable else "mode=ro"

    def connect() -> sqlite3.Connection:
        return sqlite3.connect(f"{file.as_uri()}?{mode}", uri=True, timeout=BUSY_SECONDS)

    engine = create_engine("sqlite+pysqlite://", creator=connect, poolclass=NullPool)
    event.listen(engine, "connect", _prepare_reading)
    event.listen(engine, "begin", _begin)
    return engine


@contextmanager
def write(engine: Engine) -> Iterator[Connection]:
    """Hold the write lock for one transaction: committed at the end, rolled back on any error."""
    with engine.connect() as connection, locked(connection):
        began = time.monotonic()
        yield connection
    warn_if_long(began)


@contextmanager
def locked(connection: Connection, lock: int = DEFAULT_LOCK) -> Iterator[None]:
    """Run one transaction under a write lock on an existing connection.

    SQLite has one lock per file. PostgreSQL has one per meeting and one for the rest, so a sign-in
    never delays a vote. The office's engine always takes its own lock.
    """
    connection.execution_options(begin="BEGIN IMMEDIATE")
    with _take_lock(connection, lock):
        yield


def _take_lock(connection: Connection, lock: int) -> RootTransaction:
    started = time.monotonic()
    while True:
        try:
            return _begin_locked(connection, lock)
        except OperationalError as error:
            if not (is_busy(error) and should_retry(time.monotonic() - started)):
                raise


def _begin_locked(connection: Connection, lock: int) -> RootTransaction:
    transaction = connection.begin()
    try:
        if connection.dialect.name == "postgresql":
            postgres.lock(connection, lock)
    except BaseException:
        transaction.rollback()
        raise
    return transaction


def write_rows(engine: Engine) -> AbstractContextManager[Connection]:
    """Open a transaction that needs only its rows' locks. SQLite has none, so it takes its turn."""
    return write(engine) if engine.dialect.name == "sqlite" else engine.begin()


def truncate_wal(engine: Engine, seconds: float = READER_SECONDS) -> bool:
    """Truncate SQLite's WAL, which still holds deleted rows. Return False if it stays in use."""
    return engine.dialect.name != "sqlite" or clear_wal(str(engine.url.database), seconds)


def chunked[T](values: Iterable[T]) -> Iterator[list[T]]:
    """Split values into chunks that fit the limit on a query's parameters."""
    return map(list, batched(list(values), CHUNK_SIZE, strict=False))


def _sqlite_engine(file: Path, begin: Callable[[Connection], None]) -> Engine:
    engine = create_engine(
        URL.create("sqlite+pysqlite", database=str(file)),
        pool_size=4,
        max_overflow=60,
        pool_timeout=POOL_SECONDS,
        pool_use_lifo=True,  # the connection that was used last has the warmest caches
        query_cache_size=CACHED_STATEMENTS,
        connect_args={"cached_statements": CACHED_STATEMENTS, "factory": WalConnection},
    )
    event.listen(engine, "connect", _prepare)
    event.listen(engine, "begin", begin)
    return engine


def _enable_wal(file: Path) -> None:
    """Switch the file to WAL mode, one process at a time.

    SQLite does not wait for another connection doing the same. Without the lock, one in five
    simultaneous starts on a new folder failed.
    """
    with (
        folder_lock(file.parent),
        closing(sqlite3.connect(file, timeout=BUSY_SECONDS)) as connection,
    ):
        connection.execute("PRAGMA journal_mode = WAL")


def _prepare(connection: sqlite3.Connection, _record: object) -> None:
    for pragma in _PRAGMAS:
        connection.execute(pragma)


def _prepare_reading(connection: sqlite3.Connection, _record: object) -> None:
    connection.isolation_level = None
    connection.text_factory = _decode_leniently
    connection.execute("PRAGMA query_only = ON")


def _decode_leniently(content: bytes) -> str:
    """Decode text that may be invalid UTF-8, so that its row can still be reported."""
    return content.decode(errors="surrogateescape")


def _begin(connection: Connection) -> None:
    statement = connection.get_execution_options().get("begin", "BEGIN")
    if statement == "BEGIN":  # it touches no file and cannot fail
        connection.connection.execute(statement)
    elif statement:
        connection.exec_driver_sql(statement)


def _begin_in_turn(connection: Connection) -> None:
    if connection.get_execution_options().get("begin", "BEGIN") in ("BEGIN", ""):
        _begin(connection)
        return
    with in_turn(str(connection.engine.url.database)):
        _begin(connection)
