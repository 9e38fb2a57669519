"""PostgreSQL connections and the advisory locks by which several hubs take turns to write.

The server disconnects a hub that stalls while holding a lock, and the hub aborts its connections to
a server that stalls. `db/failover.py` finds the primary among several servers.
"""

import socket
import time
import weakref
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from threading import Timer
from typing import TYPE_CHECKING, Any

from sqlalchemy import Connection, Engine, Table, create_engine
from sqlalchemy.exc import DBAPIError, SQLAlchemyError

if TYPE_CHECKING:
    import psycopg


type DriverConnection = psycopg.Connection[Any]

CONNECT_SECONDS = 2
POOL_SIZE = 8
MAX_CONNECTIONS = 28  # per hub: three hubs stay below PostgreSQL's default of 100
OFFICE_POOL_SIZE = 2
OFFICE_MAX_CONNECTIONS = 6
POOL_SECONDS = 10
OFFICE_LOCK = -2  # for all office tables
FILES_LOCK = -3  # for files stored in the database
HUBS_LOCK = -1  # the lock that every serving hub holds, shared
LOCK_NAMESPACE = 0x4E54  # the database may be shared with other programs
DURABLE = ("fsync", "full_page_writes", "synchronous_commit")
ENCODING = "server_encoding"
_SESSION_SETTINGS = {
    "TimeZone": "UTC",
    "jit": "off",  # compiling takes longer than running any of our queries
    "lock_timeout": "5s",
    "statement_timeout": "10s",
    "idle_in_transaction_session_timeout": "30s",
}
WAIT_CANCELLED = "01000"  # warning at COMMIT: the wait for the standby was cancelled
_cancelled: weakref.WeakSet[DriverConnection] = weakref.WeakSet()
IDLE_TIMEOUT = "1s"  # how long a stalled hub can hold a lock
OFFICE_IDLE_TIMEOUT = "10s"  # only clerks wait for this one
OFFICE_WAIT_MS = 20_000  # for the office's lock: the worker, which goes last, may be holding it
_DRIVER_OPTIONS: dict[str, Any] = {
    "application_name": "nghitruong",
    "client_encoding": "UTF8",
    "connect_timeout": CONNECT_SECONDS,
    "keepalives": 1,
    "keepalives_idle": 1,
    "keepalives_interval": 1,
    "keepalives_count": 2,
    "tcp_user_timeout": 1000,  # milliseconds
    "options": " ".join(f"-c {name}={value}" for name, value in _SESSION_SETTINGS.items()),
}


MIN_VERSION = 11  # older servers do not know the setting `jit`


class UnsuitableServer(Exception):
    """The server's configuration is unsafe for our data. The message names the setting."""


class ServerTooOld(UnsuitableServer):
    """The server's version, given as the message, is not supported."""


def open_connection(address: str) -> DriverConnection:
    """Open one connection for reading and writing."""
    connection = _connect(address, _DRIVER_OPTIONS)
    reference = weakref.ref(connection)  # the handler must not keep the connection alive

    def on_notice(notice: psycopg.errors.Diagnostic) -> None:
        target = reference()
        if notice.sqlstate == WAIT_CANCELLED and target is not None:
            _cancelled.add(target)

    connection.add_notice_handler(on_notice)
    return connection


def wait_was_cancelled(connection: DriverConnection) -> bool:
    """Return whether the server ever cancelled this connection's wait for the standby."""
    return connection in _cancelled


def create_pooled_engine(
    connect: Callable[[], DriverConnection],
    pool_size: int = POOL_SIZE,
    max_connections: int = MAX_CONNECTIONS,
) -> Engine:
    """Create a pooled engine that connects lazily."""
    return create_engine(
        "postgresql+psycopg://",
        creator=connect,
        pool_size=pool_size,
        max_overflow=max_connections - pool_size,
        pool_timeout=POOL_SECONDS,
        pool_pre_ping=True,
    )


