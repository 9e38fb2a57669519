"""Copy the office's stored files into a folder of backups while the office goes on working.

Nothing waits for a backup, so a file may be deleted after the tables that name it were copied.
That is no damage: the tables are then copied again.

A file is named by its SHA-256 digest, and is needed if a row refers to it.
"""

import errno
import hashlib
import os
import random
import shutil
import sqlite3
import time
from collections.abc import Callable, Iterator, Mapping, Set
from contextlib import contextmanager, suppress
from pathlib import Path
from tempfile import TemporaryFile

from sqlalchemy import Connection
from sqlalchemy.exc import DBAPIError

from db.engine import OFFICE_FILE, office_engine, read_only_engine, write
from hub import progress
from hub.record import backups
from hub.record.backup_writer import BackupMismatch, BackupWriteError
from hub.record.encryption import EncryptedFiles
from hub.record.replay import VerificationError
from hub.settings import Settings
from office.kit.database.verify import file_sizes, needed_files
from office.kit.files.availability import has_files
from office.kit.files.content import is_intact, storage_key
from office.kit.files.store import FolderStore, Store, open_store

MEGABYTE = 1 << 20
RESERVED_BYTES = MEGABYTE  # for the sidecar files written after a backup is verified
FRESH_ATTEMPTS = 3
MAX_ATTEMPTS = 10


class TablesOutdated(Exception):
    """The copied tables name a file that the office has deleted since. Copy them again."""


