"""Open the office database for a hub, a command or a worker."""

from collections.abc import Callable
from pathlib import Path

from sqlalchemy import Connection, Engine, ExceptionContext, event
from sqlalchemy.exc import SQLAlchemyError

from db.engine import office_engine
from db.integrity import is_corruption
from hub.errors import UserError
from office.kit.database.migrate import find_migrations, upgrade


class DamagedOffice(UserError, SQLAlchemyError):
    """The office's database file is damaged. Pages report this separately from a journal outage."""


def open_office(data_dir: Path, database_url: str = "") -> Engine:
    """Return the office's engine: read with `connect()`, write with `change` or `write`."""
    return migrate_on_first_use(office_engine(data_dir, database_url))


def migrate_on_first_use(
    engine: Engine, prepare: Callable[[Connection], None] | None = None
) -> Engine:
    """Run migrations and `prepare` on the first connection, and retry on the next if they fail.

    A hub can therefore start and run a sitting whatever state the office database is in.
    """
    migrated = False

    @event.listens_for(engine, "engine_connect")
    def migrate(connection: Connection) -> None:
        nonlocal migrated
        if migrated:
            return
        try:
            upgrade(connection, find_migrations())
            if prepare:
                prepare(connection)
        except BaseException:
            connection.close()
            raise
        connection.execution_options(begin="BEGIN")  # the caller may only want to read
        migrated = True

    event.listen(engine, "handle_error", _raise_if_damaged)
    return engine


def _raise_if_damaged(context: ExceptionContext) -> None:
    if is_corruption(context.original_exception):
        raise DamagedOffice("data.damaged")
