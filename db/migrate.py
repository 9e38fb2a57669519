"""Run the migrations of the live tables."""

from pathlib import Path
from typing import TYPE_CHECKING

from sqlalchemy import Connection, Engine, MetaData, inspect, text

from db import (  # noqa: F401 - they declare their tables
    accounts,
    audit,
    box,
    displays,
    journal,
    layouts,
    recovery,
    sessions,
    uploads,
)
from db.engine import write
from db.postgres import disable_timeouts
from db.tables import live

if TYPE_CHECKING:
    from alembic.config import Config

_FOLDER = Path(__file__).parent / "migrations"
_TABLES = {"live": live}


class NewerTables(Exception):
    """A newer release has migrated the database."""


def upgrade(engine: Engine, tables: str = "live", to: str = "") -> None:
    """Run the pending migrations in one transaction under the write lock.

    `to` stops at an older revision, for loading data that an older release wrote.
    """
    with engine.connect() as connection:
        current = version(connection, tables)
        revisions = _revisions(tables)
    if current == (to or max(revisions)):
        return
    if current is not None and current not in revisions:
        raise NewerTables(current)
    from alembic import command  # slow to import, and a restart rarely needs it

    with write(engine) as connection:  # a no-op if another hub migrated first
        if connection.dialect.name == "postgresql":
            disable_timeouts(connection)
        command.upgrade(_config(connection, tables, _TABLES[tables]), to or "head")


def latest_revision(tables: str = "live") -> str:
    """Return the latest revision."""
    return max(_revisions(tables))


def _revisions(tables: str) -> set[str]:
    return {file.stem.removeprefix("v") for file in (_FOLDER / tables).glob("v*.py")}


def version(connection: Connection, tables: str = "live") -> str | None:
    """Return the database's revision, or None if it has no tables yet."""
    if not inspect(connection).has_table(f"{tables}_version"):
        return None
    revision: str | None = connection.scalar(text(f"SELECT version_num FROM {tables}_version"))
    return revision


def _config(connection: Connection, tables: str, metadata: MetaData) -> Config:
    from alembic.config import Config

    config = Config()
    config.set_main_option("script_location", str(_FOLDER).replace("%", "%%"))
    config.set_main_option("version_locations", str(_FOLDER / tables).replace("%", "%%"))
    config.set_main_option("path_separator", "newline")
    config.attributes["connection"] = connection
    config.attributes["metadata"] = metadata
    config.attributes["version_table"] = f"{tables}_version"
    return config
