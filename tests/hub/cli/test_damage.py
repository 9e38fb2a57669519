"""A damaged file is called damaged, with the cure: not ready, and not a full disk."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from random import Random
from typing import TYPE_CHECKING

from psycopg.errors import DiskFull, OutOfMemory

from db.engine import LIVE_FILE
from hub.record.trouble import Trouble, trouble_of
from tests.hub.cli.typed import asked, stopped

if TYPE_CHECKING:
    from pathlib import Path

PAGE = 4096
TIDIED = "ix_office_upload_expires_at"  # no session needs it; a hub reads it when it tidies up


def overwrite(data: Path, name: str, seed: int = 1) -> None:
    """Put noise in the place of the first page of a table or an index."""
    with closing(sqlite3.connect(data / LIVE_FILE)) as record:
        record.execute("PRAGMA wal_checkpoint(TRUNCATE)")
        ((page,),) = record.execute("SELECT rootpage FROM sqlite_master WHERE name = ?", (name,))
    with (data / LIVE_FILE).open("r+b") as file:
        file.seek((page - 1) * PAGE)
        file.write(Random(seed).randbytes(PAGE))


def test_damage_is_no_full_disk(folder: Path, stick: Path) -> None:
    for seed in range(8):  # what SQLite makes of it depends on the noise
        overwrite(folder, "event", seed)
        assert "damaged" in stopped(asked("backup", "--data", folder, stick))
        assert "damaged" in stopped(asked("restore", "--data", stick.with_name("new"), folder))


def test_a_server_without_memory_has_no_full_disk(tmp_path: Path) -> None:
    assert trouble_of(OutOfMemory(), tmp_path) is Trouble.AWAY
    assert trouble_of(DiskFull(), tmp_path) is Trouble.FULL
