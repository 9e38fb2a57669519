"""Classify storage errors: a full disk, an unwritable disk or an unreachable database."""

import errno
import os
import sqlite3
from contextlib import suppress
from enum import StrEnum


class StorageFault(StrEnum):
    """Why nothing can be recorded. The values are refusal reasons."""

    FULL = "disk_full"  # out of space, quota or inodes
    UNWRITABLE = "disk_unwritable"  # read-only, failing, or permission denied
    AWAY = "record_unreachable"


STORAGE_FAULTS = frozenset(StorageFault)
MIN_FREE_BYTES = 256 << 10
RECOVERY_BYTES = 4 << 20  # needed before a fault clears
_BY_ERRNO = {
    **dict.fromkeys((errno.ENOSPC, errno.EDQUOT), StorageFault.FULL),
    **dict.fromkeys((errno.EROFS, errno.EIO, errno.EACCES, errno.EPERM), StorageFault.UNWRITABLE),
}
_BY_SQLITE = {
    sqlite3.SQLITE_FULL: StorageFault.FULL,
    **dict.fromkeys(
        (sqlite3.SQLITE_IOERR, sqlite3.SQLITE_READONLY, sqlite3.SQLITE_PERM),
        StorageFault.UNWRITABLE,
    ),
}
_BY_POSTGRES = {"53100": StorageFault.FULL, "58030": StorageFault.UNWRITABLE}
_SQLITE_BUSY = (sqlite3.SQLITE_BUSY, sqlite3.SQLITE_LOCKED, sqlite3.SQLITE_PROTOCOL)
_LOCK_NOT_AVAILABLE = "55P03"
_PRIMARY_CODE = 0xFF  # SQLite's primary result code is the lowest byte


def classify_error(error: BaseException) -> StorageFault:
    """Classify an error from the operating system, SQLite or PostgreSQL."""
    cause = getattr(error, "orig", None) or error  # unwrap SQLAlchemy's error
    if isinstance(cause, OSError):
        return _BY_ERRNO.get(cause.errno or 0, StorageFault.AWAY)
    if isinstance(cause, sqlite3.Error):
        code = getattr(cause, "sqlite_errorcode", 0)  # errors of the driver itself have none
        return _BY_SQLITE.get(code & _PRIMARY_CODE, StorageFault.AWAY)
    return _BY_POSTGRES.get(getattr(cause, "sqlstate", None) or "", StorageFault.AWAY)


def is_busy(error: BaseException) -> bool:
    """Return whether an error only says that another writer held a lock for too long."""
    cause = getattr(error, "orig", None) or error
    code = getattr(cause, "sqlite_errorcode", 0) & _PRIMARY_CODE
    return code in _SQLITE_BUSY or getattr(cause, "sqlstate", None) == _LOCK_NOT_AVAILABLE


def disk_fault(file: int, *, again: bool) -> StorageFault | None:
    """Return the fault of the disk that holds an open, empty file, if any.

    A healthy disk is only asked for its statistics, because a write each second wears out a memory
    card. After a fault (`again`), it must accept a real allocation with space to spare.
    """
    stats = os.fstatvfs(file)
    no_inodes = stats.f_files > 0 and stats.f_favail == 0
    free = stats.f_bavail * stats.f_frsize
    if not again and free >= MIN_FREE_BYTES and not no_inodes and not stats.f_flag & os.ST_RDONLY:
        return None
    return _try_allocate(file, RECOVERY_BYTES if again else MIN_FREE_BYTES) or (
        StorageFault.FULL if no_inodes else None
    )


def _try_allocate(file: int, size: int) -> StorageFault | None:
    """Allocate `size` bytes briefly. Only this reveals quotas and failing disks."""
    try:
        os.posix_fallocate(file, 0, size)
        os.fsync(file)
    except OSError as error:
        return _BY_ERRNO.get(error.errno or 0)
    finally:
        with suppress(OSError):
            os.ftruncate(file, 0)
    return None
