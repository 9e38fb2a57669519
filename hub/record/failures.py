"""What keeps somebody from reading a record: damage, or a server, room or a right missing."""

import errno
import shutil
import sqlite3
from enum import StrEnum
from pathlib import Path

from sqlalchemy.exc import DBAPIError

SMALLEST = 1 << 20  # with less than this free nothing can be read for sure
# The classes of PostgreSQL's states: https://www.postgresql.org/docs/current/errcodes-appendix.html
_STATES = {"XX": "damaged", "58": "damaged", "42": "foreign", "22": "damaged"}
_DENIED, _FULL = "42501", "53100"  # the rest of class 53 is want of memory or of connections
_CODES = {
    "SQLITE_CORRUPT": "damaged",
    "SQLITE_NOTADB": "foreign",
    "SQLITE_FULL": "full",
    "SQLITE_PERM": "denied",
    "SQLITE_CANTOPEN": "denied",
    "SQLITE_READONLY": "denied",
    "SQLITE_AUTH": "denied",
    "SQLITE_BUSY": "busy",
    "SQLITE_LOCKED": "busy",
    "SQLITE_ERROR": "foreign",  # a table or a column is not there
}


class ReadFailure(StrEnum):
    """Why a record can't be read."""

    DAMAGED = "damaged"
    FOREIGN = "foreign"  # it is no record
    FULL = "full"
    DENIED = "denied"
    BUSY = "busy"
    AWAY = "away"


def classify_failure(failure: BaseException | None, data: Path) -> ReadFailure:
    """Return why something of the record in this folder, or in a database, can't be read."""
    cause = failure.orig if isinstance(failure, DBAPIError) else failure
    if isinstance(cause, OSError):
        return _of_system(cause)
    if isinstance(cause, sqlite3.Error):
        return _of_file(cause, data)
    state = str(getattr(cause, "sqlstate", None) or "")
    if state == _DENIED:
        return ReadFailure.DENIED
    return ReadFailure(_STATES.get(state[:2], "away")) if state != _FULL else ReadFailure.FULL


def _of_system(cause: OSError) -> ReadFailure:
    if cause.errno in (errno.ENOSPC, errno.EDQUOT):
        return ReadFailure.FULL
    if cause.errno in (errno.EACCES, errno.EPERM, errno.EROFS):
        return ReadFailure.DENIED
    return ReadFailure.DAMAGED


def _of_file(cause: sqlite3.Error, data: Path) -> ReadFailure:
    code = getattr(cause, "sqlite_errorname", "")
    if code.startswith(("SQLITE_IOERR", "SQLITE_CANTOPEN")) and is_full(data):
        return ReadFailure.FULL  # SQLite wants some room even to read
    plain = "_".join(code.split("_")[:2])
    return ReadFailure(_CODES.get(plain, "damaged"))


def is_full(folder: Path) -> bool:
    """Say whether next to nothing is free on a folder's disk."""
    try:
        return shutil.disk_usage(folder).free < SMALLEST
    except OSError:
        return False
