"""Verify the change log's hash chain, every row against the log, and every file. Read-only.

A redacted change had personal data erased from the log, and is checked against the digest of what
remains.
"""

from collections.abc import Callable, Iterator, Mapping
from itertools import groupby
from pathlib import Path
from typing import Any, NamedTuple

from sqlalchemy import Column, Connection, Engine, MetaData, Result, Select, Table, inspect, select
from sqlalchemy.exc import DBAPIError, NoSuchTableError

from hub import progress
from hub.record.failures import ReadFailure, classify_failure
from hub.record.integrity import NotReadable, check_file
from hub.record.replay import VerificationError
from office.kit.database.migrate import applied_migrations, find_migrations, load_metadata
from office.kit.database.rows import change_digest, decode, encode, primary_key_of
from office.kit.database.tables import changed_rows, changes, redactions
from office.kit.files.tables import NOT_BACKED_UP, attachments, files

BATCH_SIZE = 500


class VerifiedOffice(NamedTuple):
    digests: tuple[str, ...] = ()
    files: Mapping[str, int] = {}
    needed: frozenset[str] = frozenset()  # files that a row refers to
    names: Mapping[str, str] = {}  # of attached files, with the record that each is attached to
    redacted: tuple[int, ...] = ()  # ids of redacted changes
    damaged: frozenset[str] = frozenset()  # files that the office already knows to be lost

    def describe(self, digest: str) -> str:
        """Return a file's digest, with its name if it has one."""
        return f"{digest} ({self.names[digest]})" if digest in self.names else digest


def verify_tables(engine: Engine, data: Path) -> VerifiedOffice:
    """Verify a snapshot of the tables.

    Raise VerificationError on damage, and NotReadable if the schema is newer.
    """
    try:
        with progress.step("progress.database"), engine.connect() as connection:
            return _verify(connection)
    except (DBAPIError, NoSuchTableError, ValueError, TypeError) as error:
        damage = (ReadFailure.DAMAGED, ReadFailure.FOREIGN)
        if isinstance(error, DBAPIError) and classify_failure(error, data) not in damage:
            raise
        raise VerificationError(0, "office", told=str(getattr(error, "orig", error))) from error


def verify_files(verified: VerifiedOffice, is_intact: Callable[[str], bool]) -> None:
    """Check every file. Raise VerificationError if a needed one is missing or altered."""
    digests = progress.track("progress.files", verified.files)
    lost = [digest for digest in digests if not is_intact(digest) and digest in verified.needed]
    if lost:
        first = verified.describe(lost[0])
        raise VerificationError(0, "office_files", count=str(len(lost)), first=first)


def reflect(connection: Connection, name: str) -> Table:
    """Reflect a table from the database, whose schema may be older than the code's."""
    declared_table = load_metadata().tables.get(name)

    def keep_type(_inspector: object, _table: Table, column: dict[str, Any]) -> None:
        if declared_table is not None and column["name"] in declared_table.c:
            column["type"] = declared_table.c[column["name"]].type

    listeners = [("column_reflect", keep_type)]
    return Table(name, MetaData(), autoload_with=connection, resolve_fks=False, listeners=listeners)


def stream(connection: Connection, query: Select[Any]) -> Result[Any]:
    return connection.execute(query.execution_options(yield_per=BATCH_SIZE))


def _verify(connection: Connection) -> VerifiedOffice:
    applied_names = applied_migrations(connection)
    existing = set(inspect(connection).get_table_names())
    if not applied_names and changes.name not in existing:
        return VerifiedOffice()
    if applied_names - set(find_migrations()):
        raise NotReadable("newer")
    if connection.dialect.name == "sqlite":
        check_file(connection, "office")
    names = set(load_metadata().tables)
    if applied_names != set(find_migrations()):  # an older schema lacks some of them
        names &= existing
    has_log = changed_rows.name in existing
    unused = _unused_tables(connection, names & existing) if has_log else set()
    tables = [reflect(connection, name) for name in sorted(names - unused)]
    redacted = _redacted_digests(connection) if redactions.name in names else {}
    digests = tuple(progress.track("progress.changes", _verify_chain(connection, redacted)))
    for table in progress.track("progress.tables", tables):
        _compare_with_log(connection, table)
    needed = needed_files(connection)
    sizes = dict.fromkeys(needed, 0) | file_sizes(connection)
    attached = _attachment_names(connection) if attachments.name in names else {}
    marked = select(files.c.digest).where(files.c.damaged)
    damaged = frozenset(connection.scalars(marked) if needed else ())
    return VerifiedOffice(digests, sizes, needed, attached, tuple(sorted(redacted)), damaged)


