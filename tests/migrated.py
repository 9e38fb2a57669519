"""Empty databases with all their tables: migrated once in a process, then copied for each test."""

from __future__ import annotations

import tempfile
from functools import cache
from pathlib import Path

from db.engine import live_engine
from db.migrate import upgrade
from office.kit.database.engine import open_office


def lay_out(file: Path) -> None:
    """Put the record's or the office's file there, unless there is one."""
    if not file.exists():
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(_migrated()[file.name])


@cache
def _migrated() -> dict[str, bytes]:
    with tempfile.TemporaryDirectory() as name:
        live, office = live_engine(Path(name)), open_office(Path(name))
        upgrade(live)
        office.connect().close()
        for engine in (live, office):
            engine.dispose()  # the last connection moves the log into the file
        return {file.name: file.read_bytes() for file in Path(name).iterdir()}
