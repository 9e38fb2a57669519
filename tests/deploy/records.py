"""Read all that a province keeps, to compare it across an upgrade or a restore."""

import json
import sqlite3
from contextlib import closing
from hashlib import sha256
from pathlib import Path
from typing import Any

Records = dict[str, list[dict[str, Any]]]  # rows, by council and table
KEPT_BY_THE_SERVER = ("number", "level", "place", "organ_id", "state", "quota_mb", "token_digest")


def read_records(province: Path) -> Records:
    records: Records = {}
    for council in (province / "councils").iterdir():
        known = json.loads((council / "council.json").read_bytes())
        records[f"{council.name}/council.json"] = [{key: known[key] for key in KEPT_BY_THE_SERVER}]
        data = council / "data"
        files = [data / "keys/installation.key", *(data / "files").rglob("*")]
        records[f"{council.name}/stored files"] = [
            {"name": str(file.relative_to(data)), "digest": sha256(file.read_bytes()).hexdigest()}
            for file in sorted(files)
            if file.is_file()
        ]
        for name in ("live", "office"):
            tables = read_tables(data / f"{name}.sqlite3")
            records |= {f"{council.name}/{table}": rows for table, rows in tables.items()}
    return records


def read_tables(file: Path) -> Records:
    with closing(sqlite3.connect(f"{file.as_uri()}?mode=ro", uri=True)) as database:
        database.row_factory = sqlite3.Row
        database.execute("BEGIN")
        names = database.execute("SELECT name FROM sqlite_schema WHERE type = 'table'").fetchall()
        return {
            name: [dict(row) for row in database.execute(f'SELECT * FROM "{name}"')]
            for (name,) in names
        }


def differences(before: Records, after: Records) -> dict[str, tuple[list[Any], list[Any]]]:
    """Return the lost and the added rows of each table, in the columns that it had before."""
    found = {}
    for table, rows in before.items():
        now = [{key: row.get(key) for key in (rows or [row])[0]} for row in after.get(table, [])]
        lost, added = [row for row in rows if row not in now], [r for r in now if r not in rows]
        if lost or added:
            found[table] = lost, added
    return found