def _unused_tables(connection: Connection, names: set[str]) -> set[str]:
    logged = set(connection.scalars(select(changed_rows.c.table_name).distinct()))
    quote = connection.dialect.identifier_preparer.quote
    return {
        name
        for name in names - logged
        if not connection.exec_driver_sql(f"SELECT 1 FROM {quote(name)} LIMIT 1").first()
    }


def _redacted_digests(connection: Connection) -> dict[int, str]:
    query = select(redactions.c.change, redactions.c.digest).order_by(redactions.c.id)
    return {row.change: row.digest for row in connection.execute(query)}


def _attachment_names(connection: Connection) -> dict[str, str]:
    attached = select(*attachments.c["file", "name", "table_name", "row_id"])
    return {file: f"{name}, {table} {id}" for file, name, table, id in connection.execute(attached)}


def file_sizes(connection: Connection) -> dict[str, int]:
    """Return the size of every stored file by its digest. An erased one is not stored."""
    if not inspect(connection).has_table(files.name):
        return {}
    erased = _erased_files(connection)
    rows = connection.execute(select(files.c.digest, files.c.size))
    return {row.digest: row.size for row in rows if row.digest not in erased}


def needed_files(connection: Connection) -> frozenset[str]:
    """Return the files that a row refers to, except erased ones. The schema may be older."""
    existing = set(inspect(connection).get_table_names())
    digests: set[str] = set()
    for table in load_metadata().tables.values():
        for key in table.foreign_keys:
            if NOT_BACKED_UP in key.parent.info:
                continue
            if table.name in existing and key.references(files) and _has(connection, key.parent):
                digests.update(filter(None, connection.scalars(select(key.parent).distinct())))
    return frozenset(digests - _erased_files(connection) if digests else ())


def _erased_files(connection: Connection) -> set[str]:
    query = select(files.c.digest).where(files.c.erased)
    return set(connection.scalars(query)) if _has(connection, files.c.erased) else set()


def _has(connection: Connection, column: Column[Any]) -> bool:
    found = inspect(connection).get_columns(column.table.name)
    return any(other["name"] == column.name for other in found)


def _verify_chain(connection: Connection, redacted: Mapping[int, str]) -> Iterator[str]:
    query = select(changes.outerjoin(changed_rows)).order_by(changes.c.id, changed_rows.c.position)
    previous = ""
    width = len(changes.c)
    with stream(connection, query) as result:
        for (*change, digest), rows in groupby(result, lambda row: row[:width]):
            computed = change_digest(previous, change, (row[width:] for row in rows))
            if computed != redacted.get(change[0], digest):
                raise VerificationError(0, "office_change", change=str(change[0]))
            previous = digest
            yield digest


def _compare_with_log(connection: Connection, table: Table) -> None:
    """Check that each revision starts from the previous one, and the last matches the row."""
    latest: dict[str, str | None] = {}
    query = select(changed_rows).filter_by(table_name=table.name)
    with stream(connection, query.order_by(*changed_rows.primary_key)) as result:
        for revision in result:
            _require_same(table, revision.row_id, latest.get(revision.row_id), revision.before)
            latest[revision.row_id] = revision.after
    if not latest and table.name != redactions.name:  # an unlogged redaction could hide tampering
        return
    with stream(connection, select(table)) as result:
        for row in result.mappings():
            id = str(row[primary_key_of(table)])
            _require_same(table, id, latest.pop(id, None), encode(row))
    for id, last_logged in latest.items():
        _require_same(table, id, last_logged, None)


def _require_same(table: Table, id: str, earlier: str | None, later: str | None) -> None:
    """Raise VerificationError unless two encoded rows agree in the earlier one's columns."""
    if earlier == later:
        return
    # A migration may have added or dropped columns in between.
    if not (earlier and later and decode(table, earlier).items() <= decode(table, later).items()):
        raise VerificationError(0, "office_row", table=table.name, row=id)
