"""Takes a backup of a record that may be served meanwhile, and proves it from the copy alone."""

from __future__ import annotations

import sqlite3
from contextlib import closing, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING

from sqlalchemy.exc import DBAPIError

from db.damage import damage_in
from db.engine import LIVE_FILE, reading_engine
from hub.record.backups import HEADS, PART, UNPROVEN, beside, enlist, remove, settle
from hub.record.dump import dump, read_back
from hub.record.folder import Place, prove_all
from hub.record.replay import Misfit

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator

    from hub.record.proof import Proven

    Heads = dict[int, Proven]

PRIVATE = 0o700
SETTINGS = "settings.toml"


class NotWritten(Exception):
    """Something can't be written to a folder; `cause` says why."""

    def __init__(self, folder: Path, cause: Exception) -> None:
        super().__init__(f"{folder}: {cause}")
        self.folder = folder
        self.cause = cause


class NotTheSame(Exception):
    """What was written to a folder can't be read back, though the record is sound."""

    def __init__(self, folder: Path) -> None:
        super().__init__(str(folder))
        self.folder = folder


def take(
    record: Place, wanted: Path, write: Callable[[Path], None], told: Callable[[Heads], str]
) -> Heads:
    """Write a copy, prove it, put its digests beside it, then give it the name wanted.

    Where the record itself is unfit Misfit is raised, and the copy, which may be all there is, is
    kept under a name that tells so.
    """
    part = wanted.with_name(wanted.name + PART)
    try:
        for _ in range(2):
            write(part)
            try:
                proven = proven_copy(part)
            except (Misfit, DBAPIError):
                _prove_the_record(record, part, beside(wanted, UNPROVEN))
                remove(part)  # it was taken while a hub was tidying up, or the medium is bad
            else:
                _give_name(part, wanted, told(proven))
                return proven
        raise NotTheSame(wanted.parent)
    finally:
        remove(part)


def _give_name(part: Path, wanted: Path, heads: str) -> None:
    """Let it be seen as a good copy, now that all of it is on the disk."""
    try:
        beside(wanted, HEADS).write_text(heads, encoding="utf-8")
        settle([beside(wanted, HEADS)])
        enlist(wanted)
        part.rename(wanted)
        settle([wanted.parent])
    except OSError as failure:
        remove(beside(wanted, HEADS))
        raise NotWritten(wanted.parent, failure) from failure


def _prove_the_record(record: Place, part: Path, unproven: Path) -> None:
    """Raise the record's own Misfit, if it has one, and keep the copy for what it is."""
    try:
        prove_all(record)
    except Misfit:
        remove(unproven)
        part.rename(unproven)
        raise


def copy_file(data: Path, part: Path) -> None:
    """Copy the record's file as it is at one moment; nobody who writes to it waits."""
    try:
        part.mkdir(PRIVATE)
        given = data / SETTINGS
        if given.is_file():
            (part / SETTINGS).write_bytes(given.read_bytes())
    except OSError as failure:
        raise NotWritten(part.parent, failure) from failure
    try:
        copy_record(data, part / LIVE_FILE)
    except sqlite3.OperationalError as failure:
        raise NotWritten(part.parent, failure) from failure
    _settle(part, *part.iterdir())


def copy_record(data: Path, file: Path) -> None:
    """Write a new file from its namesake in a folder, which is only read; Misfit if damaged."""
    try:
        _write_anew(data, file)
    except (sqlite3.DatabaseError, MemoryError) as failure:
        # Led astray by a damaged page, SQLite says "disk is full" of a disk that has room.
        if told := damage_in(data, name=file.name):
            raise Misfit(0, "file", told=told) from failure
        if isinstance(failure, sqlite3.OperationalError | MemoryError):
            raise
        raise Misfit(0, "file", told=str(failure)) from failure


def _write_anew(data: Path, file: Path) -> None:
    engine = reading_engine(data, name=file.name)
    with closing(engine.raw_connection()) as connection:
        asked = connection.cursor()
        asked.execute("PRAGMA query_only = OFF")  # or it would not even write elsewhere
        asked.execute("VACUUM INTO ?", (str(file.absolute()),))


def copy_database(address: str, part: Path) -> None:
    """Copy a database with PostgreSQL's own tool."""
    try:
        dump(address, part)
    except OSError as failure:
        raise NotWritten(part.parent, failure) from failure
    _settle(part)


def _settle(*paths: Path) -> None:
    try:
        settle(paths)
    except OSError as failure:
        raise NotWritten(paths[0].parent, failure) from failure


def proven_copy(copy: Path, *, thorough: bool = False) -> Heads:
    """Prove a copy from nothing but itself."""
    with readable(copy) as folder:
        return prove_all(Place(reading_engine(folder), folder / "keys"), thorough=thorough)


@contextmanager
def readable(copy: Path) -> Iterator[Path]:
    """Give a folder in which a copy can be read as a record."""
    if copy.is_dir():
        yield copy
        return
    with TemporaryDirectory(prefix="nghitruong-") as folder:
        try:
            read_back(copy, Path(folder))
        except (sqlite3.Error, DBAPIError, OSError) as failure:
            raise NotWritten(Path(folder).parent, failure) from failure
        yield Path(folder)