def create_office_engine(connect: Callable[[], DriverConnection]) -> Engine:
    """Open the same database for the office, which shares no connection and no lock with a vote."""
    engine = create_pooled_engine(connect, OFFICE_POOL_SIZE, OFFICE_MAX_CONNECTIONS)
    engine.update_execution_options(office=True)
    return engine


def open_read_only(address: str) -> DriverConnection:
    """Open a read-only connection without statement timeouts."""
    options = "-c TimeZone=UTC -c default_transaction_read_only=on"
    return _connect(address, _DRIVER_OPTIONS | {"options": options})


def create_read_only_engine(connect: Callable[[], DriverConnection]) -> Engine:
    """Create an engine whose transactions each read one consistent snapshot."""
    return create_engine(
        "postgresql+psycopg://",
        creator=connect,
        isolation_level="REPEATABLE READ",
    )


def _connect(address: str, options: dict[str, Any]) -> DriverConnection:
    import psycopg  # not needed with SQLite

    from db.peer_auth import as_peer_user

    with as_peer_user(address):
        return psycopg.connect(address, **options)


def has_hubs(connection: Connection) -> bool:
    """Return whether any hub serves this database. It takes no lock."""
    query = """
        SELECT 1 FROM pg_locks JOIN pg_database ON pg_database.oid = database
        WHERE datname = current_database() AND locktype = 'advisory'
        AND classid::int = %s AND objid::int = %s
    """
    return connection.exec_driver_sql(query, (LOCK_NAMESPACE, HUBS_LOCK)).first() is not None


def lock(connection: Connection, number: int, idle_timeout: str = IDLE_TIMEOUT) -> None:
    """Take an advisory lock until the transaction ends."""
    if connection.get_execution_options().get("office"):
        number = OFFICE_LOCK
        idle_timeout = OFFICE_IDLE_TIMEOUT
        connection.exec_driver_sql(f"SET LOCAL lock_timeout = {OFFICE_WAIT_MS}")
        # A little longer, so that the error names the lock.
        connection.exec_driver_sql(f"SET LOCAL statement_timeout = {OFFICE_WAIT_MS + 1000}")
    connection.exec_driver_sql(_LOCK, (idle_timeout, LOCK_NAMESPACE, number))


def copy_in(connection: Connection, table: Table, rows: Iterable[Sequence[object]]) -> None:
    """Write rows with COPY in the current transaction, at a third of the cost of INSERT.

    SQLAlchemy does not support COPY, so driver errors are wrapped here as it would wrap them.
    """
    import psycopg

    driver: DriverConnection = connection.connection.driver_connection  # type: ignore[assignment]
    names = ", ".join(table.c.keys())
    statement = f"COPY {table.name} ({names}) FROM STDIN (FORMAT BINARY)"
    try:
        with driver.cursor() as cursor, cursor.copy(statement.encode()) as copy:
            copy.set_types([column.type.compile(connection.dialect).lower() for column in table.c])
            for row in rows:
                copy.write_row(row)
    except psycopg.Error as error:
        wrapped = DBAPIError.instance(statement, None, error, psycopg.Error, hide_parameters=True)
        raise wrapped from error


def disable_timeouts(connection: Connection) -> None:
    """Disable this transaction's timeouts, for bulk work that nobody waits for."""
    connection.exec_driver_sql("SET LOCAL idle_in_transaction_session_timeout = 0")
    connection.exec_driver_sql("SET LOCAL statement_timeout = 0")


_LOCK = """
    SELECT set_config('idle_in_transaction_session_timeout', %s, true),
    pg_advisory_xact_lock(%s, %s)
"""


