"""The office's share of `verify`, `backup`, `restore` and `copy`: all tables, and the stored files.

The copies in one folder share their files, in `nghitruong.files`: a fortnight of hourly copies
holds each scan once, also on a stick that knows no hard links.
"""

from __future__ import annotations

import hashlib
import shutil
import sqlite3
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory, TemporaryFile
from typing import TYPE_CHECKING

from sqlalchemy import select
from sqlalchemy.exc import DBAPIError

from db.engine import OFFICE_FILE, reading_engine, write
from hub.record import backups
from hub.record.dump import ToolFailed
from hub.record.moving import give_to_owner
from hub.record.replay import Misfit
from hub.record.taking import NotTheSame, NotWritten, copy_record
from office.kit.database.engine import open_office
from office.kit.database.migrate import applied
from office.kit.database.tables import changes
from office.kit.database.transfer import copy_tables, read_dump
from office.kit.database.verify import Verified, file_sizes, verify_files, verify_tables
from office.kit.files.content import is_intact, key_of
from office.kit.files.store import FolderStore, open_store

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from sqlalchemy import Engine

    from hub.settings import Settings
    from office.kit.files.store import Store

SHARED_FILES = "nghitruong.files"
MEGABYTE = 1 << 20
LEFT_FREE = MEGABYTE  # for what is written beside a copy when it is proven


def verify_office(store: Store, data: Path, database_url: str = "") -> Verified:
    """Check the office of a folder or database, and its files in a store; raise Misfit."""
    verified = _verify_tables(data, database_url)
    verify_files(verified, partial(is_intact, store))
    return verified


def verify_backup(copy: Path) -> Verified:
    """Check the office of a backup from nothing but the backup's folder."""
    with _readable(copy) as folder:
        return verify_extracted(copy, folder)


def verify_extracted(copy: Path, folder: Path) -> Verified:
    """Check a backup's office as a folder has it: no office at all would pass by itself."""
    verified = verify_office(store_of(copy), folder)
    if holds_more(copy, verified):
        raise Misfit(0, "office_lost")
    return verified


def holds_more(copy: Path, office: Verified) -> bool:
    """Say whether a backup was made with work in it that this office lacks."""
    head = backups.beside(copy.resolve(), backups.OFFICE)
    return head.is_file() and head.read_text("ascii", "replace").strip() not in office.digests


def store_of(copy: Path) -> FolderStore:
    """Return the files of a backup, or of a data folder that is restored from as if it were one."""
    own = copy / "files"
    return FolderStore(own if own.is_dir() else copy.resolve().parent / SHARED_FILES)


def add_to_backup(settings: Settings, part: Path, copy: Path) -> Verified:
    """Complete a copy of the record and check it; after Misfit it has all that could be read."""
    if not settings.database_url:
        extract(settings.data_dir, part)
    with _readable(part) as folder:
        sizes = _file_sizes(folder)
        _write_beside(copy, backups.FILES, "\n".join(sizes))
        lost = _back_up_files(open_store(settings), store_of(part), sizes)
        try:
            verified = _verify_tables(folder)
        except Misfit as misfit:
            _verify_tables(settings.data_dir, settings.database_url)  # is the original at fault?
            raise NotTheSame(part.parent) from misfit
    verify_files(verified, lambda digest: digest in sizes and digest not in lost)
    _write_beside(copy, backups.OFFICE, "".join(verified.digests[-1:]))
    return verified


def prune_files(folder: Path) -> None:
    """Remove the files that no copy lists, unless a copy is being written."""
    there = list((folder / SHARED_FILES).glob("*/*"))
    if any(folder.glob(f"nghitruong-*{backups.PART}")):
        return
    listings = folder.glob(f"nghitruong-*{backups.FILES}")
    listed = {digest for one in listings for digest in one.read_text("ascii", "replace").split()}
    for file in there:
        if file.name not in listed:
            backups.remove(file)


def extract(source: Path, folder: Path) -> None:
    """Write the office's tables of a folder or a dump into a folder, all or none; raise Misfit."""
    try:
        with _writing_to(folder.parent):
            if not source.is_dir():
                read_dump(source, folder)
            elif (source / OFFICE_FILE).exists():
                copy_record(source, folder / OFFICE_FILE)
                backups.settle([folder / OFFICE_FILE, folder])
    except (Misfit, ToolFailed) as damage:
        (folder / OFFICE_FILE).write_bytes(b"damaged")  # none at all would pass as an empty office
        told = damage.values["told"] if isinstance(damage, Misfit) else str(damage)
        raise Misfit(0, "office", told=told) from damage


