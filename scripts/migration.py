"""Writes the next migration of an office package from what its `tables.py` declares.

python -m scripts.migration office/sessions/guests "Add guests"
"""

import re
import subprocess
import sys
from argparse import ArgumentParser
from importlib import import_module
from pathlib import Path

from alembic.autogenerate import produce_migrations, render_python_code
from alembic.migration import MigrationContext
from alembic.operations.ops import CreateTableOp, UpgradeOps
from sqlalchemy import Connection, NullPool, create_engine

from office.kit.database.migrate import find_migrations, load_metadata, migrations, upgrade
from office.kit.search.tables import FULL_TEXT

UNDECLARED = (migrations.name, FULL_TEXT)
TEMPLATE = '''"""{message}."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
{operations}
'''


def missing_operations(connection: Connection) -> str:
    """Return the code that would make the database's tables equal the declared ones."""
    options = {"include_name": lambda name, *_: not (name or "").startswith(UNDECLARED)}
    context = MigrationContext.configure(connection, opts=options)
    operations = produce_migrations(context, load_metadata()).upgrade_ops
    if operations is None or operations.is_empty():
        return ""
    by_table: dict[str, UpgradeOps] = {}
    for entry in operations.ops:
        if isinstance(entry, CreateTableOp):
            entry.info = {}  # it is for the kit, and no part of the schema
        by_table.setdefault(getattr(entry, "table_name", "rest"), UpgradeOps()).ops.append(entry)
    if len(by_table) == 1:
        return _code(operations)
    # A function a table, so that a long migration is easy to read.
    calls = "".join(f"    _migrate_{name}()\n" for name in by_table)
    return calls + "".join(
        f"def _migrate_{name}() -> None:\n{_code(ops)}" for name, ops in by_table.items()
    )


def _code(operations: UpgradeOps) -> str:
    return re.sub(r" *# ###.*\n?", "", render_python_code(operations))


def main() -> None:
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("package", type=Path)
    parser.add_argument("message")
    given = parser.parse_args()
    import_module(".".join((*given.package.parts, "tables")))
    with create_engine("sqlite://", poolclass=NullPool).connect() as connection:
        upgrade(connection, find_migrations())
        operations = missing_operations(connection)
    if not operations:
        sys.exit("The migrations already make the declared tables.")
    folder = given.package / "migrations"
    folder.mkdir(exist_ok=True)
    name = "_".join(re.findall(r"\w+", given.message.lower()))
    file = folder / f"v{len(list(folder.glob('v*.py'))) + 1:04}_{name}.py"
    file.write_text(TEMPLATE.format(message=given.message.rstrip("."), operations=operations))
    subprocess.run([sys.executable, "-m", "ruff", "format", "-q", file], check=True)
    print(file)


if __name__ == "__main__":
    main()
