"""Carries all office tables into another database, of either kind, or out of a `pg_dump`."""

from __future__ import annotations

from contextlib import contextmanager
from datetime import date, datetime, time
from itertools import islice
from typing import TYPE_CHECKING, Any

import sqlalchemy as sa
from sqlalchemy.exc import IntegrityError, NoSuchTableError

from db.engine import office_engine, write
from db.postgres import take_time
from hub.record import dump
from hub.record.replay import Misfit
from hub.record.wholeness import NotReadable
from office.kit.database.migrate import declared, known, migrations, run_missing
from office.kit.database.tables import changed_rows, file_chunks
from office.kit.database.verify import PORTION, reflect, stream

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator, Sequence
    from pathlib import Path

    from sqlalchemy import Column, Connection, Table

_FOREIGN_KEYS = """
    SELECT conrelid::regclass::text, quote_ident(conname), pg_get_constraintdef(key.oid)
    FROM pg_constraint key JOIN pg_class owner ON owner.oid = conrelid
    WHERE contype = 'f' AND relname = ANY(%s) AND pg_table_is_visible(conrelid)
"""


def copy_tables(source: Connection, target: Connection) -> None:
    """Replace the target's rows by the source's; both are migrated, the target is locked."""
    tables = [table for table in declared().tables.values() if table is not file_chunks]
    for connection in (source, target):
        if connection.dialect.name == "postgresql":
            take_time(connection)
    with _in_any_order(target):
        for table in tables:
            target.execute(table.delete())
        for table in tables:
            columns = (sa.cast(one, sa.Text) if _is_json(one) else one for one in table.c)
            with stream(source, sa.select(*columns)) as rows:
                _insert(target, list(table.c), rows)
    _continue_ids(target, tables)


def read_dump(file: Path, folder: Path) -> None:
    """Write the office of a dump, if it has one, as a folder's file of the version that made it."""
    done = dump.first_column(file, migrations.name)
    if set(done) - set(known()):
        raise NotReadable("newer")
    if not done:
        return
    engine = office_engine(folder)
    try:
        with write(engine) as target, _in_any_order(target):
            run_missing(target, {name: step for name, step in known().items() if name in done})
            _continue_ids(target, list(_load(file, target)))
    except (IntegrityError, NoSuchTableError, KeyError, ValueError) as failure:
        raise Misfit(0, "office", told=type(failure).__name__) from failure
    finally:
        engine.dispose()


def _load(file: Path, target: Connection) -> Iterator[Table]:
    ours = set(sa.inspect(target).get_table_names())
    with dump.contents(file) as told:
        for name, names, rows in dump.tables_in(told):
            if name in ours:
                table = reflect(target, name)
                columns = [table.c[one] for one in names]
                readers = [_reader(one) for one in columns]
                target.execute(table.delete())  # what a migration put in is in the dump too
                _insert(target, columns, ([*map(dump.value_of, readers, row)] for row in rows))
                yield table


def _reader(column: Column[Any]) -> Callable[[bytes], object]:
    kind: Any = str if _is_json(column) else column.type.python_type
    parse = kind.fromisoformat if kind in (date, datetime, time) else kind
    return dump.READERS.get(kind, lambda told: parse(told.decode()))


def _is_json(column: Column[Any]) -> bool:
    """JSON travels as text: decoded, its `null` and SQL's NULL would become one."""
    return isinstance(column.type, sa.JSON)


def _insert(target: Connection, columns: list[Column[Any]], rows: Iterable[Sequence[Any]]) -> None:
    plain = [sa.column(one.name, None if _is_json(one) else one.type) for one in columns]
    table = sa.table(columns[0].table.name, *plain)
    named = (dict(zip(table.c.keys(), row, strict=True)) for row in rows)
    while portion := list(islice(named, PORTION)):
        target.execute(table.insert(), portion)


@contextmanager
def _in_any_order(target: Connection) -> Iterator[None]:
    """Check foreign keys when all rows are in: a row may point to a later one of its own table."""
    if target.dialect.name == "sqlite":
        target.exec_driver_sql("PRAGMA defer_foreign_keys = ON")
        yield
        return
    keys = target.exec_driver_sql(_FOREIGN_KEYS, (list(declared().tables),)).all()
    for table, name, _ in keys:
        target.exec_driver_sql(f"ALTER TABLE {table} DROP CONSTRAINT {name}")
    yield
    for table, name, definition in keys:
        target.exec_driver_sql(f"ALTER TABLE {table} ADD CONSTRAINT {name} {definition}")


def _continue_ids(target: Connection, tables: list[Table]) -> None:
    """Count on after every id there ever was, so that no new row gets a deleted one's history."""
    logged = sa.select(sa.func.max(sa.cast(changed_rows.c.row_id, sa.BigInteger)))
    for table in tables:
        if (key := table.autoincrement_column) is None:
            continue
        highest = logged.where(changed_rows.c.table_name == table.name), sa.func.max(key).select()
        last = max(target.scalar(one) or 0 for one in highest)
        if target.dialect.name == "sqlite":
            target.exec_driver_sql("DELETE FROM sqlite_sequence WHERE name = ?", (table.name,))
            target.exec_driver_sql("INSERT INTO sqlite_sequence VALUES (?, ?)", (table.name, last))
        else:
            sequence = sa.func.pg_get_serial_sequence(table.name, key.name)
            target.execute(sa.select(sa.func.setval(sequence, last + 1, False)))