def has_changes(data: Path, database_url: str = "") -> bool:
    """Say whether an office holds anybody's work."""
    with _reading(data, database_url) as engine:
        if engine is None:
            return False
        try:
            with engine.connect() as connection:
                first = select(changes.c.id).limit(1)
                return bool(applied(connection) and connection.scalar(first))
        except DBAPIError:
            return True  # perhaps somebody can still read it


def copy_files(source: Store, target: Settings, data: Path, database_url: str = "") -> None:
    """Give the target's store the files of an office that it lacks, as far as they are intact."""
    store = open_store(target)
    for digest in _file_sizes(data, database_url):
        if not is_intact(store, digest):
            _copy_file(source, store, digest, target.data_dir)


@contextmanager
def copying_office(
    store: Store, target: Settings, data: Path, database_url: str = ""
) -> Iterator[None]:
    """Copy files and tables; the tables are committed if what is done within goes well too."""
    old, new = open_office(data, database_url), open_office(target.data_dir, target.database_url)
    try:
        for engine in (old, new):
            with write(engine) as connection:
                give_to_owner(connection)
        copy_files(store, target, data, database_url)
        with write(old) as read, write(new) as written:  # a worker may still be running
            copy_tables(read, written)
            yield
    finally:
        old.dispose()
        new.dispose()


def _write_beside(copy: Path, end: str, content: str) -> None:
    if content:
        with _writing_to(copy.parent):
            backups.beside(copy, end).write_text(content, encoding="ascii")
            backups.settle([backups.beside(copy, end)])


def _back_up_files(source: Store, target: FolderStore, sizes: Mapping[str, int]) -> set[str]:
    """Return the files that the source has lost. None is copied unless all have room."""
    new = {one: size for one, size in sizes.items() if not _has_size(target, one, size)}
    if new:
        needed = sum(new.values()) + max(new.values()) + LEFT_FREE  # each passes a scratch file
        if (short := needed - shutil.disk_usage(target.root.parent).free) > 0:
            raise Misfit(0, "office_no_room", megabytes=str(short // MEGABYTE + 1))
    return {digest for digest in new if not _back_up_file(source, target, digest)}


def _has_size(store: FolderStore, digest: str, size: int) -> bool:
    """A file was read back when it was first copied; every hour after that its size must do."""
    file = store.root / key_of(digest)
    return file.is_file() and file.stat().st_size == size


def _back_up_file(source: Store, target: FolderStore, digest: str) -> bool:
    file = target.root / key_of(digest)
    with _writing_to(target.root.parent):
        if not _copy_file(source, target, digest, target.root.parent):
            return False
        backups.settle([file])
        if not is_intact(target, digest):
            file.unlink()
            raise NotTheSame(target.root.parent)
    return True


def _copy_file(source: Store, target: Store, digest: str, scratch: Path) -> bool:
    """Return whether the source gave the file intact; only the target's failures are raised."""
    with TemporaryFile(dir=scratch) as content:
        content.writelines(_as_far_as_readable(source, digest))
        content.seek(0)
        if hashlib.file_digest(content, "sha256").hexdigest() != digest:
            return False
        content.seek(0)
        target.put(key_of(digest), content)
    return True


def _as_far_as_readable(store: Store, digest: str) -> Iterator[bytes]:
    with suppress(OSError):
        yield from store.read(key_of(digest))


def _verify_tables(data: Path, database_url: str = "") -> Verified:
    with _reading(data, database_url) as engine:
        return Verified() if engine is None else verify_tables(engine, data)


def _file_sizes(data: Path, database_url: str = "") -> dict[str, int]:
    with _reading(data, database_url) as engine:
        if engine is None:
            return {}
        with engine.connect() as connection:
            return file_sizes(connection)


@contextmanager
def _reading(data: Path, database_url: str) -> Iterator[Engine | None]:
    """Give nothing for a folder whose office was never used."""
    engine = reading_engine(data, database_url, OFFICE_FILE)
    try:
        yield engine if database_url or (data / OFFICE_FILE).exists() else None
    finally:
        engine.dispose()


@contextmanager
def _readable(copy: Path) -> Iterator[Path]:
    if copy.is_dir():
        yield copy
        return
    with TemporaryDirectory(prefix="nghitruong-") as folder:
        extract(copy, Path(folder))
        yield Path(folder)


@contextmanager
def _writing_to(folder: Path) -> Iterator[None]:
    try:
        yield
    except (OSError, sqlite3.OperationalError, DBAPIError) as failure:
        raise NotWritten(folder, failure) from failure
