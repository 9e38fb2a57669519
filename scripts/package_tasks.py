"""What the Debian package's scripts ask of the installed program: `python - TASK FOLDER`.

That program may be of any earlier release, so this uses only what they all have.
"""

from __future__ import annotations

import asyncio
import json
import sqlite3
import sys
from contextlib import closing
from pathlib import Path
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Sequence

    from nghitruong.province.council import Council

CONNECT_SECONDS = 10
# A session has one sitting at a time, and a break does not close it.
PLANS_IN_SITTING = """
SELECT meeting, body FROM event WHERE name = 'SessionPlanned' AND meeting IN (
    SELECT meeting FROM event WHERE name IN ('SittingOpened', 'SittingClosed', 'SessionDeleted')
    GROUP BY meeting HAVING max(number) = max(CASE WHEN name = 'SittingOpened' THEN number END)
) ORDER BY meeting, number
"""


def query(data: Path, statement: str) -> Sequence[Any]:
    """Read the record of a single council, which may not exist yet."""
    from hub.settings import load

    if url := load(data).database_url:
        import psycopg

        with psycopg.connect(url, connect_timeout=CONNECT_SECONDS) as connection:
            return connection.execute(statement.encode()).fetchall()
    file = data.absolute() / "live.sqlite3"
    if not file.exists():
        return []
    with closing(sqlite3.connect(f"{file.as_uri()}?mode=ro", uri=True)) as database:
        return database.execute(statement).fetchall()


def councils_of(folder: Path, *states: str) -> list[Council]:
    from nghitruong.province.province import Province
    from nghitruong.province.settings import load

    councils = Province(load(folder)).councils.values()
    return [council for council in councils if council.record.state in states]


def in_sitting(folder: Path) -> list[str]:
    """Return the names of the councils that are in a sitting."""
    if (folder / "province.toml").exists():
        return [one.record.title for one in councils_of(folder, "active") if one.is_sitting()]
    latest = dict(query(folder, PLANS_IN_SITTING))
    sessions = [json.loads(body)["plan"]["session"] for body in latest.values()]
    return [f"{one.get('council', '')} ({one.get('name', '')})" for one in sessions]


def has_whole_data(council: Council) -> bool:
    """One that waits for a backup to be restored needs that backup to stay the newest."""
    record = council.record
    return not (record.must_roll_back or getattr(record, "must_restore", False))


async def back_up(folder: Path) -> bool:
    """Back up the councils of a stopped province, each into its usual folder."""
    councils = [one for one in councils_of(folder, "active", "suspended") if has_whole_data(one)]
    finished: list[bool] = []

    async def back_up_one(council: Council) -> None:
        async with council.limits.backups:
            finished.append(await council.back_up())
        outcome = "✓" if finished[-1] else f"✗ {council.data.with_name('log')}"
        print(f"{len(finished)}/{len(councils)} {council.record.title} {outcome}", flush=True)

    await asyncio.gather(*map(back_up_one, councils))
    return all(finished)


def main(task: str, folder: Path) -> int:
    if task == "back-up":
        return 0 if asyncio.run(back_up(folder)) else 1
    if task == "is-empty":
        return 1 if query(folder, "SELECT 1 FROM event LIMIT 1") else 0
    for name in in_sitting(folder):
        print(name)
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], Path(sys.argv[2])))
