"""What `test_export.py` shares with other tests."""

import json
import sqlite3
from contextlib import closing
from pathlib import Path


def audited(folder: Path) -> list[tuple[str, dict[str, object]]]:
    """Return the subject and detail of every export on record."""
    with closing(sqlite3.connect(folder / "live.sqlite3")) as connection:
        query = "SELECT subject, detail FROM audit WHERE act = 'exported' ORDER BY number"
        return [(subject, json.loads(detail)) for subject, detail in connection.execute(query)]
