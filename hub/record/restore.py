"""Puts a backup back: proven first, then in its place whole, beside what was there before."""

import sqlite3
from contextlib import suppress
from datetime import datetime
from pathlib import Path

from sqlalchemy.exc import DBAPIError

from db.box import sealed_ballot
from db.box_keys import BoxName, KeyFolder
from db.engine import LIVE_FILE, OFFICE_FILE, live_engine, read_only_engine
from db.migrate import upgrade
from hub import progress
from hub.journal_repair import record_restore
from hub.record import backups, disks
from hub.record.backup_writer import SETTINGS, BackupWriteError, Heads, copy_record
from hub.record.dump import read_back
from hub.record.folder import RecordLocation, sessions, verify_sessions
from hub.record.integrity import check_version

ENDS = ("", "-wal", "-shm", "-journal")


def find_backup(source: Path) -> Path | None:
    """Return the backup that is meant: itself, its file, or the newest in a folder of them."""
    if backups.is_packed(source) or backups.is_encrypted(source):
        return source
    if source.is_dir():
        if (source / LIVE_FILE).is_file():
            return source
        known = backups.list_backups(source)
        return known[-1].path if known else None
    if source.name == LIVE_FILE and (source.is_file() or backups.is_packed(source.parent)):
        return source.parent
    return source if backups.is_dump(source) else None


def find_on_disk(top: Path) -> list[Path]:
    """Return the newest backup of each folder on a disk, the newest first."""
    found: list[backups.Backup] = []
    for folder in disks.backup_folders(top):
        with suppress(OSError):
            found += backups.complete_backups(folder)[-1:]
    return [backup.path for backup in sorted(found, reverse=True)]


def has_links(backup: Path) -> bool:
    """A link could lead to any file of this machine."""
    return backup.resolve() != backup or any(file.is_symlink() for file in backup.glob("*"))


@progress.step("progress.copy")
def stage(copy: Path, folder: Path) -> Heads:
    """Write a backup into an empty folder, as this version would, and prove it there."""
    try:
        _write(copy, folder)
    except (sqlite3.OperationalError, OSError) as failure:
        raise BackupWriteError(folder.parent, failure) from failure
    return verify_sessions(RecordLocation(read_only_engine(folder), folder / "keys"))


def _write(copy: Path, folder: Path) -> None:
    if copy.is_dir():
        with read_only_engine(copy).connect() as connection:
            check_version(connection)
        copy_record(copy, folder / LIVE_FILE)
    else:
        read_back(copy, folder)
    engine = live_engine(folder)
    upgrade(engine)
    record_restore(engine)
    engine.dispose()


def is_taken(data: Path) -> bool:
    """Say whether a folder holds anything that would be missed."""
    if not (data / LIVE_FILE).exists():
        return False
    try:
        return bool(sessions(RecordLocation(read_only_engine(data), data / "keys")))
    except DBAPIError:
        return True  # perhaps somebody can still read it


def install_record(staged: Path, copy: Path, data: Path) -> Path | None:
    """Put a staged record into its folder; return where the one before it is kept, if any."""
    aside = place_aside(data, backups.hour_now())
    files = [file + end for file in (OFFICE_FILE, LIVE_FILE) for end in ENDS]
    for file in files:
        _move(data / file, aside)
    for file in files:
        _move(staged / file, data)
    given = copy / SETTINGS
    if given.is_file() and not (data / SETTINGS).exists():
        (data / SETTINGS).write_bytes(given.read_bytes())
    for name in _useless(data):
        _move(data / "keys" / f"box-{name.meeting}-{name.vote}.key", aside)
    backups.sync_to_disk([data / LIVE_FILE, data])
    return aside if aside.exists() else None


def place_aside(data: Path, now: datetime) -> Path:
    """Return where a replaced record is kept; a clock may show the same time twice."""
    plain = f"before-{now.strftime(backups.STAMP)}"
    aside, again = data / plain, 0
    while aside.exists():
        again += 1
        aside = data / f"{plain}-{again}"
    return aside


def _useless(data: Path) -> set[BoxName]:
    """Return the boxes that have a key here and no ballots in the record it opens."""
    with read_only_engine(data).connect() as connection:
        rows = connection.execute(
            sealed_ballot.select()
            .with_only_columns(sealed_ballot.c.meeting, sealed_ballot.c.vote)
            .distinct()
        )
        return KeyFolder(data / "keys").names() - {BoxName(*row) for row in rows}


def _move(file: Path, aside: Path) -> None:
    if file.exists():
        aside.mkdir(mode=0o700, exist_ok=True)
        file.rename(aside / file.name)