def check_server_version(connection: Connection) -> None:
    """Raise ServerTooOld if the server's version is not supported."""
    driver: DriverConnection = connection.connection.driver_connection  # type: ignore[assignment]
    if (version := driver.info.server_version // 10_000) < MIN_VERSION:
        raise ServerTooOld(version)


def check_server(connection: Connection) -> None:
    """Raise UnsuitableServer unless the server is recent, commits durably and uses UTF-8."""
    check_server_version(connection)
    query = "SELECT name, setting FROM pg_settings WHERE name = ANY(%s)"
    for name, setting in connection.exec_driver_sql(query, ([*DURABLE, ENCODING],)):
        if setting == "off" or (name == ENCODING and setting != "UTF8"):
            raise UnsuitableServer(f"{name} = {setting}")


def probe_disk(connection: Connection) -> None:
    """Write a few megabytes and roll back. Raises if the server's disk is full or failing."""
    with connection.begin() as transaction:
        connection.exec_driver_sql(_SOME_MEGABYTES)
        transaction.rollback()


_SOME_MEGABYTES = """
    CREATE TEMPORARY TABLE room_to_spare AS
    SELECT number, md5(number::text) FROM generate_series(1, 60000) AS number
"""


class Connections:
    """Tracks a hub's connections, so that all can be aborted when the server hangs."""

    def __init__(self) -> None:
        self._open: weakref.WeakSet[DriverConnection] = weakref.WeakSet()

    def open(self, address: str) -> DriverConnection:
        """Open and track a connection."""
        connection = open_connection(address)
        self._open.add(connection)
        return connection

    def abort(self) -> None:
        """Abort every connection. Safe to call from any thread."""
        for connection in list(self._open):
            _abort(connection)


@contextmanager
def abort_after(connection: DriverConnection, seconds: float) -> Iterator[None]:
    """Abort the connection if the block takes longer than `seconds`."""
    timer = Timer(seconds, _abort, (connection,))
    timer.start()
    try:
        yield
    finally:
        timer.cancel()


def _abort(connection: DriverConnection) -> None:
    import psycopg

    with suppress(psycopg.Error, OSError), closing(_duplicate_socket(connection)) as sock:
        sock.shutdown(socket.SHUT_RDWR)


def _duplicate_socket(connection: DriverConnection) -> socket.socket:
    """Duplicate the connection's socket, leaving the driver's descriptor open."""
    return socket.socket(fileno=socket.dup(connection.fileno()))


def server_now(engine: Engine) -> int:
    """Return the server's time plus half the round trip, in microseconds since 1970 (UTC)."""
    query = "SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint"
    with engine.connect() as connection:
        connection.exec_driver_sql("SELECT 1")
        before = time.monotonic_ns()
        server_time = int(connection.exec_driver_sql(query).scalar_one())
        return server_time + (time.monotonic_ns() - before) // 2000


class HubRegistry:
    """Tracks running hubs through a shared advisory lock that each of them holds.

    Whether a starting hub is alone decides what happens to open votes, so Redis is not reliable
    enough for this.
    """

    def __init__(self, engine: Engine) -> None:
        self._engine = engine
        self._connection: Connection | None = None

    def register(self) -> bool:
        """Register this hub. Return whether it is the only one."""
        self.unregister()
        connection = self._engine.connect().execution_options(isolation_level="AUTOCOMMIT")
        self._connection = connection
        alone = bool(
            connection.exec_driver_sql(_TRY_LOCK, (LOCK_NAMESPACE, HUBS_LOCK)).scalar_one()
        )
        connection.exec_driver_sql(
            "SELECT pg_advisory_lock_shared(%s, %s)", (LOCK_NAMESPACE, HUBS_LOCK)
        )
        if alone:
            connection.exec_driver_sql(
                "SELECT pg_advisory_unlock(%s, %s)", (LOCK_NAMESPACE, HUBS_LOCK)
            )
        return alone

    def keep_alive(self) -> None:
        """Check the registration, and renew it if the connection was lost."""
        try:
            if self._connection is not None:
                self._connection.exec_driver_sql("SELECT 1")
                return
        except SQLAlchemyError:
            self.unregister()
        self.register()

    def unregister(self) -> None:
        """Unregister this hub."""
        connection, self._connection = self._connection, None
        if connection is not None:
            with suppress(SQLAlchemyError):
                connection.invalidate()
                connection.close()


_TRY_LOCK = "SELECT pg_try_advisory_lock(%s, %s)"