class FileCopier:
    """Copies the files of one backup, over all its attempts.

    `make_room` is told how many bytes are about to be written, and may delete what matters less.
    """

    def __init__(
        self,
        settings: Settings,
        folder: Path,
        recheck_seconds: float,
        encrypted: EncryptedFiles | None = None,
        make_room: Callable[[int], None] | None = None,
    ) -> None:
        self._make_room = make_room
        self._settings = settings
        self._folder = folder
        self._target = encrypted or FolderStore(folder / backups.SHARED_FILES)
        self._is_encrypted = encrypted is not None
        self._recheck_seconds = recheck_seconds
        self._attempts = 0
        self._repeated = False
        self._added: set[str] = set()
        self._damaged: set[str] = set()  # in the target

    def copy(self, sizes: Mapping[str, int]) -> set[str]:
        """Copy what the folder lacks, if it all fits. Return the digests that can't be read."""
        new = {
            digest: size
            for digest, size in sizes.items()
            if digest in self._damaged or not self._target.has(storage_key(digest), size)
        }
        lost = self._copy_all(new)  # first, since a new file is the likeliest to be deleted
        damaged = set(self._find_damaged([*sizes.keys() - new.keys()]))
        self._damaged |= damaged
        return lost | self._copy_all({digest: sizes[digest] for digest in damaged})

    def require_current(self, needed: Set[str], lost: Set[str]) -> None:
        """Raise TablesOutdated if the tables must be copied again, because a file has been deleted.

        Real damage raises nothing here. The first attempts also start again after a deletion whose
        file was copied in time, because it may be an erasure. Later ones need only be whole, or a
        busy office would never be copied.

        `needed` are the files that the copied tables refer to, and `lost` those that could not be
        read.
        """
        self._attempts += 1
        missing = needed & lost
        if missing and self._is_damaged(missing):
            return
        if not missing and (self._attempts > FRESH_ATTEMPTS or needed <= self._needed_now()):
            return
        if self._attempts >= MAX_ATTEMPTS:
            raise VerificationError(0, "office_busy")
        with self._live_tables() as connection:
            sizes = file_sizes(connection)
        self.copy(sizes)  # so that next to nothing is left to copy after the tables
        self._repeated = True
        raise TablesOutdated

    def remove_unlisted(self) -> None:
        """Delete what only an abandoned attempt needed, which may have been erased since."""
        if self._is_encrypted:  # `drop_unused` reads the sealed lists
            return
        with suppress(OSError):
            if not self._repeated or any(self._folder.glob(f"nghitruong-*{backups.PART}")):
                return
            unlisted = set(self._added)
            for listing in self._folder.glob(f"nghitruong-*{backups.FILES}"):
                unlisted -= set(listing.read_text("ascii", "replace").split())
            for digest in unlisted:
                self._target.delete(storage_key(digest))

    def _is_damaged(self, missing: Set[str]) -> bool:
        """Return whether any missing file is really damaged, and was not just deleted meanwhile.

        It is if the live tables need it both before and after it is found unreadable. Raise
        VerificationError if the store cannot be reached.
        """
        source = open_store(self._settings)
        if self._settings.files_at and not self._is_mounted(source):
            raise VerificationError(0, "office_store_away")
        try:
            suspects = missing & self._needed_now(wait=True)
            unreadable = {digest for digest in suspects if not is_intact(source, digest)}
        except OSError as error:
            if isinstance(source, FolderStore) and error.errno == errno.EIO:  # a bad sector
                return True
            raise VerificationError(0, "office_store_away") from error
        return bool(unreadable and unreadable & self._needed_now(wait=True))

    def _is_mounted(self, source: Store) -> bool:
        """Return whether the store is there: a folder must hold one of the known files."""
        with self._live_tables() as connection:
            return not isinstance(source, FolderStore) or has_files(source.root, connection.engine)

    def _needed_now(self, *, wait: bool = False) -> frozenset[str]:
        """Return the files that the live tables need.

        With `wait`, let a running transaction end first: it deletes a file before it commits.
        """
        settings = self._settings
        if wait:
            engine = office_engine(settings.data_dir, settings.database_url)
            with suppress(DBAPIError, sqlite3.Error), write(engine):  # it may be read-only to us
                pass
            engine.dispose()
        with self._live_tables() as connection:
            return needed_files(connection)

    @contextmanager
    def _live_tables(self) -> Iterator[Connection]:
        engine = read_only_engine(self._settings.data_dir, self._settings.database_url, OFFICE_FILE)
        try:
            with engine.connect() as connection:
                yield connection
        finally:
            engine.dispose()

    def _copy_all(self, sizes: Mapping[str, int]) -> set[str]:
        if not sizes:
            return set()
        # Each file passes through a temporary file.
        needed = sum(sizes.values()) + max(sizes.values()) + RESERVED_BYTES
        if self._make_room:
            self._make_room(needed)
        if (shortfall := needed - shutil.disk_usage(self._folder).free) > 0:
            raise VerificationError(0, "office_no_room", megabytes=str(shortfall // MEGABYTE + 1))
        source = open_store(self._settings)
        digests = progress.track("cli.backup_step_files", sizes)
        return {digest for digest in digests if not self._copy_one(source, digest)}

    def _copy_one(self, source: Store, digest: str) -> bool:
        """Copy one file and check the copy. Return False if the original is not intact."""
        file = self._target.path(storage_key(digest))
        scratch = None if self._is_encrypted else self._folder  # a deleted file can be recovered
        with write_errors(self._folder):
            is_new = not file.exists()
            if not copy_stored_file(source, self._target, digest, scratch):
                return False
            backups.sync_to_disk([file])
            if not is_intact(self._target, digest):
                file.unlink()
                raise BackupMismatch(self._folder)
        self._damaged.discard(digest)
        if is_new:
            self._added.add(digest)
        return True

    def _find_damaged(self, digests: list[str]) -> Iterator[str]:
        """Yield the damaged ones among earlier copies, reading until the time is up.

        The order is random, so that later backups reach the rest.
        """
        seconds, self._recheck_seconds = self._recheck_seconds, 0.0  # once for all attempts
        deadline = time.monotonic() + seconds
        random.shuffle(digests)
        for digest in progress.track("cli.backup_step_recheck", digests if seconds else []):
            if time.monotonic() < deadline and not self._is_intact_on_disk(digest):
                yield digest

    def _is_intact_on_disk(self, digest: str) -> bool:
        """Return whether a copy matches its digest when read from the disk, not from the cache."""
        with suppress(OSError), self._target.path(storage_key(digest)).open("rb") as file:
            os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
            return is_intact(self._target, digest)
        return False


def copy_stored_file(source: Store, target: Store, digest: str, scratch: Path | None) -> bool:
    """Copy a file and return whether it was intact. Only write errors are raised."""
    with TemporaryFile(dir=scratch) as content:
        content.writelines(_read_until_error(source, digest))
        content.seek(0)
        if hashlib.file_digest(content, "sha256").hexdigest() != digest:
            return False
        content.seek(0)
        target.put(storage_key(digest), content)
    return True


def _read_until_error(store: Store, digest: str) -> Iterator[bytes]:
    with suppress(OSError):
        yield from store.read(storage_key(digest))


@contextmanager
def write_errors(folder: Path) -> Iterator[None]:
    try:
        yield
    except (OSError, sqlite3.OperationalError, DBAPIError) as error:
        raise BackupWriteError(folder, error) from error
