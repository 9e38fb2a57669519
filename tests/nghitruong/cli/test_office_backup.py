"""The office and its files go wherever the record goes, and `verify` sees what was done to them."""

import errno
import io
import json
import os
import shutil
import sqlite3
from contextlib import closing

import pytest

from db.engine import OFFICE_FILE, office_engine
from hub import settings
from hub.auth import recovery
from hub.record.backups import list_backups as copies
from office.kit.changes import change
from office.kit.database.migrate import find_migrations, upgrade
from office.kit.files.content import storage_key
from office.kit.files.store import FolderStore, open_store
from office.kit.files.tables import attachments, files
from office.kit.rights.tables import unit
from tests.hub.served import closed_port
from tests.nghitruong.cli.office_backup_helpers import (
    HOA,
    SCAN,
    UNIT,
    data,
    everything,
    opened,
    work,
)
from tests.nghitruong.cli.typed import asked, done, stopped

__all__ = ["data"]

pytestmark = pytest.mark.slow


def tamper(data, script):
    with closing(sqlite3.connect(data / OFFICE_FILE)) as connection:
        connection.executescript(script)


@pytest.mark.long
def test_all_of_it_arrives_by_every_way_between_both_databases(data, stick, postgres, tmp_path):
    digest, before = work(data), everything(data)
    said = done(asked("verify", "--data", data))
    assert "Office: 3 changes, 1 file," in said
    first, second = postgres.new_database("first"), postgres.new_database("second")
    bare, restored, last = tmp_path / "bare", tmp_path / "restored", tmp_path / "last"
    done(asked("copy", data, first))
    assert said in done(asked("backup", "--data", bare, stick, DATABASE_URL=first))
    assert copies(stick)[0].path.stat().st_size < len(SCAN)
    done(asked("restore", "--data", restored, stick))
    done(asked("backup", "--data", restored, stick))
    done(asked("restore", "--data", bare, stick, DATABASE_URL=second))
    done(asked("copy", second, last))
    assert [done(asked("verify", "--data", one.path)) for one in copies(stick)] == [said] * 2
    for folder, database in ((bare, first), (restored, ""), (bare, second), (last, "")):
        assert everything(folder, database) == before
        store = open_store(settings.load(folder, database_url=database))
        assert b"".join(store.read(storage_key(digest))) == SCAN
        with opened(folder, database) as office, change(office, HOA, 4) as tx:
            assert tx.insert(unit, name="c", **UNIT) == 3
            tx.undo(3)
            if not database:
                assert tx.connection.exec_driver_sql("SELECT 1 FROM search_fts('tram')").all()
        assert "4 changes" in done(asked("verify", "--data", folder, DATABASE_URL=database))


def test_verify_names_what_was_done_behind_the_log(data):
    work(data)
    sound = (data / OFFICE_FILE).read_bytes()
    for script, said in {
        "UPDATE office_change SET actor = 'nam' WHERE id = 2": "change 2 ",
        "DELETE FROM office_change WHERE id = 2": "change 3 ",
        "DELETE FROM office_change_row WHERE change = 3": "change 3 ",
        "UPDATE unit SET first_day = 'never'": "office's data is damaged",
        "DROP TABLE deputy": "damaged: deputy",
        "DELETE FROM attachment": "row 1 of the office's table attachment",
        "UPDATE unit SET id = 9": "row 9 of",
        "UPDATE unit SET name = 'x'": "row 1 of the office's table unit",
    }.items():
        (data / OFFICE_FILE).write_bytes(sound)
        tamper(data, script)
        assert said in stopped(asked("verify", "--data", data)), script
    with opened(data) as office, change(office, HOA, 4) as tx:
        tx.update(unit, 1, kind="group")  # honest work afterwards does not cover it up
    assert "row 1 of" in stopped(asked("verify", "--data", data))
    tamper(data, "INSERT INTO office_migration VALUES ('later/0001')")
    assert asked("verify", "--data", data).returncode == 6


def test_a_head_that_was_kept_tells_an_office_that_is_gone(data):
    work(data)
    head = json.loads(done(asked("verify", "--data", data, "--json")))["office"]["head"]
    done(asked("verify", "--data", data, "--head", head))
    (data / OFFICE_FILE).unlink()
    said = stopped(asked("verify", "--data", data, "--head", head))
    assert "its end was cut" in said
    assert "the office's head" in said


def test_copies_share_a_file_until_the_last_that_needs_it_goes(data, stick):
    kept = stick / "nghitruong.files" / storage_key(work(data))
    done(asked("backup", "--data", data, stick))
    written = kept.stat().st_mtime_ns
    done(asked("backup", "--data", data, stick))
    with opened(data) as office, change(office, HOA, 4) as tx:
        tx.delete(attachments, 1)
        tx.connection.execute(files.delete())
    done(asked("backup", "--data", data, stick, "--keep", "2"))
    assert kept.stat().st_mtime_ns == written
    done(asked("backup", "--data", data, stick, "--keep", "2"))
    assert not kept.exists()


