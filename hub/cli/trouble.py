"""What to say, and how to end, where a record can't be read: the cause and the cure."""

from __future__ import annotations

import os
from typing import TYPE_CHECKING

from sqlalchemy.exc import DBAPIError

from hub.cli import Passing, Stopped, settings_in
from hub.cli.rights import DENIED, FULL, denied
from hub.record.dump import NoTool, ToolFailed
from hub.record.taking import NotTheSame
from hub.record.trouble import Trouble, trouble_of
from hub.record.wholeness import NotReadable

if TYPE_CHECKING:
    from pathlib import Path

    from hub.record.taking import NotWritten

# 2 is a wrong call, or a record that is not what was recorded; with the others nothing is known
# against it.
AWAY, NEWER, BROKEN = 3, 6, 7


def unreadable(data: Path, failure: Exception) -> Stopped:
    """Return why the record of a data folder, or of its database, can't be read."""
    return unusable(data, settings_in(data).database_url, failure)


def unusable(data: Path, database: str, failure: Exception) -> Stopped:
    """Return why a folder, or a database where one is named, can't be used as a record."""
    place = database_name(database) if database else data
    if isinstance(failure, NotReadable):
        told = Stopped(f"cli.record_{failure.why}", data=place)
        return told.ending(NEWER) if failure.why == "newer" else told
    cause = failure.orig if isinstance(failure, DBAPIError) else failure
    reason = " ".join(str(cause).split())
    match trouble_of(cause, data):
        case Trouble.AWAY:
            away = Stopped("cli.record_away", data=place, reason=reason).ending(AWAY)
            return _wrongly_named(cause) or away
        case Trouble.BUSY:
            return Stopped("cli.record_busy", data=place).ending(AWAY)
        case Trouble.FULL:
            return Stopped("cli.record_full", data=place).ending(FULL)
        case Trouble.DENIED if not database:
            return denied(data)
        case Trouble.DENIED:
            return Stopped("cli.record_shut", data=place, reason=reason).ending(DENIED)
        case Trouble.FOREIGN:
            return Stopped("cli.record_foreign", data=place)
        case _:
            return Stopped("cli.record_damaged", data=place)


def _wrongly_named(cause: BaseException | None) -> Stopped | None:
    """Return what is wrong with a database's address, where asking again would not help."""
    import psycopg  # a record in a file of its own needs none of it

    from hub.cli.databases import refused_by

    told = refused_by(cause) if isinstance(cause, psycopg.Error) else None
    return None if isinstance(told, Passing) else told


def not_done(failure: NotWritten | NotTheSame | NoTool | ToolFailed) -> Stopped:
    """Return why a copy can't be written, or PostgreSQL's own tool did not do its part."""
    if isinstance(failure, NoTool):
        return Stopped("cli.no_tool", tool=failure)
    if isinstance(failure, ToolFailed):
        return Stopped("cli.tool_failed", reason=failure).ending(AWAY)
    folder = failure.folder
    if isinstance(failure, NotTheSame):
        return Stopped("cli.backup_broken", to=folder).ending(BROKEN)
    match trouble_of(failure.cause, folder):
        case Trouble.FULL:
            return Stopped("cli.backup_full", to=folder).ending(FULL)
        case Trouble.DENIED if folder.is_dir() and not os.access(
            folder, os.W_OK, effective_ids=True
        ):
            return denied(folder)
    return Stopped("cli.backup_unwritten", to=folder, reason=failure.cause).ending(BROKEN)


def database_name(address: str) -> str:
    """Return which database an address names, without its password."""
    from psycopg.conninfo import conninfo_to_dict  # a hub with a file of its own need not load it

    said = conninfo_to_dict(address)
    return f"{said.get('dbname') or said.get('user') or ''} ({said.get('host') or 'localhost'})"
