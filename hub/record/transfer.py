"""Carries a record from one place to another, row by row, and proves that it is the same there."""

from collections.abc import Iterable
from typing import Any

from sqlalchemy import Connection, Select, Table, delete, func, insert, inspect, select

from db.audit import audit
from db.box import counted_ballot, sealed_ballot
from db.box_keys import box_key
from db.box_lines import counted_line
from db.engine import write
from db.journal import event
from db.postgres import disable_timeouts
from db.recovery import shared_recovery
from db.tables import live
from db.verifiable_tables import encrypted_ballot, key_envelope, voter_credential
from hub import progress
from hub.record.folder import RecordLocation, sessions, verify_session

PORTION = 500
OF_A_SESSION = (
    event,
    counted_ballot,
    counted_line,
    encrypted_ballot,
    key_envelope,
    voter_credential,
)
# A vote that is open stays where its key is, and a cluster's recovery codes stay in its database.
NEVER = (sealed_ballot, box_key, shared_recovery)


class TransferError(Exception):
    """Nothing was carried; `why` is a key of the command line's catalogue."""

    def __init__(self, reason: str, **values: object) -> None:
        super().__init__(reason)
        self.why = reason
        self.values = values


def transfer_record(
    source: RecordLocation, target: RecordLocation, only: int | None = None, *, sealed: bool = False
) -> dict[int, str]:
    """Copy one session, or everything into an empty place; return each session's head digest.

    All of it or, with NotMoved or Misfit raised, nothing. The source is only read. With `sealed`
    the ballots of a secret vote under way are copied without its key: nobody will open them.
    """
    numbers = _wanted(source, target, only)
    before = {number: verify_session(source, number).head for number in numbers}
    with source.engine.connect() as read, write(target.engine) as written:
        _take_time(read, written)
        if not sealed:
            _refuse_open_boxes(read, numbers)
        if only is None:
            _empty(written)
        for table in progress.track("progress.copy_tables", _tables_of(read)):
            if table in OF_A_SESSION:
                theirs = table.c.meeting.in_(numbers)
                _carry(read, written, table, select(table).where(theirs))
            elif only is None and (table not in NEVER or (sealed and table is sealed_ballot)):
                _carry(read, written, table, _as_kept(read, table))
        _count_on(written)
        give_to_owner(written)
    for number, head in before.items():
        if verify_session(target, number).head != head:
            raise TransferError("cli.copy_differs", session=number)
    return {number: head.digest.hex() for number, head in before.items()}


def _take_time(*connections: Connection) -> None:
    for connection in connections:
        if connection.dialect.name == "postgresql":
            disable_timeouts(connection)


def _wanted(source: RecordLocation, target: RecordLocation, only: int | None) -> list[int]:
    here, there = sessions(source), sessions(target)
    if only is None and there:
        raise TransferError("cli.copy_not_empty")
    wanted = here if only is None else [only]
    for number in wanted:
        if number not in here:
            raise TransferError("cli.no_session", session=number)
        if number in there:
            raise TransferError("cli.copy_taken", session=number)
    return wanted


def _refuse_open_boxes(connection: Connection, numbers: Iterable[int]) -> None:
    for number in numbers:
        sealed = select(sealed_ballot).where(sealed_ballot.c.meeting == number).limit(1)
        if connection.execute(sealed).first() is not None:
            raise TransferError("cli.copy_vote_open", session=number)


def _empty(connection: Connection) -> None:
    """Remove what a hub has made in a place without sessions: its first administrator."""
    for table in reversed(live.sorted_tables):
        connection.execute(delete(table))


def _tables_of(read: Connection) -> list[Table]:
    """Return the tables that the source has; those added since stay empty."""
    return [table for table in live.sorted_tables if inspect(read).has_table(table.name)]


def _as_kept(read: Connection, table: Table) -> Select[Any]:
    """Ask for the columns that the source has; those added since get their defaults."""
    return select(*(table.c[column["name"]] for column in inspect(read).get_columns(table.name)))


def _carry(read: Connection, written: Connection, table: Table, rows: Select[Any]) -> None:
    result = read.execute(rows.execution_options(yield_per=PORTION)).mappings()
    for portion in result.partitions():
        written.execute(insert(table), [dict(row) for row in portion])


def _count_on(connection: Connection) -> None:
    """Let the audit table number its next row after those that were carried."""
    if connection.dialect.name == "postgresql":
        last = connection.scalar(select(func.max(audit.c.number)))
        sequence = "SELECT setval(pg_get_serial_sequence('audit', 'number'), %s)"
        if last is not None:
            connection.exec_driver_sql(sequence, (last,))


_GIVE = """
    DO $$ DECLARE
        one regclass;
        processor name := (SELECT pg_get_userbyid(datdba) FROM pg_database
                        WHERE datname = current_database());
    BEGIN
        IF processor = current_user OR NOT pg_has_role(processor, 'MEMBER') THEN RETURN; END IF;
        FOR one IN SELECT oid FROM pg_class WHERE relkind = 'r'
            AND relnamespace = current_schema()::regnamespace
            AND pg_get_userbyid(relowner) = current_user
        LOOP EXECUTE format('ALTER TABLE %%s OWNER TO %%I', one, processor); END LOOP;
    END $$
"""


def give_to_owner(connection: Connection) -> None:
    """Let tables that a superuser has made belong to whose the database is: the hubs' role."""
    if connection.dialect.name == "postgresql":
        connection.exec_driver_sql(_GIVE)
