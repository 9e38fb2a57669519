"""Empty databases with all their tables: migrated once in a process, then copied for each test."""

import tempfile
from functools import cache
from pathlib import Path

from sqlalchemy import event

from db.engine import live_engine
from db.migrate import upgrade
from office.kit.database import migrate
from office.kit.database.engine import open_office


def lay_out(file: Path) -> None:
    """Put the record's or the office's file there, unless there is one."""
    if not file.exists():
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(migrated_files()[file.name])


def replay_migrations() -> None:
    """Migrate only the first new SQLite office of a process; later ones get the SQL that ran then.

    This is for offices that the product itself creates. Working out the SQL takes over a second.
    """
    run_missing, statements = migrate.run_missing, []

    def record_or_replay(connection, wanted):
        is_new = connection.dialect.name == "sqlite" and not migrate.applied_migrations(connection)
        if not (is_new and wanted is migrate.find_migrations()):
            run_missing(connection, wanted)
        elif statements:
            for statement in statements:
                connection.exec_driver_sql(*statement).close()
        else:
            statements[:] = _recorded(connection, lambda: run_missing(connection, wanted))

    migrate.run_missing = record_or_replay


def _recorded(connection, work):
    statements = []

    def record(_connection, _cursor, statement, parameters, *_):
        statements.append((statement, parameters))

    event.listen(connection, "after_cursor_execute", record)
    work()
    event.remove(connection, "after_cursor_execute", record)
    return statements


@cache
def migrated_files() -> dict[str, bytes]:
    with tempfile.TemporaryDirectory() as name:
        live, office = live_engine(Path(name)), open_office(Path(name))
        upgrade(live)
        office.connect().close()
        for engine in (live, office):
            engine.dispose()  # the last connection moves the log into the file
        return {file.name: file.read_bytes() for file in Path(name).iterdir()}
