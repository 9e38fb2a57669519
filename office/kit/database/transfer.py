"""Copy all office tables to a SQLite or PostgreSQL database, or load them from a `pg_dump`."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from datetime import date, datetime, time
from itertools import batched
from pathlib import Path
from typing import Any

import sqlalchemy as sa
from sqlalchemy import Column, Connection, Table
from sqlalchemy.exc import IntegrityError, NoSuchTableError

from db.engine import office_engine, write
from db.postgres import disable_timeouts
from hub import progress
from hub.record import dump
from hub.record.integrity import NotReadable
from hub.record.replay import VerificationError
from office.kit.database.migrate import find_migrations, load_metadata, migrations, run_missing
from office.kit.database.tables import changed_rows, file_chunks
from office.kit.database.verify import BATCH_SIZE, reflect, stream

_FOREIGN_KEYS = """
    SELECT conrelid::regclass::text, quote_ident(conname), pg_get_constraintdef(key.oid)
    FROM pg_constraint key JOIN pg_class owner ON owner.oid = conrelid
    WHERE contype = 'f' AND relname = ANY(%s) AND pg_table_is_visible(conrelid)
"""


def copy_tables(source: Connection, target: Connection) -> None:
    """Replace the target's rows with the source's. Both must be migrated, and the target locked."""
    tables = [table for table in load_metadata().tables.values() if table is not file_chunks]
    for connection in (source, target):
        if connection.dialect.name == "postgresql":
            disable_timeouts(connection)
    with _defer_foreign_keys(target):
        for table in tables:
            target.execute(table.delete())
        for table in progress.track("progress.copy_tables", tables):
            columns = (
                sa.cast(column, sa.Text) if _is_json(column) else column for column in table.c
            )
            with stream(source, sa.select(*columns)) as rows:
                _insert(target, list(table.c), rows)
    _reset_sequences(target, tables)


def read_dump(file: Path, folder: Path) -> None:
    """Load a dump's office tables, if any, into a SQLite file at the dump's schema version."""
    applied_names = dump.first_column(file, migrations.name)
    if set(applied_names) - set(find_migrations()):
        raise NotReadable("newer")
    if not applied_names:
        return
    engine = office_engine(folder)
    try:
        with write(engine) as target, _defer_foreign_keys(target):
            run_missing(
                target,
                {name: step for name, step in find_migrations().items() if name in applied_names},
            )
            _reset_sequences(target, list(_load(file, target)))
    except (IntegrityError, NoSuchTableError, KeyError, ValueError) as error:
        raise VerificationError(0, "office", told=type(error).__name__) from error
    finally:
        engine.dispose()


def _load(file: Path, target: Connection) -> Iterator[Table]:
    """Copy a dump's rows into the target's tables of the same names, and yield each table."""
    table_names = set(sa.inspect(target).get_table_names())
    with dump.contents(file) as contents:
        for name, names, rows in dump.tables_in(contents):
            if name in table_names:
                table = reflect(target, name)
                columns = [table.c[column_name] for column_name in names]
                readers = [_value_parser(column) for column in columns]
                target.execute(table.delete())  # rows inserted by migrations are in the dump too
                _insert(
                    target,
                    columns,
                    ([*map(dump.value_of, readers, row, strict=False)] for row in rows),
                )
                yield table


def _value_parser(column: Column[Any]) -> Callable[[bytes], object]:
    kind: Any = str if _is_json(column) else column.type.python_type
    parse = kind.fromisoformat if kind in (date, datetime, time) else kind
    return dump.READERS.get(kind, lambda raw_value: parse(raw_value.decode()))


def _is_json(column: Column[Any]) -> bool:
    """Return whether a column holds JSON.

    That is copied as text, because decoding would confuse its `null` with SQL's NULL.
    """
    return isinstance(column.type, sa.JSON)


def _insert(target: Connection, columns: list[Column[Any]], rows: Iterable[Sequence[Any]]) -> None:
    """Insert rows in batches. The values of JSON columns are text, and are passed unchanged."""
    copied_columns = [
        sa.column(column.name, None if _is_json(column) else column.type) for column in columns
    ]
    table = sa.table(columns[0].table.name, *copied_columns)
    mappings = (dict(zip(table.c.keys(), row, strict=True)) for row in rows)
    for batch in batched(mappings, BATCH_SIZE, strict=False):
        target.execute(table.insert(), batch)


@contextmanager
def _defer_foreign_keys(target: Connection) -> Iterator[None]:
    """Defer foreign key checks, since a row may refer to a later row of its own table."""
    if target.dialect.name == "sqlite":
        target.exec_driver_sql("PRAGMA defer_foreign_keys = ON")
        yield
        return
    keys = target.exec_driver_sql(_FOREIGN_KEYS, (list(load_metadata().tables),)).all()
    for table, name, _ in keys:
        target.exec_driver_sql(f"ALTER TABLE {table} DROP CONSTRAINT {name}")
    yield
    for table, name, definition in keys:
        target.exec_driver_sql(f"ALTER TABLE {table} ADD CONSTRAINT {name} {definition}")


def _reset_sequences(target: Connection, tables: list[Table]) -> None:
    """Restart sequences above every id ever used, so no new row inherits an old row's history."""
    logged = sa.select(sa.func.max(sa.cast(changed_rows.c.row_id, sa.BigInteger)))
    for table in tables:
        if (key := table.autoincrement_column) is None:
            continue
        highest = logged.where(changed_rows.c.table_name == table.name), sa.func.max(key).select()
        last = max(target.scalar(query) or 0 for query in highest)
        if target.dialect.name == "sqlite":
            target.exec_driver_sql("DELETE FROM sqlite_sequence WHERE name = ?", (table.name,))
            target.exec_driver_sql("INSERT INTO sqlite_sequence VALUES (?, ?)", (table.name, last))
        else:
            sequence = sa.func.pg_get_serial_sequence(table.name, key.name)
            target.execute(sa.select(sa.func.setval(sequence, last + 1, False)))
