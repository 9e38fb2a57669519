"""Find and open the data that may be newer than a backup. None of it is changed."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from sqlalchemy import Connection

from db.engine import LIVE_FILE, OFFICE_FILE, read_only_engine
from hub.auth.keys import Key
from hub.record.dump import read_back
from hub.record.installations import backups_of, owners
from hub.record.packing import unpacked
from hub.settings import Settings
from office.kit.database.backup import extract


class DataSource(NamedTuple):
    """A data folder that nobody needs to serve, or a database."""

    folder: Path
    database_url: str = ""

    def has(self, file: str) -> bool:
        return bool(self.database_url) or (self.folder / file).exists()

    @contextmanager
    def connect(self, file: str) -> Iterator[Connection]:
        """Open `LIVE_FILE` or `OFFICE_FILE`, or the database that holds the tables of both."""
        engine = read_only_engine(self.folder, self.database_url, file, idle=True)
        try:
            with engine.connect() as connection:
                yield connection
        finally:
            engine.dispose()


def replaced_places(settings: Settings) -> list[DataSource]:
    """Return what earlier restores have set aside here, and then what this one replaces."""
    data = settings.data_dir.resolve()
    folders = [data]
    if settings.on_province_server:  # it restores beside a council's folder, and swaps them
        council = data.parent
        lost = council.parent.parent.glob(f"before-restore-*/councils/{council.name}/data")
        folders = [*sorted(lost), *sorted(council.glob("data-before-*")), council / "data", data]
    with_asides = (found for one in folders for found in (*sorted(one.glob("before-*")), one))
    places = [DataSource(folder) for folder in dict.fromkeys(with_asides)]
    places += [DataSource(data, settings.database_url)] if settings.database_url else []
    return [place for place in places if place.has(LIVE_FILE) or place.has(OFFICE_FILE)]


def later_backups(backup: Path) -> list[Path]:
    """Return the backups that the same installation made after this one, the newest last."""
    backup = backup.resolve()
    found = owners(backup.parent)
    owner = next((found[known] for known in found if known.path == backup), None)
    paths = [known.path for known in backups_of(owner, found)] if owner else []
    return paths[paths.index(backup) + 1 :] if backup in paths else []


@contextmanager
def open_backup(backup: Path, key: Key | None) -> Iterator[DataSource]:
    with unpacked(backup, key) as whole, TemporaryDirectory(prefix="nghitruong-") as scratch:
        if not whole.is_dir():
            read_back(whole, Path(scratch))
            extract(whole, Path(scratch))
        yield DataSource(whole if whole.is_dir() else Path(scratch))
