"""Verify, back up, restore and copy the office's tables and stored files.

Backups in one folder share their files in `nghitruong.files`. Two weeks of hourly backups therefore
store each scan once, even on a USB stick without hard links.

A backup is a folder with SQLite files, or a PostgreSQL dump. Two small text files (sidecars) lie
beside it: one lists the digests of its files, and one has the digest of its last logged change.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from sqlalchemy import Engine, select
from sqlalchemy.exc import DBAPIError

from db.engine import OFFICE_FILE, read_only_engine, write
from hub import progress
from hub.record import backups, encrypted_backups
from hub.record.backup_writer import BackupMismatch, copy_pages, copy_record
from hub.record.backups import SHARED_FILES
from hub.record.dump import ToolFailed
from hub.record.encryption import EncryptedFiles
from hub.record.replay import VerificationError
from hub.record.transfer import give_to_owner
from hub.settings import Settings
from office.kit.database.backup_files import FileCopier, copy_stored_file, write_errors
from office.kit.database.engine import open_office
from office.kit.database.migrate import applied_migrations
from office.kit.database.tables import changes
from office.kit.database.transfer import copy_tables, read_dump
from office.kit.database.verify import (
    VerifiedOffice,
    file_sizes,
    needed_files,
    verify_files,
    verify_tables,
)
from office.kit.files.content import is_intact
from office.kit.files.store import FolderStore, Store, open_store

RECHECK_SECONDS = 120.0  # for reading the files of earlier backups again


def verify_office(
    store: Store, data_dir: Path, database_url: str = "", *, skip_marked: bool = False
) -> VerifiedOffice:
    """Verify the office's tables and their files in `store`. Raise VerificationError on damage.

    `skip_marked` excuses the files that the tables mark as damaged.
    """
    verified = verify_office_tables(data_dir, database_url)
    digests = progress.track("progress.files", verified.files)
    lost = {digest for digest in digests if not is_intact(store, digest)} & verified.needed
    if skip_marked:
        lost -= verified.damaged
    if lost:  # a serving hub may have deleted them meanwhile
        with _open_read_only(data_dir, database_url) as engine:
            assert engine is not None
            with engine.connect() as connection:
                lost &= needed_files(connection)
    if lost:
        verify_files(verified, lambda digest: digest not in lost)
    return verified


def verify_backup(backup: Path) -> VerifiedOffice:
    with _as_folder(backup) as folder:
        return verify_extracted(backup, folder)


def verify_extracted(backup: Path, folder: Path) -> VerifiedOffice:
    verified = verify_office(backup_store(backup), folder, skip_marked=True)
    if backup_has_more_changes(backup, verified):
        raise VerificationError(0, "office_lost")
    return verified


def backup_has_more_changes(backup: Path, office: VerifiedOffice) -> bool:
    """Return whether the last change that a backup's sidecar names is missing from `office`."""
    head = backups.sibling_path(backup.resolve(), backups.OFFICE)
    if not head.is_file():
        return False
    written = head.read_text("ascii", "replace")
    last = "".join(office.digests[-1:])
    # A digest that differs in one character only is a damaged sidecar, not a lost change.
    is_damaged = (
        len(written) == len(last) and sum(map(str.__ne__, written, last, strict=False)) == 1
    )
    return not is_damaged and written.strip() not in office.digests


def backup_store(backup: Path) -> FolderStore | EncryptedFiles:
    if opened := encrypted_backups.opened(backup):
        return opened.files
    folder = backup / "files"
    return FolderStore(folder if folder.is_dir() else backup.resolve().parent / SHARED_FILES)


def add_to_backup(
    settings: Settings, partial_backup: Path, backup: Path, copier: FileCopier
) -> VerifiedOffice:
    """Add the office's data to a backup and verify it.

    If this raises VerificationError, the backup still contains everything that was readable. If it
    raises TablesOutdated, the caller begins again with the same `copier`.
    """
    if not settings.database_url:
        with progress.step("cli.backup_step_tables"):
            extract(settings.data_dir, partial_backup, copy_pages)
    with _as_folder(partial_backup) as folder:
        sizes = _file_sizes(folder)
        backups.remove(backups.sibling_path(backup, backups.FILES))  # of an earlier attempt
        write_sidecar(backup, backups.FILES, "\n".join(sizes))
        lost = copier.copy(sizes)
        try:
            verified = verify_office_tables(folder)
        except VerificationError as error:
            # If the original is damaged too, this raises its error instead.
            verify_office_tables(settings.data_dir, settings.database_url)
            raise BackupMismatch(partial_backup.parent) from error
    lost -= verified.damaged  # or one lost thumbnail would fail every later backup
    if verified.needed:
        copier.require_current(verified.needed, lost)
    verify_files(verified, lambda digest: digest in sizes and digest not in lost)
    write_sidecar(backup, backups.OFFICE, "".join(verified.digests[-1:]))
    return verified


