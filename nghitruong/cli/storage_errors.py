"""What to say, and how to end, where a record can't be read: the cause and the cure."""

import os
from pathlib import Path

from sqlalchemy.exc import DBAPIError

from hub.record.backup_writer import BackupMismatch, BackupWriteError
from hub.record.dump import NoTool, ToolFailed
from hub.record.failures import ReadFailure, classify_failure
from hub.record.integrity import NotReadable
from nghitruong.cli import CommandError, TemporaryError, load_settings
from nghitruong.cli.ownership import DENIED, FULL, permission_error

# 2 is a wrong call, or a record that is not what was recorded; with the others nothing is known
# against it.
AWAY, NEWER, BROKEN = 3, 6, 7


def unreadable(data: Path, failure: Exception) -> CommandError:
    """Return why the record of a data folder, or of its database, can't be read."""
    return unusable(data, load_settings(data).database_url, failure)


def unusable(data: Path, database: str, failure: Exception) -> CommandError:
    """Return why a folder, or a database where one is named, can't be used as a record."""
    place = database_name(database) if database else data
    if isinstance(failure, NotReadable):
        command_error = CommandError(f"cli.record_{failure.why}", data=place)
        return command_error.with_status(NEWER) if failure.why == "newer" else command_error
    cause = failure.orig if isinstance(failure, DBAPIError) else failure
    reason = " ".join(str(cause).split())
    match classify_failure(cause, data):
        case ReadFailure.AWAY:
            away = CommandError("cli.record_away", data=place, reason=reason).with_status(AWAY)
            return _wrongly_named(cause) or away
        case ReadFailure.BUSY:
            return CommandError("cli.record_busy", data=place).with_status(AWAY)
        case ReadFailure.FULL:
            return CommandError("cli.record_full", data=place).with_status(FULL)
        case ReadFailure.DENIED if not database:
            return permission_error(data)
        case ReadFailure.DENIED:
            return CommandError("cli.record_shut", data=place, reason=reason).with_status(DENIED)
        case ReadFailure.FOREIGN:
            return CommandError("cli.record_foreign", data=place)
        case _:
            return CommandError("cli.record_damaged", data=place)


def _wrongly_named(cause: BaseException | None) -> CommandError | None:
    """Return what is wrong with a database's address, where asking again would not help."""
    import psycopg  # a record in a file of its own needs none of it

    from nghitruong.cli.databases import database_error

    command_error = database_error(cause) if isinstance(cause, psycopg.Error) else None
    return None if isinstance(command_error, TemporaryError) else command_error


def not_done(failure: BackupWriteError | BackupMismatch | NoTool | ToolFailed) -> CommandError:
    """Return why a copy can't be written, or PostgreSQL's own tool did not do its part."""
    if isinstance(failure, NoTool):
        return CommandError("cli.no_tool", tool=failure)
    if isinstance(failure, ToolFailed):
        return CommandError("cli.tool_failed", reason=failure).with_status(AWAY)
    folder = failure.folder
    if isinstance(failure, BackupMismatch):
        return CommandError("cli.backup_broken", to=folder).with_status(BROKEN)
    match classify_failure(failure.cause, folder):
        case ReadFailure.FULL:
            return CommandError("cli.backup_full", to=folder).with_status(FULL)
        case ReadFailure.DENIED if folder.is_dir() and not os.access(
            folder, os.W_OK, effective_ids=True
        ):
            return permission_error(folder)
    return CommandError("cli.backup_unwritten", to=folder, reason=failure.cause).with_status(BROKEN)


def database_name(address: str) -> str:
    """Return which database an address names, without its password."""
    from psycopg.conninfo import conninfo_to_dict  # a hub with a file of its own need not load it

    said = conninfo_to_dict(address)
    return f"{said.get('dbname') or said.get('user') or ''} ({said.get('host') or 'localhost'})"
