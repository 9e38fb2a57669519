"""A record that can't be read is told from one that is damaged: by a sentence and by the status."""

import asyncio
import os
import pwd
import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from db.engine import live_engine
from db.migrate import upgrade
from tests.hub.served import Hub
from tests.nghitruong.cli.typed import asked, done, stopped
from tests.support.machine import needs
from tests.support.pace import PATIENCE
from tests.support.servers import Disk, Postgres

STRANGER = pwd.getpwnam("nobody")


def altered(folder: Path, *statements: str) -> None:
    with closing(sqlite3.connect(folder / "live.sqlite3")) as record, record:
        for statement in statements:
            record.execute(statement)


@contextmanager
def being(user: pwd.struct_passwd) -> Iterator[None]:
    """Be somebody else for as long as a command runs."""
    os.seteuid(user.pw_uid)
    try:
        yield
    finally:
        os.seteuid(0)


def owned(folder: Path, user: pwd.struct_passwd) -> None:
    for path in (folder, *folder.rglob("*")):
        os.chown(path, user.pw_uid, user.pw_gid)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("table", "statement"),
    [
        ("account", "UPDATE account SET name = x'ff'"),
        ("account", "UPDATE account SET name = CAST(x'ff' AS TEXT)"),
        ("account", "UPDATE account SET created_at = 'yesterday'"),
        ("account", "ALTER TABLE account RENAME COLUMN login TO other"),
        ("display", "ALTER TABLE display RENAME TO lost"),
        ("counted_ballot", "ALTER TABLE counted_ballot RENAME TO lost"),
        ("audit", "INSERT INTO audit VALUES (9, 1.5, 'x', 'x', 'x', 'x', '{}')"),
    ],
)
def test_every_table_must_be_readable(folder: Path, table: str, statement: str) -> None:
    altered(folder, "INSERT INTO account (person, name, login, created_at) VALUES (1, 'x', 'x', 1)")
    done(asked("verify", "--data", folder))
    altered(folder, statement)
    assert f"its table {table} can't be read" in stopped(asked("verify", "--data", folder))


def test_every_page_of_the_file_must_be_sound(folder: Path) -> None:
    with closing(sqlite3.connect(folder / "live.sqlite3")) as record:
        asked_for = "SELECT rootpage FROM sqlite_master WHERE name = 'ix_event_command_id'"
        ((page,),) = record.execute(asked_for)
        ((size,),) = record.execute("PRAGMA page_size")
    with (folder / "live.sqlite3").open("r+b") as file:
        file.seek((page - 1) * size + 8)
        file.write(b"\xff" * 64)
    assert "file is damaged" in stopped(asked("verify", "--data", folder))


def test_what_another_version_wrote(folder: Path, tmp_path: Path) -> None:
    older = live_engine(tmp_path / "older")
    upgrade(older, to="0002_journal")
    older.dispose()
    assert done(asked("verify", "--data", tmp_path / "older")) == ""
    altered(folder, "UPDATE live_version SET version_num = '9999_later'")
    told = asked("verify", "--data", folder)
    assert (told.returncode, "newer version" in told.stderr) == (6, True)


def test_what_is_no_record(tmp_path: Path) -> None:
    altered(tmp_path, "CREATE TABLE recipe (name)")
    assert "no record of a council" in stopped(asked("verify", "--data", tmp_path))


def test_a_server_that_is_away_says_nothing_against_the_record(tmp_path: Path) -> None:
    away = "postgresql://hub:secret@127.0.0.1:1/none"
    told = asked("verify", "--data", tmp_path, DATABASE_URL=away)
    assert (told.returncode, told.stdout) == (3, "")
    assert "says nothing against the record" in told.stderr
    assert "secret" not in told.stderr


@pytest.mark.slow
@pytest.mark.no_cover
def test_a_database_that_is_no_record_or_shut(postgres: Postgres, tmp_path: Path) -> None:
    database = postgres.new_database("empty")
    told = stopped(asked("verify", "--data", tmp_path, DATABASE_URL=database))
    assert "no record of a council" in told
    engine = live_engine(tmp_path, database)
    upgrade(engine)
    with engine.begin() as connection:
        connection.exec_driver_sql("CREATE ROLE guest LOGIN")
    engine.dispose()
    shut = asked("verify", DATABASE_URL=database.replace("hub@", "guest@"))
    assert (shut.returncode, "role that owns its tables" in shut.stderr) == (5, True)


@pytest.mark.slow
def test_a_full_disk_says_nothing_against_the_record(folder: Path, tmp_path: Path) -> None:
    (tmp_path / "small").mkdir()
    disk = Disk(tmp_path / "small", 2)
    try:
        (tmp_path / "small/live.sqlite3").write_bytes((folder / "live.sqlite3").read_bytes())
        disk.fill()
        told = asked("verify", "--data", tmp_path / "small")
        assert (told.returncode, "is full" in told.stderr) == (4, True)
        disk.empty()
        done(asked("verify", "--data", tmp_path / "small"))
    finally:
        disk.close()


@pytest.fixture
def within_reach(folder: Path) -> Iterator[Path]:
    """The record where another user can get to it: pytest keeps its own folders shut."""
    with TemporaryDirectory() as place:
        Path(place).chmod(0o755)
        yield Path(shutil.copytree(folder, Path(place) / "data"))


@needs("root")
@pytest.mark.slow
def test_who_may_not_read_is_told_whose_it_is_and_the_cure(within_reach: Path) -> None:
    folder = within_reach
    folder.chmod(0o755)
    done(asked("verify", "--data", folder))
    owned(folder, STRANGER)
    os.chown(folder / "live.sqlite3", 0, 0)
    (folder / "live.sqlite3").chmod(0o600)
    with being(STRANGER):
        told = asked("verify", "--data", folder)
    assert told.returncode == 5
    assert f"nobody can't open {folder / 'live.sqlite3'}, which belongs to root" in told.stderr
    assert f"chown -R nobody: {folder}" in told.stderr
    os.chown(folder, 0, 0)
    folder.chmod(0o700)
    with being(STRANGER):
        told = asked("verify", "--data", folder)
    assert (told.returncode, str(folder) in told.stderr) == (5, True)


@pytest.mark.slow
@needs("root")
@pytest.mark.parametrize("command", ["import", "restore"])
def test_what_root_makes_belongs_to_whose_folder_it_is(
    folder: Path, tmp_path: Path, command: str
) -> None:
    stick, data = tmp_path / "stick", tmp_path / "theirs"
    for made in (stick, data):
        made.mkdir()
    done(asked("backup", "--data", folder, stick))
    (data / "settings.toml").write_text("")
    owned(data, STRANGER)
    source = stick if command == "restore" else Path("nghitruong/demo/council.json")
    done(asked(command, "--data", data, source))
    assert (data / "live.sqlite3").exists()
    assert {path.stat().st_uid for path in data.rglob("*")} == {STRANGER.pw_uid}


@pytest.mark.slow
@needs("root")
async def test_a_hub_that_root_has_started_leaves_nothing_shut_when_it_is_killed(hub: Hub) -> None:
    hub.prepare()
    owned(hub.data, STRANGER)
    (hub.data / "serving.lock").unlink(missing_ok=True)
    hub.start()
    async with asyncio.timeout(PATIENCE):
        while (hub.data / "serving.lock").stat().st_uid == 0:  # noqa: ASYNC110 - a file tells nobody
            await asyncio.sleep(0.05)
    hub.kill()
    assert {path.stat().st_uid for path in hub.data.rglob("*")} == {STRANGER.pw_uid}
