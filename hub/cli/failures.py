"""Says in one sentence why a command could not go on, whatever it was that refused."""

from __future__ import annotations

import errno
import sqlite3
from typing import TYPE_CHECKING

from sqlalchemy.exc import DBAPIError
from sqlalchemy.exc import TimeoutError as PoolTimeout

from db.damage import Damaged
from db.migrate import NewerTables
from db.postgres import LEAST, TooOld, Unfit
from db.trouble import Trouble, trouble_of
from hub.app.record import AlreadyServed, SecondCopyAway
from hub.auth.keys import BadKey
from hub.batch import BrokenJournal, NewerJournal
from hub.cli import Passing, Stopped
from hub.cli.places import obstacle
from hub.cli.trouble import AWAY
from hub.meeting.base import Refused
from office.kit.database.migrate import NewerOffice
from office.kit.files.store import BucketAway

if TYPE_CHECKING:
    from pathlib import Path

BUSY = (sqlite3.SQLITE_BUSY, sqlite3.SQLITE_LOCKED, sqlite3.SQLITE_PROTOCOL)


def explained(failure: BaseException, data: Path) -> Stopped | None:
    """Return the sentence for what a command on a data folder met; None for a fault of ours."""
    match failure:
        case BadKey(why=why, place=place):
            return Stopped(why, place=place)
        case Refused(reason="box_needs_libsodium"):
            return Stopped("refusals.box_needs_libsodium")
        case AlreadyServed():
            return Stopped("cli.already_served", data=failure)
        case TooOld():
            return Stopped("cli.database_old", version=failure, least=LEAST)
        case Unfit():
            return Stopped("cli.unfit_database", setting=failure)
        case SecondCopyAway():
            return Passing("cli.second_copy_away")
        case NewerTables() | NewerOffice():
            return Stopped("cli.newer_record", data=data)
        case NewerJournal(meeting=session, number=event):
            return Stopped("cli.newer_event", session=session, event=event)
        case BrokenJournal(meeting=session, number=event):
            return Stopped("cli.broken", session=session, event=event)
    return _by_storage(failure, data)


def _by_storage(failure: BaseException, data: Path) -> Stopped | None:
    match failure:
        case OSError() if not isinstance(failure, PoolTimeout):
            return _by_system(failure)
        case DBAPIError() | sqlite3.Error() | Damaged() | PoolTimeout():
            return _by_record(getattr(failure, "orig", None) or failure, data)
        case _ if type(failure).__module__.startswith("psycopg"):  # loaded only where it is needed
            return _by_record(failure, data)
    return None


def _by_system(failure: OSError) -> Stopped:
    if isinstance(failure, BucketAway):
        return Stopped("cli.store_away", reason=failure.strerror).ending(AWAY)
    kind = Passing if trouble_of(failure) is Trouble.FULL else Stopped
    if failure.filename is None:
        return kind("cli.refused", reason=failure)
    return kind("cli.refused_place", place=failure.filename, reason=failure)


def _by_record(failure: BaseException, data: Path) -> Stopped:
    code = getattr(failure, "sqlite_errorcode", 0) & 0xFF
    if isinstance(failure, Damaged) or code == sqlite3.SQLITE_CORRUPT:
        return Stopped("cli.file_damaged", data=data)
    if isinstance(failure, sqlite3.Error):
        if code in BUSY:
            return Passing("cli.record_busy", data=data)
        if trouble_of(failure) is Trouble.FULL:
            return Passing("cli.refused_place", place=data, reason=OSError(errno.ENOSPC, ""))
        return obstacle(data) or Stopped("cli.record_unreadable", data=data)
    import psycopg  # a record in a file of its own needs none of it

    from hub.cli.databases import refused_by

    if isinstance(failure, psycopg.Error):
        return refused_by(failure)
    return Passing("cli.record_busy", data=data)