def prune_files(folder: Path, packed: set[str]) -> None:
    """Delete the shared files that no backup lists. Do nothing while a backup is being written.

    `packed` has the digests that packed backups need; the others' are read from their sidecars.
    """
    stored_files = list((folder / SHARED_FILES).glob("*/*"))
    if any(folder.glob(f"nghitruong-*{backups.PART}")):
        return
    listings = folder.glob(f"nghitruong-*{backups.FILES}")
    listed = packed | {
        digest for listing in listings for digest in listing.read_text("ascii", "replace").split()
    }
    for file in stored_files:
        if file.name not in listed:
            backups.remove(file)


def extract(source: Path, folder: Path, copy: Callable[[Path, Path], None] = copy_record) -> None:
    """Extract all office tables from a folder or dump into `folder`, or raise VerificationError."""
    try:
        with write_errors(folder.parent):
            if not source.is_dir():
                read_dump(source, folder)
            elif (source / OFFICE_FILE).exists():
                copy(source, folder / OFFICE_FILE)
                backups.sync_to_disk([folder / OFFICE_FILE, folder])
    except (VerificationError, ToolFailed) as error:
        # A missing file would verify as an empty office.
        (folder / OFFICE_FILE).write_bytes(b"damaged")
        detail = error.values["told"] if isinstance(error, VerificationError) else str(error)
        raise VerificationError(0, "office", told=detail) from error


def has_changes(data_dir: Path, database_url: str = "") -> bool:
    with _open_read_only(data_dir, database_url) as engine:
        if engine is None:
            return False
        try:
            with engine.connect() as connection:
                first = select(changes.c.id).limit(1)
                return bool(applied_migrations(connection) and connection.scalar(first))
        except DBAPIError:
            return True  # the data may still be recoverable


def copy_files(source: Store, target: Settings, data_dir: Path, database_url: str = "") -> None:
    store = open_store(target)
    for digest in progress.track("cli.backup_step_files", _file_sizes(data_dir, database_url)):
        if not is_intact(store, digest):
            copy_stored_file(source, store, digest, target.data_dir)


@contextmanager
def copy_office(
    store: Store, target: Settings, data_dir: Path, database_url: str = ""
) -> Iterator[None]:
    """Copy files and tables. The tables are committed only if the `with` block succeeds."""
    old = open_office(data_dir, database_url)
    new = open_office(target.data_dir, target.database_url)
    try:
        for engine in (old, new):
            with write(engine) as connection:
                give_to_owner(connection)
        copy_files(store, target, data_dir, database_url)
        with write(old) as reader, write(new) as writer:  # a worker may still be running
            copy_tables(reader, writer)
            yield
    finally:
        old.dispose()
        new.dispose()


def write_sidecar(backup: Path, suffix: str, content: str) -> None:
    """Write a small text file beside a backup, unless there is nothing to write."""
    if content:
        with write_errors(backup.parent):
            backups.sibling_path(backup, suffix).write_text(content, encoding="ascii")
            backups.sync_to_disk([backups.sibling_path(backup, suffix)])


def verify_office_tables(data_dir: Path, database_url: str = "") -> VerifiedOffice:
    """Verify the office's tables, but not its files. A folder without an office passes."""
    with _open_read_only(data_dir, database_url) as engine:
        return VerifiedOffice() if engine is None else verify_tables(engine, data_dir)


def _file_sizes(data_dir: Path, database_url: str = "") -> dict[str, int]:
    with _open_read_only(data_dir, database_url) as engine:
        if engine is None:
            return {}
        with engine.connect() as connection:
            return file_sizes(connection)


@contextmanager
def _open_read_only(data_dir: Path, database_url: str) -> Iterator[Engine | None]:
    engine = read_only_engine(data_dir, database_url, OFFICE_FILE)
    try:
        yield engine if database_url or (data_dir / OFFICE_FILE).exists() else None
    finally:
        engine.dispose()


@contextmanager
def _as_folder(backup: Path) -> Iterator[Path]:
    """Yield a backup as a folder. A dump is extracted into a temporary one."""
    if backup.is_dir():
        yield backup
        return
    with TemporaryDirectory(prefix="nghitruong-") as folder:
        extract(backup, Path(folder))
        yield Path(folder)
