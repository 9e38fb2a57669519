"""Fills a council, does its heavy work, and prints each kind's longest write transaction as JSON.

`locks.py` also runs this in earlier commits, so it imports only what they have too.
"""

from __future__ import annotations

import gc
import json
import random
import sys
from concurrent.futures import ProcessPoolExecutor
from contextlib import suppress
from functools import partial
from multiprocessing import get_context
from pathlib import Path
from time import perf_counter, thread_time
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any

from sqlalchemy import event

from bench import petitions, tasks
from db.engine import write
from hub import settings
from hub.clock import machine_time
from nghitruong.__main__ import GC_THRESHOLD
from nghitruong.demo.office.registers import CLERK
from office.documents.pipeline.traces import overwrite_deleted
from office.kit.database.engine import open_office
from office.kit.jobs import Job
from office.kit.jobs.kinds import Interrupted
from office.kit.registry import job_kinds
from office.publishing import views
from office.publishing.petitions.offers import KIND

if TYPE_CHECKING:
    from sqlalchemy import Connection, Engine

    from office.kit.jobs import JobKind

PETITIONS, LETTERS, TASKS, PAGES = 5_000, 1_000, 3_000, 50_000
WORDS, WORDS_A_PAGE = 6_000, 300
DAYS_LATER = (0, 45, 6 * 365)  # when deadlines, and then retention periods, have passed
DAY = 86_400 * 10**6
JOB_SECONDS = 5  # of CPU, after which a job's further transactions would only repeat
LEFT_OUT = ("backups.", "exchange.", "redaction.", "transcripts.")  # need other programs


class Holds:
    """Keeps the longest write transaction of each `work`: milliseconds, CPU and statements."""

    def __init__(self, office: Engine) -> None:
        self.work = ""
        self.longest: dict[str, tuple[int, int, int]] = {}
        self._began: tuple[float, float] | None = None
        self._statements = 0
        event.listen(office, "after_cursor_execute", self._on_statement)
        event.listen(office, "checkin", self._on_release)  # after the commit and its checkpoint

    def _on_statement(self, connection: Connection, _: object, statement: str, *__: object) -> None:
        self._statements += 1
        if statement == "BEGIN IMMEDIATE":
            self._began, self._statements = (perf_counter(), thread_time()), 0
            connection.info["writes"] = True

    def _on_release(self, _: object, record: Any) -> None:
        if record.info.pop("writes", False) and self._began:
            wall, cpu = perf_counter() - self._began[0], thread_time() - self._began[1]
            hold = round(1000 * wall), round(1000 * cpu), self._statements
            self.longest[self.work] = max(hold, self.longest.get(self.work, hold))


def add_pages(office: Engine, count: int) -> None:
    """Add a full-text index of made-up pages, which an erasure rewrites like the product's own."""
    chance, words = random.Random(3), [f"t{number}" for number in range(WORDS)]
    with write(office) as connection:
        connection.exec_driver_sql("CREATE VIRTUAL TABLE made_pages USING fts5(terms, content='')")
        for _ in range(count):
            page = " ".join(chance.choices(words, k=WORDS_A_PAGE))
            connection.exec_driver_sql("INSERT INTO made_pages VALUES (?)", (page,))


def publish_petitions(office: Engine) -> None:
    """Publish them in one action, though the overview lists only 50 on a page."""
    site = SimpleNamespace(office=office)
    request: Any = SimpleNamespace(site=site, acting_user=CLERK, now=machine_time(), form={})
    offers = list(KIND.offers(request))
    seen = {offer.key: offer.draft.digest for offer in offers if offer.draft}
    views._publish(request, KIND, offers, seen, seen)


def run_job(office: Engine, chosen: settings.Settings, kind: JobKind, now: int) -> None:
    deadline = thread_time() + JOB_SECONDS

    def progress(*_: int) -> None:
        if thread_time() > deadline:
            raise Interrupted

    job: Job[Any] = Job(
        id=0,
        args={},
        owner=None,
        done=0,
        now=now,
        office=office,
        settings=chosen,
        progress=progress,
    )
    with suppress(Interrupted):
        kind.run(job)


def main(folder: Path, share: int) -> None:
    gc.set_threshold(GC_THRESHOLD)
    chosen = settings.load(folder, {"NGHITRUONG_TLS": "false"})
    for fill in (
        partial(petitions.fill, chosen, PETITIONS // share, LETTERS // share),
        partial(tasks.fill, chosen, TASKS // share),
    ):
        with ProcessPoolExecutor(1, get_context("fork")) as apart:  # each locks the folder for good
            apart.submit(fill).result()
    office = open_office(folder)
    add_pages(office, PAGES // share)
    holds = Holds(office)
    for holds.work, work in (("publishing", publish_petitions), ("erasing", overwrite_deleted)):
        work(office)
    periodic = [it for it in job_kinds().values() if it.every and not it.name.startswith(LEFT_OUT)]
    for days in DAYS_LATER:
        for kind in periodic:
            holds.work = kind.name
            run_job(office, chosen, kind, machine_time() + days * DAY)
    print(json.dumps(holds.longest))


if __name__ == "__main__":
    main(Path(sys.argv[1]), int(sys.argv[2]))
