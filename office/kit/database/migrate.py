"""Runs the migrations of the office: every `migrations/v0001_name.py` below `office/`.

Each package numbers its own, so two people who build two slices never edit one chain. The kit's run
first; one that needs a table of another package says `depends_on = ["kit.rights/0001_units"]`.
"""

from __future__ import annotations

from functools import cache
from importlib import import_module
from pathlib import Path
from runpy import run_path
from threading import Lock
from typing import TYPE_CHECKING

from sqlalchemy import Column, MetaData, Table, Text, inspect, select
from sqlalchemy.exc import SQLAlchemyError

from db.engine import locked
from db.postgres import take_time
from db.tables import office
from hub.meeting.base import Refused

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from sqlalchemy import Connection

ROOT = Path(__file__).parents[2]
migrations = Table("office_migration", MetaData(), Column("name", Text, primary_key=True))
_alembic = Lock()  # `alembic.op` is one for the whole process


class NewerOffice(Refused, SQLAlchemyError):
    """A later version has changed the tables: a page says so, and the database counts as away."""

    def __init__(self, migration: str) -> None:
        super().__init__("data.newer", migration=migration)


@cache
def known(root: Path = ROOT) -> Mapping[str, Path]:
    """Return the file of each migration by its name, such as `guests/0001_guests`."""
    found = {
        f"{'.'.join(file.relative_to(root).parts[:-2])}/{file.stem.removeprefix('v')}": file
        for file in root.rglob("migrations/v*.py")
    }
    return {name: found[name] for name in sorted(found, key=_rank)}


def _rank(migration: str) -> tuple[bool, bool, str, str]:
    """The log of changes comes first, then the rest of the kit; a package before those below it."""
    package = package_of(migration)
    top, _, below = package.partition(".")
    of_kit = top == "kit" and bool(below)
    return not (of_kit and below == "database"), not of_kit, package, migration


@cache
def declared() -> MetaData:
    """Return the tables of every package that has migrations, whether or not a page has run."""
    for package in sorted({package_of(name) for name in known()}):
        import_module(f"office.{package}.tables")
    return office


def package_of(migration: str) -> str:
    """Return the package below `office` that a migration belongs to."""
    return migration.partition("/")[0]


def applied(connection: Connection) -> set[str]:
    """Return the migrations that a database has gone through."""
    if not inspect(connection).has_table(migrations.name):
        return set()
    return set(connection.scalars(select(migrations.c.name)))


def upgrade(connection: Connection, wanted: Mapping[str, Path]) -> None:
    """Run the missing migrations, all or none, under the office's write lock."""
    with connection.begin():
        if applied(connection) == set(wanted):
            return
    with locked(connection):  # another process may have been quicker: then nothing is missing
        run_missing(connection, wanted)


def run_missing(connection: Connection, wanted: Mapping[str, Path]) -> None:
    """Run the missing migrations within a transaction that holds the write lock."""
    done = applied(connection)
    if unknown := done - set(wanted):
        raise NewerOffice(min(unknown))
    if connection.dialect.name == "postgresql":
        take_time(connection)
    from alembic.migration import MigrationContext  # slow to load, and seldom needed
    from alembic.operations import Operations

    migrations.create(connection, checkfirst=True)
    context = MigrationContext.configure(connection, opts={"target_metadata": office})
    steps = {name: run_path(str(file)) for name, file in wanted.items() if name not in done}
    with _alembic, Operations.context(context):
        for name in _in_order({name: step.get("depends_on", []) for name, step in steps.items()}):
            steps[name]["upgrade"]()
            connection.execute(migrations.insert().values(name=name))


def _in_order(waiting: dict[str, list[str]]) -> Iterator[str]:
    """Yield each after the earlier ones of its package and after those it depends on."""
    while waiting:
        first = {package_of(name): name for name in reversed(waiting)}.values()
        ready = [name for name in waiting if name in first and not waiting.keys() & waiting[name]]
        if not ready:
            raise ValueError(f"migrations depend on each other: {sorted(first)}")
        del waiting[ready[0]]
        yield ready[0]
