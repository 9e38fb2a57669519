"""Says in one sentence why a command could not go on, whatever it was that refused."""

import errno
import sqlite3
from pathlib import Path

from sqlalchemy.exc import DBAPIError
from sqlalchemy.exc import TimeoutError as PoolTimeout

from db.faults import StorageFault, classify_error, is_busy
from db.integrity import CorruptDatabase
from db.migrate import NewerTables
from db.postgres import MIN_VERSION, ServerTooOld, UnsuitableServer
from hub.auth.keys import BadKey
from hub.batch import BrokenJournal, NewerJournal
from hub.errors import UserError
from nghitruong.app.storage import AlreadyServed, StandbyMissing
from nghitruong.cli import CommandError, TemporaryError
from nghitruong.cli.folder_check import folder_problem
from nghitruong.cli.storage_errors import AWAY
from office.kit.database.migrate import NewerOffice
from office.kit.files.store import BucketUnavailable


def explain_error(failure: BaseException, data: Path) -> CommandError | None:
    """Return the sentence for what a command on a data folder met; None for a fault of ours."""
    match failure:
        case BadKey(reason=reason, place=place):
            return CommandError(reason, place=place)
        case UserError(reason="box_needs_libsodium"):
            return CommandError("refusals.box_needs_libsodium")
        case AlreadyServed():
            return CommandError("cli.already_served", data=failure)
        case ServerTooOld():
            return CommandError("cli.database_old", least=MIN_VERSION)
        case UnsuitableServer():
            return CommandError("cli.unfit_database", setting=failure)
        case StandbyMissing():
            return TemporaryError("cli.second_copy_away")
        case NewerTables() | NewerOffice():
            return CommandError("cli.newer_record", data=data)
        case NewerJournal(meeting=session, number=event):
            return CommandError("cli.newer_event", session=session, event=event)
        case BrokenJournal(meeting=session, number=event):
            return CommandError("cli.broken", session=session, event=event)
    return _by_storage(failure, data)


def _by_storage(failure: BaseException, data: Path) -> CommandError | None:
    match failure:
        case OSError() if not isinstance(failure, PoolTimeout):
            return _by_system(failure)
        case DBAPIError() | sqlite3.Error() | CorruptDatabase() | PoolTimeout():
            return _by_record(getattr(failure, "orig", None) or failure, data)
        case _ if type(failure).__module__.startswith("psycopg"):  # loaded only where it is needed
            return _by_record(failure, data)
    return None


def _by_system(failure: OSError) -> CommandError:
    if isinstance(failure, BucketUnavailable):
        return CommandError("cli.store_away", reason=failure.strerror).with_status(AWAY)
    kind = TemporaryError if classify_error(failure) is StorageFault.FULL else CommandError
    if failure.filename is None:
        return kind("cli.refused", reason=failure)
    return kind("cli.refused_place", place=failure.filename, reason=failure)


def _by_record(failure: BaseException, data: Path) -> CommandError:
    code = getattr(failure, "sqlite_errorcode", 0) & 0xFF
    if isinstance(failure, CorruptDatabase) or code == sqlite3.SQLITE_CORRUPT:
        return CommandError("cli.file_damaged", data=data)
    if is_busy(failure):
        return TemporaryError("cli.record_busy", data=data)
    if isinstance(failure, sqlite3.Error):
        if classify_error(failure) is StorageFault.FULL:
            return TemporaryError("cli.refused_place", place=data, reason=OSError(errno.ENOSPC, ""))
        return folder_problem(data) or CommandError("cli.record_unreadable", data=data)
    import psycopg  # a record in a file of its own needs none of it

    from nghitruong.cli.databases import database_error

    if isinstance(failure, psycopg.Error):
        return database_error(failure)
    return TemporaryError("cli.record_busy", data=data)
