"""What `test_damage.py` shares with other tests."""

import sqlite3
from contextlib import closing
from pathlib import Path
from random import Random

from db.engine import LIVE_FILE
from nghitruong.app.storage import CHECKED_AT_ONCE

PAGE = 4096


def overwrite(data: Path, name: str) -> None:
    """Put noise in the place of the first page of a table or an index."""
    with closing(sqlite3.connect(data / LIVE_FILE)) as record:
        record.execute("PRAGMA wal_checkpoint(TRUNCATE)")
        ((page,),) = record.execute("SELECT rootpage FROM sqlite_master WHERE name = ?", (name,))
    with (data / LIVE_FILE).open("r+b") as file:
        file.seek((page - 1) * PAGE)
        file.write(Random(1).randbytes(PAGE))


def enlarge(data: Path) -> None:
    """Make a record too large to be checked before it is served."""
    with closing(sqlite3.connect(data / LIVE_FILE)) as record:
        record.execute(f"CREATE TABLE never_read AS SELECT zeroblob({CHECKED_AT_ONCE})")
