"""What `test_import.py` shares with other tests."""

import sqlite3
from contextlib import closing
from pathlib import Path


def events(data: Path) -> int:
    with closing(sqlite3.connect(data / "live.sqlite3")) as connection:
        return int(connection.execute("SELECT count(*) FROM event").fetchone()[0])
