"""Checks the office without changing it: the log's chain, every row against the log, every file."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import MetaData, Table, inspect, select
from sqlalchemy.exc import DBAPIError, NoSuchTableError

from hub.record.replay import Misfit
from hub.record.trouble import Trouble, trouble_of
from hub.record.wholeness import NotReadable, check_file
from office.kit.database.migrate import applied, declared, known
from office.kit.database.rows import decode, digest_of, encode, key_of
from office.kit.database.tables import changed_rows, changes, strikes
from office.kit.files.tables import attachments, files

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping
    from pathlib import Path

    from sqlalchemy import Connection, Engine, Result, Select

PORTION = 500


class Verified(NamedTuple):
    """What sound tables hold: the digest of each change, and the size of each file by its own."""

    digests: tuple[str, ...] = ()
    files: Mapping[str, int] = {}
    needed: frozenset[str] = frozenset()  # the other files are just coming or going
    names: Mapping[str, str] = {}  # of attached files, with the record that each is attached to
    struck: tuple[int, ...] = ()  # changes that no longer say all that their digest was made of


def verify_tables(engine: Engine, data: Path) -> Verified:
    """Check the tables as they are at one moment; raise Misfit, or NotReadable for newer ones."""
    try:
        with engine.connect() as connection:
            return _verify(connection)
    except (DBAPIError, NoSuchTableError, ValueError, TypeError) as failure:
        damage = (Trouble.DAMAGED, Trouble.FOREIGN)
        if isinstance(failure, DBAPIError) and trouble_of(failure, data) not in damage:
            raise
        raise Misfit(0, "office", told=str(getattr(failure, "orig", failure))) from failure


def verify_files(verified: Verified, is_sound: Callable[[str], bool]) -> None:
    """Ask about every file; raise Misfit if one that a row points to is missing or changed."""
    lost = [one for one in verified.files if not is_sound(one) and one in verified.needed]
    if lost:
        name = verified.names.get(lost[0])
        first = f"{lost[0]} ({name})" if name else lost[0]
        raise Misfit(0, "office_files", count=str(len(lost)), first=first)


def reflect(connection: Connection, name: str) -> Table:
    """Return a table with the columns it has there, which may be an older version's."""
    now = declared().tables.get(name)

    def keep_type(_inspector: object, _table: Table, column: dict[str, Any]) -> None:
        if now is not None and column["name"] in now.c:
            column["type"] = now.c[column["name"]].type

    typed = [("column_reflect", keep_type)]
    return Table(name, MetaData(), autoload_with=connection, resolve_fks=False, listeners=typed)


def stream(connection: Connection, query: Select[Any]) -> Result[Any]:
    """Return rows that are fetched a portion at a time."""
    return connection.execute(query.execution_options(yield_per=PORTION))


def _verify(connection: Connection) -> Verified:
    done, there = applied(connection), set(inspect(connection).get_table_names())
    if not done and changes.name not in there:
        return Verified()
    if done - set(known()):
        raise NotReadable("newer")
    if connection.dialect.name == "sqlite":
        check_file(connection, "office")
    names = set(declared().tables) if done == set(known()) else there & set(declared().tables)
    unused = _unused(connection, names & there) if changed_rows.name in there else set()
    tables = [reflect(connection, name) for name in sorted(names - unused)]
    struck = _struck(connection) if strikes.name in names else {}
    digests = tuple(_chain(connection, struck))
    for table in tables:
        _compare_with_log(connection, table)
    needed = frozenset(one for table in tables for one in _files_of(connection, table))
    sizes = dict.fromkeys(needed, 0) | file_sizes(connection)
    attached = _names(connection) if attachments.name in names else {}
    return Verified(digests, sizes, needed, attached, tuple(sorted(struck)))


def _unused(connection: Connection, names: set[str]) -> set[str]:
    """Return the tables with no row and no logged change, which are not worth reflecting."""
    logged = set(connection.scalars(select(changed_rows.c.table_name).distinct()))
    quote = connection.dialect.identifier_preparer.quote
    return {
        name
        for name in names - logged
        if not connection.exec_driver_sql(f"SELECT 1 FROM {quote(name)} LIMIT 1").first()
    }


def _struck(connection: Connection) -> dict[int, str]:
    """Return the latest digest of each change that words were struck from."""
    listed = select(strikes.c.change, strikes.c.digest).order_by(strikes.c.id)
    return {row.change: row.digest for row in connection.execute(listed)}


def _names(connection: Connection) -> dict[str, str]:
    attached = select(*attachments.c["file", "name", "table_name", "row_id"])
    return {file: f"{name}, {table} {id}" for file, name, table, id in connection.execute(attached)}


def file_sizes(connection: Connection) -> dict[str, int]:
    """Return the size of every stored file by its digest."""
    if not inspect(connection).has_table(files.name):
        return {}
    return {
        row.digest: row.size for row in connection.execute(select(files.c.digest, files.c.size))
    }


def _chain(connection: Connection, struck: Mapping[int, str]) -> Iterator[str]:
    logged = select(changes.outerjoin(changed_rows)).order_by(changes.c.id, changed_rows.c.position)
    previous, width = "", len(changes.c)
    with stream(connection, logged) as found:
        for (*change, digest), rows in groupby(found, lambda row: row[:width]):
            made = digest_of(previous, change, (row[width:] for row in rows))
            if made != struck.get(change[0], digest):
                raise Misfit(0, "office_change", change=str(change[0]))
            yield (previous := digest)


def _compare_with_log(connection: Connection, table: Table) -> None:
    """Each change begins where the one before it ended, and the last ends at the row as it is."""
    latest: dict[str, str | None] = {}
    logged = select(changed_rows).filter_by(table_name=table.name)
    with stream(connection, logged.order_by(*changed_rows.primary_key)) as found:
        for one in found:
            _require_same(table, one.row_id, latest.get(one.row_id), one.before)
            latest[one.row_id] = one.after
    if not latest and table.name != strikes.name:  # an unlogged strike would hide a change
        return
    with stream(connection, select(table)) as found:
        for row in found.mappings():
            id = str(row[key_of(table)])
            _require_same(table, id, latest.pop(id, None), encode(row))
    for id, left in latest.items():
        _require_same(table, id, left, None)


def _require_same(table: Table, id: str, earlier: str | None, later: str | None) -> None:
    if earlier == later:
        return
    # A migration may have added or dropped columns in between.
    if not (earlier and later and decode(table, earlier).items() <= decode(table, later).items()):
        raise Misfit(0, "office_row", table=table.name, row=id)


def _files_of(connection: Connection, table: Table) -> Iterator[str]:
    for key in table.foreign_keys:
        if key.target_fullname == str(files.c.digest):
            yield from filter(None, connection.scalars(select(key.parent).distinct()))
