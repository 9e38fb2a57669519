"""The newest copy is the one that was made last, whatever the clock said."""

import json
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path

import pytest

from hub.record.backup_writer import copy_file, take_backup
from hub.record.backups import ORDER, STAMP, hour_now, list_backups, new_name
from hub.record.restore import place_aside
from nghitruong.cli.verify import format_results, place_of
from tests.nghitruong.cli.typed import asked, done, typed


def copied(folder: Path, stick: Path, days: int) -> Path:
    """Take a copy under the name that a clock gives it which is so many days ahead."""
    copy = stick / new_name(stick, hour_now() + timedelta(days=days))
    take_backup(place_of(folder), copy, partial(copy_file, folder), format_results)
    return copy


def order(stick: Path) -> list[Path]:
    return [one.path for one in list_backups(stick)]


@pytest.mark.slow
@pytest.mark.parametrize(("first", "second"), [(0, -3650), (365, 0)])
def test_the_last_is_restored_and_kept(folder: Path, stick: Path, first: int, second: int) -> None:
    copied(folder, stick, first)
    # One of its people is called nearly as the clerk who is there already.
    done(asked("import", "--data", folder, "nghitruong/demo/council.json", "--new", "DT01"))
    last = copied(folder, stick, second)
    told = asked("restore", "--data", stick.with_name("new"), stick)
    assert (told.returncode, "Session 2" in told.stdout) == (0, True)
    assert f"{last} is taken: it was made last" in told.stderr
    done(asked("backup", "--data", folder, "--keep", "2", stick))
    assert order(stick)[:-1] == [last]


def test_a_copy_from_the_future_is_not_fresh(folder: Path, stick: Path) -> None:
    copied(folder, stick, 365)
    told = asked("backup", stick, "--max-age", "24")
    assert (told.returncode, "in the future" in told.stdout) == (1, True)
    assert json.loads(asked("backup", stick, "--max-age", "24", "--json").stdout)["seconds"] is None
    last = copied(folder, stick, 0)
    assert str(last) in done(asked("backup", stick, "--max-age", "24"))


def test_copies_of_an_older_version_come_before_the_next(folder: Path, stick: Path) -> None:
    old = [copied(folder, stick, days) for days in (-1, 365)]
    (stick / ORDER).unlink()
    told = asked("restore", "--data", stick.with_name("new"), stick)
    assert (told.returncode, f"their names; {old[1]} is taken" in told.stderr) == (0, True)
    assert [*old, copied(folder, stick, 0)] == order(stick)


def test_a_copy_that_was_carried_here_is_placed_by_its_date(folder: Path, stick: Path) -> None:
    here = copied(folder, stick, -2)
    carried = [copied(folder, stick.parent, days) for days in (-3, -1)]
    older, newer = (one.rename(stick / one.name) for one in carried)
    assert order(stick) == [older, here, newer]


def test_a_list_that_broke_off_goes_on(folder: Path, stick: Path) -> None:
    first = copied(folder, stick, 0)
    with (stick / ORDER).open("ab") as file:
        file.write(b"\nnghitr\xff")
    assert [first, copied(folder, stick, -9)] == order(stick)


@pytest.mark.slow
def test_a_replaced_record_is_named_once_in_the_halls_time(folder: Path, stick: Path) -> None:
    copied(folder, stick, 0)
    before = hour_now().replace(microsecond=0)
    done(typed("restore", "--data", folder, "--replace", stick, TZ="UTC"))
    (aside,) = folder.glob("before-*")
    at = datetime.strptime(aside.name, f"before-{STAMP}")
    assert before <= at <= hour_now()
    assert not place_aside(folder, at).exists()
