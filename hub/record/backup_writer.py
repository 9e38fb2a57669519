"""Takes a backup of a record that may be served meanwhile, and proves it from the copy alone."""

import sqlite3
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path
from tempfile import TemporaryDirectory

from sqlalchemy.exc import DBAPIError

from db.engine import LIVE_FILE, read_only_engine
from db.integrity import find_corruption
from hub import progress
from hub.record.backups import (
    HEADS,
    PART,
    UNPROVEN,
    append_to_index,
    remove,
    sibling_path,
    sync_to_disk,
)
from hub.record.dump import dump, read_back
from hub.record.folder import LEFT_BEHIND, RecordLocation, verify_sessions
from hub.record.proof import VerifiedSession
from hub.record.replay import VerificationError

type Heads = dict[int, VerifiedSession]

PRIVATE = 0o700
MAX_ATTEMPTS = 5
SETTINGS = "settings.toml"


class BackupWriteError(Exception):
    """Something can't be written to a folder; `cause` says why."""

    def __init__(self, folder: Path, cause: Exception) -> None:
        super().__init__(f"{folder}: {cause}")
        self.folder = folder
        self.cause = cause


class BackupMismatch(Exception):
    """What was written to a folder can't be read back, though the record is sound."""

    def __init__(self, folder: Path) -> None:
        super().__init__(str(folder))
        self.folder = folder


def take_backup(
    record: RecordLocation,
    wanted: Path,
    write: Callable[[Path], None],
    told: Callable[[Heads], str],
) -> Heads:
    """Write a copy, prove it, put its digests beside it, then give it the name wanted.

    Where the record itself is unfit Misfit is raised, and the copy, which may be all there is, is
    kept under a name that tells so.
    """
    part = wanted.with_name(wanted.name + PART)
    try:
        mismatches = 0
        for _ in range(MAX_ATTEMPTS):
            write(part)
            try:
                proven = verify_copy(part)
            except (VerificationError, DBAPIError) as failure:
                _prove_the_record(record, part, sibling_path(wanted, UNPROVEN))
                remove(part)  # it was taken while a hub was tidying up, or the medium is bad
                mismatches += getattr(failure, "what", "") not in LEFT_BEHIND
            else:
                _give_name(part, wanted, told(proven))
                return proven
            if mismatches == 2:
                break
        raise BackupMismatch(wanted.parent)
    finally:
        remove(part)


def _give_name(part: Path, wanted: Path, heads: str) -> None:
    """Let it be seen as a good copy, now that all of it is on the disk."""
    try:
        sibling_path(wanted, HEADS).write_text(heads, encoding="utf-8")
        sync_to_disk([sibling_path(wanted, HEADS)])
        append_to_index(wanted)
        part.rename(wanted)
        sync_to_disk([wanted.parent])
    except OSError as failure:
        remove(sibling_path(wanted, HEADS))
        raise BackupWriteError(wanted.parent, failure) from failure


def _prove_the_record(record: RecordLocation, part: Path, unproven: Path) -> None:
    """Raise the record's own Misfit, if it has one, and keep the copy for what it is."""
    try:
        verify_sessions(record)
    except VerificationError:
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
        raise BackupWriteError(part.parent, failure) from failure
    try:
        copy_record(data, part / LIVE_FILE)
    except sqlite3.OperationalError as failure:
        raise BackupWriteError(part.parent, failure) from failure
    _settle(part, *part.iterdir())


@progress.step("progress.copy")
def copy_record(data: Path, file: Path) -> None:
    """Write a new file from its namesake in a folder, which is only read; Misfit if damaged."""
    try:
        _write_anew(data, file)
    except (sqlite3.DatabaseError, MemoryError) as failure:
        # Led astray by a damaged page, SQLite says "disk is full" of a disk that has room.
        if message := find_corruption(data, name=file.name):
            raise VerificationError(0, "file", told=message) from failure
        if isinstance(failure, sqlite3.OperationalError | MemoryError):
            raise
        raise VerificationError(0, "file", told=str(failure)) from failure


def copy_pages(data: Path, file: Path) -> None:
    """Like `copy_record`, but every page keeps its place, so that backups share most of them.

    Not for the live tables: the layout of a page shows in which order its ballots were stored.
    """
    with suppress(sqlite3.DatabaseError):
        with (
            closing(read_only_engine(data, name=file.name).raw_connection()) as source,
            closing(sqlite3.connect(file)) as target,
        ):
            source.execute("BEGIN")
            source.execute("PRAGMA schema_version")  # times out; `backup` would wait for ever
            target.execute("PRAGMA locking_mode = EXCLUSIVE")  # needs no shared memory on the disk
            source.backup(target)
            target.execute("PRAGMA journal_mode = DELETE")
        if not find_corruption(file.parent, name=file.name):
            return
    for leftover in file.parent.glob(f"{file.name}*"):
        remove(leftover)
    copy_record(data, file)  # it rebuilds a damaged index, and names any other failure


def _write_anew(data: Path, file: Path) -> None:
    engine = read_only_engine(data, name=file.name)
    with closing(engine.raw_connection()) as connection:
        asked = connection.cursor()
        asked.execute("PRAGMA query_only = OFF")  # or it would not even write elsewhere
        asked.execute("VACUUM INTO ?", (str(file.absolute()),))


@progress.step("progress.copy")
def copy_database(address: str, part: Path) -> None:
    """Copy a database with PostgreSQL's own tool."""
    try:
        dump(address, part)
    except OSError as failure:
        raise BackupWriteError(part.parent, failure) from failure
    _settle(part)


def _settle(*paths: Path) -> None:
    try:
        sync_to_disk(paths)
    except OSError as failure:
        raise BackupWriteError(paths[0].parent, failure) from failure


def verify_copy(copy: Path, *, thorough: bool = False) -> Heads:
    """Prove a copy from nothing but itself."""
    with readable(copy) as folder:
        return verify_sessions(
            RecordLocation(read_only_engine(folder), folder / "keys"), thorough=thorough
        )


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
            raise BackupWriteError(Path(folder).parent, failure) from failure
        yield Path(folder)
