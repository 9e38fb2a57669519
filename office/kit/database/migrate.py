"""Run the office's migrations: every `migrations/v0001_name.py` under `office/`.

Each package numbers its own, so work on two slices never conflicts. The kit's run first. A
migration that needs another package's table declares `depends_on = ["kit.rights/0001_units"]`.
"""

from collections.abc import Iterator, Mapping
from functools import cache
from importlib import import_module
from pathlib import Path
from runpy import run_path
from threading import Lock

from sqlalchemy import Column, Connection, MetaData, Table, Text, inspect, select
from sqlalchemy.exc import SQLAlchemyError

from db.engine import locked
from db.postgres import disable_timeouts
from db.tables import office
from hub.errors import UserError

ROOT = Path(__file__).parents[2]
STORED_FOLDERS: dict[tuple[str, ...], tuple[str, ...]] = {
    ("petitions", "passing"): ("exchange", "passing")
}
migrations = Table("office_migration", MetaData(), Column("name", Text, primary_key=True))
_alembic_lock = Lock()  # `alembic.op` is global to the process


class NewerOffice(UserError, SQLAlchemyError):
    """A newer version has migrated the database, which is then treated as unavailable."""

    def __init__(self, migration: str) -> None:
        super().__init__("data.newer", migration=migration)


@cache
def find_migrations(root: Path = ROOT) -> Mapping[str, Path]:
    paths = {
        f"{_stored_name(file.relative_to(root).parts[:-2])}/{file.stem.removeprefix('v')}": file
        for file in root.rglob("migrations/v*.py")
    }
    return {name: paths[name] for name in sorted(paths, key=_sort_key)}


def _stored_name(folders: tuple[str, ...]) -> str:
    """Return a package's name in the database. It lacks the layer, so the package may move."""
    package = folders if folders[0] == "kit" else folders[1:]
    return ".".join(STORED_FOLDERS.get(package, package))


def _sort_key(migration: str) -> tuple[bool, bool, str, str]:
    """Sort the change log first, then the rest of the kit, and a package before its subpackages."""
    package = package_of(migration)
    top, _, subpackage = package.partition(".")
    in_kit = top == "kit" and bool(subpackage)
    return not (in_kit and subpackage == "database"), not in_kit, package, migration


@cache
def load_metadata() -> MetaData:
    for _, file in sorted({package_of(name): it for name, it in find_migrations().items()}.items()):
        import_module(".".join((*file.relative_to(ROOT.parent).parts[:-2], "tables")))
    return office


def package_of(migration: str) -> str:
    return migration.partition("/")[0]


def applied_migrations(connection: Connection) -> set[str]:
    if not inspect(connection).has_table(migrations.name):
        return set()
    return set(connection.scalars(select(migrations.c.name)))


def upgrade(connection: Connection, available: Mapping[str, Path]) -> None:
    with connection.begin():
        if applied_migrations(connection) == set(available):
            return
    with locked(connection):  # another process may have run them meanwhile
        run_missing(connection, available)


def run_missing(connection: Connection, available: Mapping[str, Path]) -> None:
    """Run the missing migrations within a transaction that holds the write lock."""
    done = applied_migrations(connection)
    if unknown := done - set(available):
        raise NewerOffice(min(unknown))
    if connection.dialect.name == "postgresql":
        disable_timeouts(connection)
    from alembic.migration import MigrationContext  # slow to load, and seldom needed
    from alembic.operations import Operations

    migrations.create(connection, checkfirst=True)
    context = MigrationContext.configure(connection, opts={"target_metadata": office})
    steps = {name: run_path(str(file)) for name, file in available.items() if name not in done}
    with _alembic_lock, Operations.context(context):
        for name in _in_dependency_order(
            {name: step.get("depends_on", []) for name, step in steps.items()}
        ):
            steps[name]["upgrade"]()
            connection.execute(migrations.insert().values(name=name))


def _in_dependency_order(pending: dict[str, list[str]]) -> Iterator[str]:
    while pending:
        first = {package_of(name): name for name in reversed(pending)}.values()
        ready = [name for name in pending if name in first and not pending.keys() & pending[name]]
        if not ready:
            raise ValueError(f"migrations depend on each other: {sorted(first)}")
        del pending[ready[0]]
        yield ready[0]
