"""File storage in a folder, PostgreSQL or an S3 bucket. Every failure is an `OSError`."""

import errno
import secrets
import shutil
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO, Protocol

from hub import atomic
from hub.settings import Settings
from office.kit.jobs import Retry

CHUNK_SIZE = 1 << 20
PARTS = "parts"  # the folder for upload parts and partly written files


class BucketUnavailable(OSError):
    """The S3 server is unreachable, denies access, or lacks the bucket."""


class Store(Protocol):
    def put(self, key: str, content: IO[bytes]) -> None:
        """Store the content atomically and durably."""

    def read(self, key: str) -> Iterator[bytes]:
        """Yield the content in chunks, or raise FileNotFoundError."""

    def delete(self, key: str) -> None:
        """Delete the key if it exists."""

    def older(self, folder: str, timestamp: float) -> Iterator[str]:
        """Yield the keys in a folder that were written before this Unix time."""


def open_store(settings: Settings) -> Store:
    if settings.database_url and not (settings.s3_bucket or settings.files_at):
        from office.kit.files.postgres import DatabaseStore

        return DatabaseStore(settings.database_url)
    if not settings.s3_bucket:
        return FolderStore(settings.files_dir)
    from office.kit.files.s3 import open_bucket  # a hub with a folder need not load it

    keys = settings.s3_access_key, settings.s3_secret_key
    return open_bucket(settings.s3_endpoint, settings.s3_bucket, settings.s3_region, *keys)


def storage_key(digest: str) -> str:
    return f"{digest[:2]}/{digest}"


def require_disk_space(settings: Settings, folder: Path, size: int) -> None:
    """Raise Retry if writing would fill the disk, which may also hold the sitting's journal."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    if shutil.disk_usage(folder).free - size < settings.files_spare_mb << 20:
        raise Retry("files.no_room")


@contextmanager
def store_errors() -> Iterator[None]:
    """Convert store errors to Retry, so that a page shows a message and a job tries again."""
    try:
        yield
    except FileNotFoundError as error:
        raise Retry("files.missing") from error
    except OSError as error:
        full = error.errno in (errno.ENOSPC, errno.EDQUOT)
        raise Retry("files.no_room" if full else "files.store_away") from error


class FolderStore:
    """A store in a local folder. `put` syncs to disk before it returns."""

    def __init__(self, root: Path) -> None:
        self.root = root

    def path(self, key: str) -> Path:
        return self.root / key

    def has(self, key: str, size: int) -> bool:
        """Return whether a file of this size is stored, without reading it."""
        return self.path(key).is_file() and self.path(key).stat().st_size == size

    def put(self, key: str, content: IO[bytes]) -> None:
        """Write to a temporary file and rename it, so that no key ever has partial content."""
        target = self.root / key
        temporary = self.root / PARTS / f"half-{secrets.token_hex(8)}"
        for folder in (self.root, temporary.parent, target.parent):
            folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        with atomic.writing(target, sync=False, temporary=temporary) as stream:
            # Sync in small steps, because a vote's fsync may wait for all unwritten data.
            while chunk := content.read(4 * CHUNK_SIZE):
                stream.write(chunk)
                atomic.sync_stream(stream)
        atomic.sync_folder(target.parent)
        atomic.sync_folder(self.root)

    def read(self, key: str) -> Iterator[bytes]:
        with (self.root / key).open("rb") as file:
            while chunk := file.read(CHUNK_SIZE):
                yield chunk

    def delete(self, key: str) -> None:
        (self.root / key).unlink(missing_ok=True)

    def older(self, folder: str, timestamp: float) -> Iterator[str]:
        for file in (self.root / folder).glob("*"):
            with suppress(FileNotFoundError):
                if file.stat().st_mtime < timestamp:
                    yield f"{folder}/{file.name}"
