"""Query, wait for or disable PostgreSQL's synchronous replication.

With `synchronous_standby_names` set, a commit ends when it is on both disks. Its rows are invisible
until then, unless the primary restarts or the wait is cancelled: then they appear although the
standby may lack them. So a new journal connection commits a marker to both disks before it trusts
what it reads, and a cancelled wait counts as a commit with an unknown result.
"""

from contextlib import AbstractContextManager
from typing import NamedTuple

from sqlalchemy import Connection, Engine
from sqlalchemy.exc import SQLAlchemyError

from db.postgres import DriverConnection, UnsuitableServer, abort_after, wait_was_cancelled

STANDBY_SECONDS = 5.0
BOTH_DISKS = ("on", "remote_apply")


class UnconfirmedCommit(SQLAlchemyError):
    """A commit is on the primary, but perhaps not on the standby."""


class ReplicationStatus(NamedTuple):
    """The state of replication, and the primary's timeline (`reign`)."""

    two: bool  # commits must reach the standby
    there: bool  # the standby is streaming
    reign: int

    @property
    def missing(self) -> bool:
        """Whether commits are blocked by an absent standby."""
        return self.two and not self.there


_STATUS_QUERY = """
    SELECT current_setting('synchronous_standby_names') <> '',
    EXISTS (SELECT FROM pg_stat_replication
            WHERE state = 'streaming' AND sync_state IN ('sync', 'quorum')),
    ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int
"""


def replication_status(connection: Connection) -> ReplicationStatus:
    """Query the state of replication. Needs the role `pg_read_all_stats`."""
    return ReplicationStatus(*connection.exec_driver_sql(_STATUS_QUERY).one())


def check(connection: Connection) -> None:
    """Raise UnsuitableServer if a standby is set but not awaited, or not visible to the hub."""
    query = """
        SELECT current_setting('synchronous_standby_names') <> '',
        current_setting('synchronous_commit'), pg_has_role('pg_read_all_stats', 'USAGE')
    """
    has_standby, commit_mode, can_read_stats = connection.exec_driver_sql(query).one()
    if has_standby and commit_mode not in BOTH_DISKS:
        raise UnsuitableServer(f"synchronous_commit = {commit_mode}")
    if has_standby and not can_read_stats:
        raise UnsuitableServer("GRANT pg_read_all_stats")


def has_asynchronous_replica(connection: Connection, *, expected: bool) -> bool:
    """Return whether there is a replica, or one is `expected`, while no commit waits for any."""
    query = """
        SELECT current_setting('synchronous_standby_names') <> '',
        EXISTS (SELECT FROM pg_stat_replication WHERE application_name <> 'pg_basebackup')
        OR EXISTS (SELECT FROM pg_replication_slots WHERE NOT temporary)
    """
    waits, has_replica = connection.exec_driver_sql(query).one()
    return not waits and bool(has_replica or expected)


def stop_waiting_for_standby(engine: Engine) -> None:
    """Disable synchronous replication, which releases the waiting commits."""
    with engine.connect() as connection:
        autocommit = connection.execution_options(isolation_level="AUTOCOMMIT")
        autocommit.exec_driver_sql("ALTER SYSTEM SET synchronous_standby_names = ''")
        autocommit.exec_driver_sql("SELECT pg_reload_conf()")


def write_marker(connection: Connection) -> None:
    """Write an empty WAL message. Committing it flushes everything earlier to the standby."""
    connection.exec_driver_sql("SELECT pg_logical_emit_message(true, 'nghitruong', '')")


def is_synchronous(connection: Connection) -> bool:
    """Return whether commits wait for a standby."""
    query = "SELECT current_setting('synchronous_standby_names') <> ''"
    with connection.begin():
        return bool(connection.exec_driver_sql(query).scalar_one())


def check_confirmed(connection: Connection) -> None:
    """Raise UnconfirmedCommit if a commit on this connection may have missed the standby."""
    if wait_was_cancelled(_driver_connection(connection)):
        raise UnconfirmedCommit


def standby_timeout(connection: Connection) -> AbstractContextManager[None]:
    """Limit how long the block waits for the standby."""
    return abort_after(_driver_connection(connection), STANDBY_SECONDS)


def _driver_connection(connection: Connection) -> DriverConnection:
    driver: DriverConnection | None = connection.connection.driver_connection
    assert driver is not None
    return driver
