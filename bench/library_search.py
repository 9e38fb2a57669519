"""How fast a tablet's question to 10,000 acts is answered, on SQLite and PostgreSQL.

This is the timed part of `python -m bench library`, alone. The acts take many minutes to import,
so the runs of a series share them, and `BENCH_KEPT_DATA=FOLDER` keeps them for later series.
"""

import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from bench import library
from bench import library_data as data
from bench.ballots import council, opening
from bench.documents import QUICK_SHARE
from bench.office import VOTERS
from bench.pages import KEPT_DATA
from bench.search_pg import BYTE_ORDER, DEBIAN_DEFAULTS
from hub.settings import Settings
from tests.hub.served import a_hub
from tests.support.servers import START_SECONDS, Postgres, running

DATABASE = "large"
QUICK_BUILD = {"fsync": "off", "maintenance_work_mem": "1GB"}  # not while questions are timed


def measure(folder: Path, *, quick: bool, source: Path = library.SOURCE) -> dict[str, object]:
    library.check_inputs(source)
    count = library.IMPORTED // (QUICK_SHARE if quick else 1)
    figures: dict[str, object] = {}
    for database in ("sqlite", "postgres"):
        kept = Path(os.environ.get(KEPT_DATA, folder)) / f"{database}-{count}"
        if not kept.exists():
            build(
                kept, database, data.write_acts(source, folder / f"{database}-acts", range(count))
            )
        with installation(folder / database, database, kept) as (settings, _):
            figures[database] = _time_questions(settings, library.timed_questions(source))
    return figures | {"bars": library.SEARCH_BARS}


def build(kept: Path, database: str, acts: Path) -> None:
    """Import the acts, multiply and encode them, and leave the installation in `kept`."""
    print(f"{database}: importing into {kept}", file=sys.stderr)
    unfinished = kept.with_name(f"{kept.name}.{os.getpid()}")
    with installation(unfinished / "hub", database) as (settings, postgres):
        with a_hub(settings.data_dir, DATABASE_URL=settings.database_url) as hub:
            hub.prepare(council(VOTERS), *opening(VOTERS))
        with library.opened(settings) as office:
            with data.indexed_afterwards(office):
                library.run_command(settings, "import", acts)
                data.copy_acts(office, library.COPIES)
            library.add_random_vectors(office, settings)
        if postgres:
            postgres.save(unfinished / "postgres")
    unfinished.rename(kept)


@contextmanager
def installation(
    folder: Path, database: str, kept: Path | None = None
) -> Iterator[tuple[Settings, KeptPostgres | None]]:
    """Give an empty installation, or a copy of a kept one."""
    if kept:
        _copy(kept / "hub", folder)
    if database == "sqlite":
        yield Settings(data_dir=folder), None
        return
    postgres = KeptPostgres(kept and kept / "postgres")
    with running(postgres):
        url = postgres.address(DATABASE) if kept else postgres.new_database(DATABASE, BYTE_ORDER)
        yield Settings(data_dir=folder, database_url=url), postgres


class KeptPostgres(Postgres):
    """A server that can save its files, or begin with saved ones."""

    def __init__(self, saved: Path | None) -> None:
        self._saved = saved
        super().__init__(None, **DEBIAN_DEFAULTS, **({} if saved else QUICK_BUILD))

    def save(self, folder: Path) -> None:
        """Stop the server and copy its files."""
        assert self.process is not None
        # Autovacuum does this within minutes of an import, and should not do it during a run.
        self._run("vacuumdb", "--analyze", "--dbname", self.address(DATABASE))
        self.process.send_signal(signal.SIGINT)
        self.process.wait(START_SECONDS)
        _copy(self.data, folder)

    def _make(self) -> None:
        if self._saved:
            _copy(self._saved, self.data)
        else:
            super()._make()


def _time_questions(settings: Settings, questions: list[str]) -> dict[str, float]:
    with a_hub(settings.data_dir, DATABASE_URL=settings.database_url) as hub:
        return library.time_searches("search_with_model", hub.start(), questions)


def _copy(source: Path, copy: Path) -> None:
    """Copy a folder with its owners and links, and write it out before anything is timed."""
    subprocess.run(["cp", "-a", source, copy], check=True, timeout=library.COMMAND_SECONDS)
    os.sync()
