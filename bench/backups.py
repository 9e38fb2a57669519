"""How much room a fortnight of hourly `nghitruong backup --keep 336` takes, against the data.

With `--quick`, a few hours of each kind are run and their mean growth is extrapolated. The pages
have no pictures: files are stored once, so they would only bring the ratio nearer to 1.
"""

import io
import json
import sys
import time
from collections import defaultdict
from pathlib import Path
from random import Random
from statistics import mean, median

from sqlalchemy import func, select

from bench.documents_made import page_text, sentences
from bench.rounds import Unable
from db import journal
from db.box import counted_ballot
from db.engine import truncate_wal, write
from hub.auth.audit import ActingUser
from hub.clock import localtime
from office.kit.changes import change
from office.kit.database.engine import open_office
from office.kit.files.content import save_file
from office.kit.jobs.tables import jobs
from office.kit.rights.tables import unit
from office.kit.search.index import index
from office.sessions.documents.tables import pages, renditions
from tests.hub.record.records import everything
from tests.hub.served import Hub, a_hub
from tests.nghitruong.cli.typed import asked
from tests.support.servers import Postgres, running

CLERK = ActingUser("C1", "127.0.0.1")
DAYS = (["work"] * 4 + ["sitting"] + ["idle"] * 2) * 2
FORTNIGHT = [kind if 8 <= hour < 16 else "idle" for kind in DAYS for hour in range(24)]
SAMPLE = ["work", "idle", "sitting", "work", "idle", "work"]
DOCUMENTS = 100
EDITS = 20  # in a working hour
FAT_CLUSTER = 32 << 10


class Council:
    """An office with a register of one row for every five pages, and five sittings."""

    def __init__(self, hub: Hub, page_count: int) -> None:
        self.hub = hub
        self.database = hub.doors.settings.database_url
        self.office = open_office(hub.data, self.database)
        self._chance = Random(1)
        self._sessions = 0
        self._pages_an_hour = max(2, page_count // 500)
        self._rows: list[int] = []
        self._edit(added=page_count // 5, changed=0)
        for _ in range(DOCUMENTS):
            self._add_document(page_count // DOCUMENTS)
        for _ in range(5):
            self._hold_sitting()
        with write(self.office) as connection:
            connection.execute(jobs.insert(), [{"kind": "a", "args": {}, "state": "done"}] * 30)

    def pass_hour(self, kind: str) -> None:
        with write(self.office) as connection:  # periodic jobs run at night too
            connection.execute(jobs.update().values(updated_at=self.hub.clock.now()))
        if kind != "idle":
            self._add_document(self._pages_an_hour)
            self._edit(added=5, changed=EDITS)
            self.hub.all_cookies(f"A{number}" for number in range(5))
        if kind == "sitting":
            self._hold_sitting()

    def size(self) -> int:
        if self.database:
            with self.office.connect() as connection:
                return int(
                    connection.execute(
                        select(func.pg_database_size(func.current_database()))
                    ).scalar_one()
                )
        truncate_wal(self.office)
        truncate_wal(self.hub.engine)
        return room(self.hub.data, 1)

    def _edit(self, added: int, changed: int) -> None:
        now = self.hub.clock.now()
        fixed = {
            "kind": "commune",
            "name_order": "",
            "identity": "",
            "first_day": localtime(now).date(),
        }
        with change(self.office, CLERK, now) as tx:
            for name in self._chance.choices(sentences(), k=added):
                self._rows.append(tx.insert(unit, name=name, words=name, **fixed))
        for row in self._chance.sample(self._rows, changed):
            with change(self.office, CLERK, now) as tx:
                tx.update(unit, row, name=self._chance.choice(sentences()))

    def _add_document(self, count: int) -> None:
        content = io.BytesIO(self._chance.randbytes(2000 * count))
        file = save_file(self.office, self.hub.doors.settings, content, self.hub.clock.now())
        same = {"width": 1, "height": 1, "scanned": False, "picture": file, "thumbnail": file}
        with write(self.office) as connection:
            new = renditions.insert().values(name="bao-cao.pdf", state="ready", pages=count)
            rendition = connection.scalar(new.returning(renditions.c.id))
            insert = pages.insert().values(rendition=rendition, **same).returning(pages.c.id)
            rows = [self._page(number + 1) for number in range(count)]
            for page in connection.scalars(insert, rows).all():
                index(connection, pages, page)

    def _page(self, number: int) -> dict[str, object]:
        text = page_text(self._chance)
        boxes = [
            [
                (word, self._chance.getrandbits(13), 300 * row, 90 * len(word), 140)
                for word in line.split()
            ]
            for row, line in enumerate(text.splitlines())
        ]
        return {"number": number, "text": text, "paragraphs": boxes}

    def _hold_sitting(self) -> None:
        self._sessions += 1
        record = everything()
        ballots = [
            {"meeting": self._sessions, "vote": vote, "random": random, "choice": choice}
            for vote, box in record.boxes.items()
            for random, choice in box.counted
        ]
        with write(self.hub.engine) as connection:
            journal.append(connection, self._sessions, record.rows)
            connection.execute(counted_ballot.insert(), ballots)


def room(folder: Path, cluster: int) -> int:
    """Return the bytes that a folder takes on a disk with such clusters."""
    return sum(-(-path.stat().st_size // cluster) * cluster for path in folder.rglob("*"))


def run(*arguments: str | Path, database: str = "") -> str:
    result = asked(*arguments, "--json", DATABASE_URL=database)
    if result.returncode or result.stderr:
        raise Unable(result.stderr)
    return result.stdout


def fortnight(
    folder: Path, page_count: int, hours: list[str], database: str = ""
) -> dict[str, float]:
    stick = folder / "stick"
    stick.mkdir(parents=True)
    sizes = []
    seconds = []
    copies = []
    with a_hub(folder / "data", DATABASE_URL=database) as hub:
        council = Council(hub, page_count)
        for kind in ("idle", *hours):
            council.pass_hour(kind)
            began = time.process_time()
            copies.append(
                run("backup", stick, "--keep", "336", "--data", hub.data, database=database)
            )
            seconds.append(time.process_time() - began)
            sizes.append((council.size(), room(stick, 4096), room(stick, FAT_CLUSTER)))
            print(page_count, kind, *sizes[-1], file=sys.stderr)
        council.office.dispose()
    run("verify", "--data", json.loads(copies[1])["copy"])
    data, stored, on_fat = (at_the_end(hours, series) for series in zip(*sizes, strict=True))
    return {
        "hours_run": len(hours),
        "data_mb": round(data / 1e6, 1),
        "backups_mb": round(stored / 1e6, 1),
        "ratio": round(stored / data, 2),
        "ratio_32k_clusters": round(on_fat / data, 2),
        "backup_cpu_seconds": round(median(seconds), 1),
    }


def at_the_end(hours: list[str], sizes: tuple[int, ...]) -> float:
    """Return the size after a fortnight. It is the last size if all hours were run."""
    growth = defaultdict(list)
    for kind, before, after in zip(hours, sizes, sizes[1:], strict=False):
        growth[kind].append(after - before)
    return sizes[0] + sum(mean(growth[kind]) for kind in FORTNIGHT)


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    hours = SAMPLE if quick else FORTNIGHT
    figures: dict[str, object] = {"sqlite_500_pages": fortnight(folder / "small", 500, hours)}
    with running(Postgres()) as postgres:
        database = postgres.new_database("hub")
        figures["postgres_1000_pages"] = fortnight(folder / "shared", 1000, hours, database)
    return figures | {"sqlite_10000_pages": fortnight(folder / "large", 10_000, hours)}
