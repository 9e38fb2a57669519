"""Opens the office's database for a hub, a command or a worker."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import event
from sqlalchemy.exc import SQLAlchemyError

from db.damage import is_damage
from db.engine import office_engine
from hub.meeting.base import Refused
from office.kit.database.migrate import known, upgrade

if TYPE_CHECKING:
    from pathlib import Path

    from sqlalchemy import Connection, Engine, ExceptionContext


class DamagedOffice(Refused, SQLAlchemyError):
    """The office's file is damaged: a page says so, not that the sitting's record is away."""


def open_office(data_dir: Path, database_url: str = "") -> Engine:
    """Return the office's engine: read with `connect()`, write with `change` or `write`."""
    return migrate_on_first_use(office_engine(data_dir, database_url))


def migrate_on_first_use(engine: Engine) -> Engine:
    """Let the first connection bring the tables up to date, and the next one if that fails.

    So a hub starts, and a sitting goes on, whatever state the office's database is in.
    """
    current = False

    @event.listens_for(engine, "engine_connect")
    def migrate(connection: Connection) -> None:
        nonlocal current
        if current:
            return
        try:
            upgrade(connection, known())
        except BaseException:
            connection.close()
            raise
        connection.execution_options(begin="BEGIN")  # whoever gets it may only want to read
        current = True

    event.listen(engine, "handle_error", _name_damage)
    return engine


def _name_damage(context: ExceptionContext) -> None:
    if is_damage(context.original_exception):
        raise DamagedOffice("data.damaged")