@pytest.mark.parametrize("damaged", ["tables", "file"])
def test_a_damaged_office_costs_no_sitting_its_backup(data, stick, tmp_path, damaged):
    done(asked("backup", "--data", data, stick))
    file = data / "files" / storage_key(work(data))
    (file if damaged == "file" else data / OFFICE_FILE).write_bytes(bytes(len(SCAN)))
    stopped(asked("verify", "--data", data))
    said = stopped(asked("backup", "--data", data, stick, "--keep", "1"))
    assert "sessions are copied and proven" in said
    assert len(copies(stick)) == 2
    new = tmp_path / "new"
    assert "--damaged-office" in stopped(asked("restore", "--data", new, stick))
    assert not list(new.glob("*.sqlite3"))
    told = asked("restore", "--data", new, stick, "--damaged-office")
    assert (told.returncode, "Session 1" in told.stdout) == (0, True)
    assert "The office is not proven" in told.stdout
    assert any(everything(new)) == (damaged == "file")


def test_office_work_is_never_overwritten_and_an_older_office_restores(data, stick, tmp_path):
    older = office_engine(data)
    with older.connect() as connection:
        upgrade(connection, dict([next(iter(find_migrations().items()))]))
    older.dispose()
    done(asked("backup", "--data", data, stick))
    busy = tmp_path / "busy"
    work(busy)
    before = everything(busy)
    assert "office work" in stopped(asked("copy", data, busy))
    assert "--replace" in stopped(asked("restore", "--data", busy, stick))
    done(asked("restore", "--data", busy, stick, "--replace"))
    assert everything(next(busy.glob("before-*"))) == before
    assert not any(everything(busy))


def test_keep_spares_copies_with_office_work_that_the_record_has_lost(data, stick, tmp_path):
    work(data)
    before = everything(data)
    whole = json.loads(done(asked("backup", "--data", data, stick, "--json")))["copy"]
    (data / OFFICE_FILE).unlink()
    assert whole in done(asked("backup", "--data", data, stick, "--keep", "1"))
    with opened(data) as office, change(office, HOA, 9) as tx:  # a hub begins a new one
        tx.insert(unit, name="c", **UNIT)
    told = json.loads(done(asked("backup", "--data", data, stick, "--keep", "1", "--json")))
    assert (told["kept"], told["spared"]) == (2, [whole])
    done(asked("restore", "--data", tmp_path / "new", whole))
    assert everything(tmp_path / "new") == before


def test_a_copy_that_has_lost_its_office_is_not_proven(data, stick, tmp_path):
    work(data)
    done(asked("backup", "--data", data, stick))
    copy, new = copies(stick)[0].path, tmp_path / "new"
    (copy / OFFICE_FILE).unlink()
    assert "lacks office work" in stopped(asked("verify", "--data", copy))
    assert "--damaged-office" in stopped(asked("restore", "--data", new, stick))
    assert asked("restore", "--data", new, stick, "--damaged-office").returncode == 0


def test_a_stick_too_small_for_the_files_still_gets_the_sessions(data, stick):
    work(data)
    tamper(data, f"UPDATE file SET size = {1 << 60}")
    told = asked("backup", "--data", data, stick)
    assert (told.returncode, len(copies(stick))) == (4, 1)
    assert "sessions are copied and proven" in told.stderr
    assert not list(stick.glob("nghitruong.files/*/*"))
    tamper(data, "INSERT INTO office_migration VALUES ('later/0001')")
    tamper(data, f"UPDATE file SET size = {len(SCAN)}")
    assert asked("backup", "--data", data, stick).returncode == 6


def test_no_record_is_put_in_place_before_its_files(data, stick, tmp_path, monkeypatch):
    def full(*_):
        raise OSError(errno.ENOSPC, "")

    shelf, new = tmp_path / "shelf", tmp_path / "new"
    digest = work(data)
    done(asked("backup", "--data", data, stick))
    (copies(stick)[0].path / "settings.toml").write_text(f'files_at = "{shelf}"')
    with monkeypatch.context() as patch:
        patch.setattr(FolderStore, "put", full)
        assert asked("restore", "--data", new, stick).returncode == 4
    assert not list(new.glob("*.sqlite3"))
    done(asked("restore", "--data", new, stick))
    assert (shelf / storage_key(digest)).read_bytes() == SCAN


