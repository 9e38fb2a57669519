"""Where bytes are kept: a folder, PostgreSQL or an S3 bucket. Every failure is an `OSError`."""

from __future__ import annotations

import errno
import os
import secrets
import shutil
from contextlib import contextmanager, suppress
from typing import IO, TYPE_CHECKING, Protocol

from office.kit.jobs import Retry

if TYPE_CHECKING:
    from collections.abc import Iterator
    from pathlib import Path

    from hub.settings import Settings

CHUNK = 1 << 20
PARTS = "parts"  # of uploads, and whatever a killed process left half written


class BucketAway(OSError):
    """An S3 store does not answer, refuses, or lacks the bucket."""


class Store(Protocol):
    def put(self, key: str, content: IO[bytes]) -> None:
        """Keep all of it durably, or nothing."""

    def read(self, key: str) -> Iterator[bytes]:
        """Yield the content in chunks; FileNotFoundError if there is none."""

    def delete(self, key: str) -> None:
        """Remove it if it is there."""

    def older(self, folder: str, than: float) -> Iterator[str]:
        """Yield the keys in a folder that were written before this Unix time."""


def open_store(settings: Settings) -> Store:
    """Return the store that the settings name."""
    if settings.database_url and not (settings.s3_bucket or settings.files_at):
        from office.kit.files.postgres import DatabaseStore

        return DatabaseStore(settings.database_url)
    if not settings.s3_bucket:
        return FolderStore(settings.files_dir)
    from office.kit.files.s3 import open_bucket  # a hub with a folder need not load it

    keys = settings.s3_access_key, settings.s3_secret_key
    return open_bucket(settings.s3_endpoint, settings.s3_bucket, settings.s3_region, *keys)


def require_room(settings: Settings, folder: Path, size: int) -> None:
    """Refuse to fill a disk: the record of a sitting may lie on it."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    if shutil.disk_usage(folder).free - size < settings.files_spare_mb << 20:
        raise Retry("files.no_room")


@contextmanager
def store_errors() -> Iterator[None]:
    """Put a store's failure into words: a page shows them, and a job is tried again."""
    try:
        yield
    except FileNotFoundError as failure:
        raise Retry("files.missing") from failure
    except OSError as failure:
        full = failure.errno in (errno.ENOSPC, errno.EDQUOT)
        raise Retry("files.no_room" if full else "files.store_away") from failure


class FolderStore:
    """Files in a folder, on the disk before `put` returns."""

    def __init__(self, root: Path) -> None:
        self.root = root

    def put(self, key: str, content: IO[bytes]) -> None:
        target, half = self.root / key, self.root / PARTS / f"half-{secrets.token_hex(8)}"
        for folder in (self.root, half.parent, target.parent):
            folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        try:
            with half.open("xb") as file:
                # Little by little: a vote's own fsync may have to wait for all that is unwritten.
                while chunk := content.read(4 * CHUNK):
                    file.write(chunk)
                    file.flush()
                    os.fsync(file.fileno())
            half.replace(target)
        finally:
            half.unlink(missing_ok=True)
        _sync(target.parent)
        _sync(self.root)

    def read(self, key: str) -> Iterator[bytes]:
        with (self.root / key).open("rb") as file:
            while chunk := file.read(CHUNK):
                yield chunk

    def delete(self, key: str) -> None:
        (self.root / key).unlink(missing_ok=True)

    def older(self, folder: str, than: float) -> Iterator[str]:
        for file in (self.root / folder).glob("*"):
            with suppress(FileNotFoundError):
                if file.stat().st_mtime < than:
                    yield f"{folder}/{file.name}"


def _sync(folder: Path) -> None:
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
