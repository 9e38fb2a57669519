"""`nghitruong backup` leaves a proven copy or none, and `restore` puts it back where it belongs."""

import json
import os
import re
import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import closing
from datetime import timedelta
from pathlib import Path

import pytest

from hub.record.backups import STAMP, hour_now, new_name
from tests.hub.served import Hub
from tests.nghitruong.cli.typed import asked, done, stopped
from tests.support.servers import Disk

HEAD = re.compile(r"\b[0-9a-f]{64}\b")
COPY = re.compile(r"nghitruong-\d{8}T\d{6}(-\d+)?")


@pytest.fixture
def small_stick(stick: Path) -> Iterator[tuple[Path, Disk]]:
    """A stick on which there is room for nothing but a name."""
    disk = Disk(stick, 1)
    yield stick, disk
    disk.close()


def copies(stick: Path) -> list[Path]:
    return sorted(path for path in stick.iterdir() if COPY.fullmatch(path.name))


def everything_of(data: Path) -> dict[str, list[tuple[object, ...]]]:
    """Return every row of a record."""
    with closing(sqlite3.connect(data / "live.sqlite3")) as record:
        known = record.execute("SELECT name FROM sqlite_master WHERE type = 'table'")
        tables = [name for (name,) in known if not name.startswith("sqlite")]
        rows = {name: record.execute(f"SELECT * FROM {name}").fetchall() for name in tables}
    # That it was copied or restored is written down once it is.
    afterwards = {"backed_up", "record_restored", "sign_ins_ended"}
    return rows | {"audit": [row for row in rows["audit"] if afterwards.isdisjoint(row)]}


@pytest.mark.no_cover
@pytest.mark.slow
def test_a_copy_of_a_served_record_is_all_of_it(hub: Hub, stick: Path) -> None:
    hub.prepare()
    hub.start()
    (hub.data / "settings.toml").write_text("port = 8123\n")
    said = done(asked("backup", "--data", hub.data, stick))
    hub.stop()
    (copy,) = copies(stick)
    assert everything_of(copy) == everything_of(hub.data)
    assert (copy / "settings.toml").read_text() == "port = 8123\n"
    names = {path.name for path in copy.iterdir()}
    assert names - {"office.sqlite3"} == {"live.sqlite3", "settings.toml"}  # made at its first use
    assert stick.joinpath(f"{copy.name}.heads").read_text() in said
    assert HEAD.findall(said) == HEAD.findall(done(asked("verify", "--data", copy)))


@pytest.mark.slow
def test_only_the_newest_are_kept(folder: Path, stick: Path) -> None:
    for _ in range(4):
        done(asked("backup", "--data", folder, "--keep", "2", stick))
    assert len(copies(stick)) == 2
    assert len(list(stick.iterdir())) == 7  # and two heads, the order, a manifest and the blocks
    told = json.loads(done(asked("backup", "--data", folder, "--json", stick)))
    assert (told["kept"], told["copy"]) == (3, str(copies(stick)[-1]))


@pytest.mark.slow
def test_the_copy_just_taken_is_kept_though_the_clock_is_behind(folder: Path, stick: Path) -> None:
    done(asked("backup", "--data", folder, stick))
    copies(stick)[0].rename(stick / f"nghitruong-{hour_now() + timedelta(days=9):{STAMP}}")
    told = json.loads(done(asked("backup", "--data", folder, "--keep", "1", "--json", stick)))
    assert [str(one) for one in copies(stick)] == [told["copy"]]


def test_a_name_given_up_in_the_same_second_is_not_taken_again(stick: Path) -> None:
    now = hour_now()
    (stick / f"nghitruong-{now:{STAMP}}-2.dump").touch()
    assert new_name(stick, now) == f"nghitruong-{now:{STAMP}}-3"


def test_it_is_told_how_old_the_newest_is(folder: Path, stick: Path) -> None:
    none = asked("backup", stick, "--max-age", "24")
    assert (none.returncode, "no proven copy" in none.stdout) == (1, True)
    done(asked("backup", "--data", folder, stick))
    assert "0 minutes old" in done(asked("backup", stick, "--max-age", "24"))
    (copy,) = copies(stick)
    before = hour_now() - timedelta(days=2, hours=3, minutes=1)
    copy.rename(stick / f"nghitruong-{before.strftime(STAMP)}")
    old = asked("backup", stick, "--max-age", "24")
    assert (old.returncode, "2 days and 3 hours old" in old.stdout) == (1, True)


