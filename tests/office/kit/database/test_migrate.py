"""Migrations make the declared tables, and the office's database never stands in a vote's way."""

from concurrent.futures import ThreadPoolExecutor
from importlib import import_module

import pytest
from sqlalchemy import inspect, text
from sqlalchemy.exc import DBAPIError

from db.engine import OFFICE_FILE, live_engine, office_engine, write
from db.tables import live
from office.kit.database.engine import open_office
from office.kit.database.migrate import (
    ROOT,
    NewerOffice,
    applied_migrations,
    find_migrations,
    load_metadata,
    migrations,
    upgrade,
)
from scripts.migration import TEMPLATE, missing_operations
from tests.hub.meeting.sentences import CLERK
from tests.office.secretariat import ONE


@pytest.mark.slow
def test_the_migrations_of_all_packages_make_the_declared_tables(office_db):
    for file in ROOT.rglob("tables.py"):
        import_module(".".join(file.relative_to(ROOT.parent).with_suffix("").parts))
    with office_db.connect() as connection:
        assert missing_operations(connection) == ""
        if connection.dialect.name == "sqlite":  # or a new row inherits a deleted one's history
            made = dict(connection.execute(text("SELECT name, sql FROM sqlite_master")).all())
            for table in load_metadata().tables.values():
                assert table.autoincrement_column is None or "AUTOINCREMENT" in made[table.name]
    assert (
        not load_metadata().tables.keys() & live.tables.keys()
    )  # they share one PostgreSQL schema


@pytest.mark.slow
def test_a_generated_migration_makes_what_was_missing(tmp_path):
    engine, file = office_engine(tmp_path), tmp_path / "v0001_all.py"
    with engine.connect() as connection:
        file.write_text(TEMPLATE.format(message="All", operations=missing_operations(connection)))
        connection.rollback()
        upgrade(connection, {"all/0001_all": file})
        assert missing_operations(connection) == ""
        assert inspect(connection).has_table("guest")
    engine.dispose()


def add_migration(root, name, statement, depends_on=()):
    file = root / "layer" / f"{name.replace('/', '/migrations/v')}.py"
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(
        f"from alembic import op\n{depends_on=}\ndef upgrade(): op.execute({statement!r})"
    )


def test_they_run_in_order_once_and_all_or_none(office_db, tmp_path):
    def migrate(_=None):
        with office_db.connect() as connection:
            upgrade(connection, {**find_migrations(), **find_migrations(tmp_path)})

    add_migration(tmp_path, "a/0001_fill", "INSERT INTO sample VALUES (1)", ["z/0001_make"])
    add_migration(tmp_path, "a/0002_count", "UPDATE nowhere SET n = 0")
    add_migration(tmp_path, "z/0001_make", "CREATE TABLE sample (n INTEGER)")
    with pytest.raises(DBAPIError, match="nowhere"):
        migrate()
    assert not inspect(office_db).has_table("sample")
    add_migration(tmp_path, "a/0002_count", "UPDATE sample SET n = n + 1")
    with ThreadPoolExecutor(3) as hubs:
        list(hubs.map(migrate, range(3)))
    with office_db.connect() as connection:
        assert connection.scalars(text("SELECT n FROM sample")).all() == [2]


def test_newer_tables_are_refused_until_they_are_replaced(office_db, office_url, tmp_path):
    with write(office_db) as connection:
        connection.execute(migrations.insert().values(name="later/0001"))
    older = open_office(tmp_path, office_url)
    with pytest.raises(NewerOffice):
        older.connect()
    with write(office_db) as connection:
        connection.execute(migrations.delete().filter_by(name="later/0001"))
    with older.connect() as connection:
        assert applied_migrations(connection) == set(find_migrations())
    older.dispose()


def test_the_office_holds_no_lock_of_the_live_record(office_db, office_url, tmp_path):
    record = live_engine(tmp_path, office_url)
    with write(office_db), write(record) as connection:
        assert connection.scalar(text("SELECT 1")) == 1
    record.dispose()


@pytest.mark.slow
@pytest.mark.parametrize("state", ["damaged", "newer"])
@pytest.mark.no_cover
def test_a_sitting_has_its_pages_whatever_state_the_office_is_in(office, state):
    if state == "damaged":
        (office.hub.data / OFFICE_FILE).write_bytes(b"no database" * 999)
    else:
        engine = open_office(office.hub.data)
        with write(engine) as connection:
            connection.execute(migrations.insert().values(name="later/0001"))
        engine.dispose()
    clerk = office.opens().visitor(CLERK)
    for path in ("/readyz", "/desk", "/office", ONE, f"{ONE}/people", f"{ONE}/paper"):
        assert clerk.open(path).status_code == 200, path
    assert clerk.open("/office/jobs").is_error
    assert {"damaged": "office.sqlite3", "newer": "later/0001"}[state] in clerk.page
