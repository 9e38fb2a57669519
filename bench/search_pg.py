"""The same searches in the same 200,000 pages, on PostgreSQL and on SQLite in turn, over HTTP."""

import io
from contextlib import ExitStack
from pathlib import Path
from random import Random
from statistics import median

import httpx
import psycopg

from bench.documents import ARCHIVE, QUICK_SHARE
from bench.documents_made import PAGES, load_archive
from bench.documents_search import searches
from bench.office import times_of
from bench.rounds import Unable
from office.kit.database.engine import open_office
from office.kit.files.content import save_file
from tests.hub.served import Hub, a_hub
from tests.support.servers import Postgres, running

PASSES, ROUNDS, QUICK_ROUNDS = 5, 15, 5
DEBIAN_DEFAULTS = {"shared_buffers": "128MB", "max_wal_size": "1GB"}
# The index is built with fewer calls to the C library. A search only tests terms for equality.
BYTE_ORDER = "TEMPLATE template0 LC_COLLATE 'C'"
BARS = {"x_sqlite": 1.5, "p95_x_sqlite": 1.5}


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    """Return the medians of five passes. A quick run has a tenth of the pages."""
    count = ARCHIVE // QUICK_SHARE if quick else ARCHIVE
    with ExitStack() as stack:
        postgres = stack.enter_context(running(Postgres(None, **DEBIAN_DEFAULTS)))
        database = postgres.new_database("hub", BYTE_ORDER)
        hubs = [
            stack.enter_context(a_hub(folder / "postgres", DATABASE_URL=database)),
            stack.enter_context(a_hub(folder / "sqlite")),
        ]
        _fill(hubs, count)
        with psycopg.connect(database, autocommit=True) as connection:
            connection.execute("VACUUM ANALYZE")  # as autovacuum does while an archive grows
        figures = compare_searches(hubs, count, QUICK_ROUNDS if quick else ROUNDS)
    return {**figures, "bars": BARS, "pages": count * PAGES}


def _fill(hubs: list[Hub], count: int) -> None:
    offices = [open_office(hub.data, hub.doors.settings.database_url) for hub in hubs]
    for hub, office in zip(hubs, offices, strict=True):
        hub.prepare()
        picture = save_file(office, hub.doors.settings, io.BytesIO(b"RIFF"), 0)
    load_archive(offices, count, picture)
    for office in offices:
        office.dispose()


def compare_searches(hubs: list[Hub], count: int, rounds: int) -> dict[str, float]:
    chance = Random(3)
    with ExitStack() as stack:
        tablets = [
            stack.enter_context(
                httpx.Client(base_url=hub.start().url, cookies=hub.cookies("A5"), timeout=60)
            )
            for hub in hubs
        ]
        passes = [
            _one_pass(tablets, [ask for _ in range(rounds) for _, ask in searches(chance, count)])
            for _ in range(PASSES)
        ]
    return {name: round(median(one[name] for one in passes), 2) for name in passes[0]}


def _one_pass(tablets: list[httpx.Client], queries: list[dict[str, str]]) -> dict[str, float]:
    took: tuple[list[float], list[float]] = [], []
    for query in queries:
        found = []
        for tablet, times in zip(tablets, took, strict=True):
            answer = tablet.get("/shelf/search", params={"scope": "archive"} | query)
            found.append(answer.raise_for_status().json()["hits"])
            times.append(answer.elapsed.total_seconds() * 1e3)
        if found[0] != found[1]:
            raise Unable(f"the databases find different pages for {query}")
    figures = times_of("postgres", took[0]) | times_of("sqlite", took[1])
    return figures | {
        "x_sqlite": figures["postgres_ms"] / figures["sqlite_ms"],
        "p95_x_sqlite": figures["postgres_p95_ms"] / figures["sqlite_p95_ms"],
    }