def test_a_lost_file_is_named_as_people_know_it(data):
    digest = work(data)
    (data / "files" / storage_key(digest)).unlink()
    assert f"{digest} (a, unit 1)" in stopped(asked("verify", "--data", data))


def test_a_store_that_is_away_is_told_with_its_settings(data):
    work(data)
    with closed_port() as port:
        given = {"ENDPOINT": f"http://127.0.0.1:{port}", "BUCKET": "b"}
        given |= {"ACCESS_KEY": "dummy", "SECRET_KEY": "dummy"}
        store = {f"NGHITRUONG_S3_{name}": value for name, value in given.items()}
        told = asked("verify", "--data", data, **store)
    assert (told.returncode, "s3_bucket" in told.stderr) == (3, True)


@pytest.mark.parametrize("side", ["source", "target"])
def test_copy_applies_the_environments_store_to_one_side(data, tmp_path, side):
    digest, share, new = work(data), tmp_path / "share", tmp_path / "new"
    if side == "source":
        (data / "files").rename(share)
    said = done(asked("copy", data, new, NGHITRUONG_FILES_AT=str(share)))
    store = new / "files" if side == "source" else share
    assert (store / storage_key(digest)).read_bytes() == SCAN
    assert f"files were copied to {store}" in said


def test_copy_says_when_both_sides_share_a_store(data, tmp_path):
    (data / "settings.toml").write_text(f'files_at = "{tmp_path / "share"}"')
    work(data)
    (new := tmp_path / "new").mkdir()
    shutil.copy(data / "settings.toml", new)
    assert "No file was copied" in done(asked("copy", data, new))


def test_commands_write_nothing_that_others_can_read(data, tmp_path):
    (data / "settings.toml").write_text('smtp_password = "dummy"')
    work(data)
    out, before = tmp_path / "out", os.umask(0o022)
    try:
        done(asked("copy", data, out / "copied"))
        assert asked("backup", "--data", data, out / "stick", "--make-folder").returncode == 0
        done(asked("restore", "--data", out / "restored", out / "stick"))
    finally:
        os.umask(before)
    assert [path for path in out.rglob("*") if path.stat().st_mode & 0o077] == []


def test_a_failed_backup_counts_neither_for_max_age_nor_for_keep(data, stick):
    def back_up(content, *options):
        file.write_bytes(content)
        return asked("backup", "--data", data, stick, "--json", *options)

    file = data / "files" / storage_key(work(data))
    stopped(back_up(b"damaged"))
    age = asked("backup", stick, "--max-age", "1")
    assert (age.returncode, "no proven copy" in age.stdout) == (1, True)
    good = json.loads(done(back_up(SCAN)))["copy"]
    shutil.rmtree(stick / "nghitruong.files")
    stopped(back_up(b"damaged"))
    said = done(asked("backup", stick, "--max-age", "1"))
    assert f"proven copy is {good}," in said
    assert "is incomplete" in said
    assert json.loads(done(back_up(SCAN, "--keep", "2")))["kept"] == 2
    assert str(copies(stick)[0].path) == good


def test_a_packed_backup_is_healed_and_restores_with_its_keys(data, stick, tmp_path, monkeypatch):
    file = stick / "nghitruong.files" / storage_key(work(data))
    before = everything(data)
    code = recovery.create_code(data / "keys")
    first = json.loads(done(asked("backup", "--data", data, stick, "--json")))["copy"]
    said = done(asked("verify", "--data", first))
    with opened(data) as office, change(office, HOA, 4) as tx:
        tx.update(unit, 1, name="later")
    file.write_bytes(bytes(len(SCAN)))
    for pack in stick.glob("*/*.pack"):
        pack.unlink()
    done(asked("backup", "--data", data, stick, "--keep", "336"))
    assert len(list(stick.glob(f"*/{OFFICE_FILE}"))) == 1
    assert done(asked("verify", "--data", first)) == said
    new = tmp_path / "new"
    monkeypatch.setattr("sys.stdin", io.StringIO(f"U{code[1:]}\n{code}\n"))
    assert "Group 1" in stopped(asked("restore", "--data", new, first, "--keys"))
    done(asked("restore", "--data", new, first, "--keys"))
    assert everything(new) == before
    assert len({(folder / "keys/installation.key").read_bytes() for folder in (data, new)}) == 1
    for pack in stick.glob("*/*.pack"):
        pack.unlink()
    assert "shared data is missing" in stopped(asked("verify", "--data", first))
    told = asked("backup", "--data", data, stick)
    assert (told.returncode, f"1, the newest is {first}." in told.stderr) == (0, True)
    alone = (stick / first).rename(tmp_path / "alone")
    assert "Copy the whole folder" in stopped(asked("verify", "--data", alone))
