"""Whether all of a record can be read, not only its journal: each table, each page of the file."""

from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any

from sqlalchemy import Column, Connection, Table, inspect
from sqlalchemy.exc import DBAPIError

from db.integrity import FULL_TEXT_TABLES
from db.journal import event
from db.migrate import latest_revision, version
from db.tables import live
from hub.record.failures import ReadFailure, classify_failure
from hub.record.replay import VerificationError

KINDS: dict[type, tuple[type, ...]] = {bytes: (bytes, memoryview), bool: (bool, int)}
AT_ONCE = 500
SOUND = "ok"


class NotReadable(Exception):
    """This version can't tell what the record says; `why` is `foreign` or `newer`."""

    def __init__(self, reason: str) -> None:
        super().__init__(reason)
        self.why = reason


def check_version(connection: Connection) -> None:
    """Raise NotReadable unless this is a record, of this version of the programme or an older.

    What such a record must have and has not, is a Misfit.
    """
    result, known = version(connection), latest_revision()
    if result is None:
        raise NotReadable("foreign")
    if result > known:
        raise NotReadable("newer")
    there = set(inspect(connection).get_table_names())
    missing = [table.name for table in live.sorted_tables if table.name not in there]
    if missing and result == known:
        raise VerificationError(0, "table", table=missing[0])


def check_tables(connection: Connection, data: Path) -> None:
    """Raise Misfit, with the table's name, unless every row of every table can be read."""
    there = inspect(connection)
    for table in live.sorted_tables:
        # The proof reads the journal, and names what does not fit.
        if table is event or not there.has_table(table.name):
            continue
        columns = table.c if version(connection) == latest_revision() else _older(connection, table)
        try:
            _check_rows(connection, table, columns)
        except DBAPIError as failure:
            if classify_failure(failure, data) not in (ReadFailure.DAMAGED, ReadFailure.FOREIGN):
                raise
            raise VerificationError(0, "table", table=table.name) from failure
    if connection.dialect.name == "sqlite":
        check_file(connection, "file")


def check_file(connection: Connection, what: str) -> None:
    """Let SQLite look at every page and every index of its file."""
    # SQLite checks a full-text index against what this connection last saw of it, and reports
    # damage if another has merged it since. A query makes it look again.
    for name in connection.exec_driver_sql(FULL_TEXT_TABLES).scalars().all():
        connection.exec_driver_sql(f'SELECT 1 FROM "{name}" LIMIT 1').all()
    message = str(connection.exec_driver_sql("PRAGMA integrity_check(1)").scalar())
    if message != SOUND:
        raise VerificationError(0, what, told=" ".join(message.split()))


def _older(connection: Connection, table: Table) -> list[Column[Any]]:
    """Return those columns that a table of an older version has already."""
    there = {column["name"] for column in inspect(connection).get_columns(table.name)}
    return [column for column in table.c if column.name in there]


def _check_rows(connection: Connection, table: Table, columns: Iterable[Column[Any]]) -> None:
    known = list(columns)
    names = ", ".join(column.name for column in known)
    rows = connection.exec_driver_sql(
        f"SELECT {names} FROM {table.name}", execution_options={"stream_results": True}
    )
    for some in rows.partitions(AT_ONCE):
        if not all(_readable(known, row) for row in some):
            raise VerificationError(0, "table", table=table.name)


def _readable(columns: Sequence[Column[Any]], row: Sequence[object]) -> bool:
    return all(_fits(column, value) for column, value in zip(columns, row, strict=True))


def _fits(column: Column[Any], value: object) -> bool:
    """Say whether a value is of its column's kind; SQLite lets anything stand anywhere."""
    if value is None:
        return bool(column.nullable)
    kind = column.type.python_type
    if not isinstance(value, KINDS.get(kind, (kind,))):
        return False
    return not isinstance(value, str) or _is_text(value)


def _is_text(value: str) -> bool:
    """Say whether it was put in as text: what was not is read with stand-ins for its bytes."""
    return value.isascii() or not any("\ud800" <= letter <= "\udfff" for letter in value)