@pytest.mark.slow
def test_a_full_stick_keeps_the_good_copy_and_nothing_half(
    folder: Path, small_stick: tuple[Path, Disk]
) -> None:
    stick, disk = small_stick
    assert "own disk" not in done(asked("backup", "--data", folder, stick))
    before = {path: path.stat().st_mtime for path in stick.rglob("*")}
    disk.fill()
    told = asked("backup", "--data", folder, stick)
    assert (told.returncode, told.stdout) == (4, "")
    assert "is full" in told.stderr
    assert "0 minutes old" in told.stderr
    disk.empty()
    assert {path: path.stat().st_mtime for path in stick.rglob("*")} == before


def test_a_stick_that_is_not_there_gets_no_folder(folder: Path, tmp_path: Path) -> None:
    assert "There is no folder" in stopped(asked("backup", "--data", folder, tmp_path / "usb"))
    assert not (tmp_path / "usb").exists()


def test_a_record_that_does_not_fit_is_copied_for_what_it_is(folder: Path, stick: Path) -> None:
    with closing(sqlite3.connect(folder / "live.sqlite3")) as record, record:
        record.execute("UPDATE event SET at = at + 1 WHERE number = 40")
    for _ in range(2):
        told = asked("backup", "--data", folder, stick)
        assert told.returncode == 2
        assert "Session 1, event 40" in told.stderr
        assert "no proven copy" in told.stderr
    assert copies(stick) == []
    assert {path.suffix for path in stick.iterdir()} == {".unproven"}


def test_what_was_broken_off_is_no_copy_and_goes(folder: Path, stick: Path) -> None:
    done(asked("backup", "--data", folder, stick))
    (copy,) = copies(stick)
    part = shutil.copytree(copy, stick / "nghitruong-20200101T000000.part")
    assert json.loads(done(asked("backup", "--data", folder, "--json", stick)))["kept"] == 2
    for path in (*part.iterdir(), part):
        os.utime(path, (0, 0))
    done(asked("backup", "--data", folder, stick))
    assert not part.exists()


def test_the_newest_copy_goes_into_an_empty_folder(
    folder: Path, stick: Path, tmp_path: Path
) -> None:
    (folder / "settings.toml").write_text('language = "en"\n')
    said = done(asked("backup", "--data", folder, stick))
    head = HEAD.findall(said)[-1]
    back = done(asked("restore", "--data", tmp_path / "new", "--head", head, stick))
    assert HEAD.findall(back) == HEAD.findall(said)
    assert "installation.key" in back
    assert everything_of(tmp_path / "new") == everything_of(folder)
    assert (tmp_path / "new" / "settings.toml").exists()
    assert HEAD.findall(done(asked("verify", "--data", tmp_path / "new"))) == HEAD.findall(said)


def test_a_record_is_replaced_only_when_told_and_kept(folder: Path, stick: Path) -> None:
    done(asked("backup", "--data", folder, stick))
    with closing(sqlite3.connect(folder / "live.sqlite3")) as record, record:
        record.execute("UPDATE account SET name = x'ff'")
    damaged = everything_of(folder)
    (folder / "keys").mkdir(exist_ok=True)
    (folder / "keys" / "box-7-7.key").write_bytes(b"k" * 32)  # of a vote after the copy
    assert "--replace" in stopped(asked("restore", "--data", folder, stick))
    assert everything_of(folder) == damaged
    done(asked("restore", "--data", folder, "--replace", stick))
    done(asked("verify", "--data", folder))
    (aside,) = folder.glob("before-*")
    assert everything_of(aside) == damaged
    assert (aside / "box-7-7.key").exists()


def test_nothing_changes_where_the_copy_is_no_good(
    folder: Path, stick: Path, tmp_path: Path
) -> None:
    done(asked("backup", "--data", folder, stick))
    (copy,) = copies(stick)
    assert "nowhere in the record" in stopped(
        asked("restore", "--data", tmp_path / "new", "--head", "ab" * 32, copy)
    )
    with (copy / "live.sqlite3").open("r+b") as file:
        file.truncate(60_000)
    assert "damaged" in stopped(asked("restore", "--data", tmp_path / "new", copy))
    assert "no copy of a record" in stopped(asked("restore", tmp_path / "new"))
    assert not (tmp_path / "new" / "live.sqlite3").exists()


@pytest.mark.slow
def test_a_served_folder_is_left_alone(hub: Hub, stick: Path) -> None:
    hub.prepare()
    hub.start()
    done(asked("backup", "--data", hub.data, stick))
    told = stopped(asked("restore", "--data", hub.data, "--replace", stick))
    assert "Another process serves" in told
