"""Copies the whole record to another disk while it is served, and proves the copy."""

from __future__ import annotations

import sqlite3
import sys
from argparse import ArgumentTypeError
from contextlib import suppress
from threading import Timer
from typing import TYPE_CHECKING

import psycopg
from sqlalchemy.exc import DBAPIError, SQLAlchemyError

from db.engine import LIVE_FILE, live_engine
from db.postgres import Connections, engine_of
from db.succession import Succession
from hub.auth.backups import note_backup
from hub.catalogue import text
from hub.cli import Stopped, command_parser, path, settings_in, spoken_language
from hub.cli.backup_age import newest, told_age
from hub.cli.rights import FULL, for_their_owner
from hub.cli.trouble import NEWER, not_done, unreadable
from hub.cli.trusted import back_up_trusted
from hub.cli.verify import office_line, place_of, said, tell, told_misfit
from hub.clock import Clock
from hub.record import backups
from hub.record.dump import NoTool, ToolFailed
from hub.record.replay import Misfit
from hub.record.taking import NotTheSame, NotWritten, copy_database, copy_file, take
from hub.record.wholeness import NotReadable
from office.kit.database.backup import add_to_backup, holds_more, prune_files
from office.kit.database.verify import Verified

if TYPE_CHECKING:
    from argparse import Namespace
    from pathlib import Path

    from hub.cli import Subparsers
    from hub.record.proof import Proven

OLD = 1
NOTED_SECONDS = 5.0
OFFICE_STATUS = {"office_no_room": FULL, "office_newer": NEWER}


class Copy:
    """One backup of record and office. The sittings are copied whatever state the office is in."""

    def __init__(self, data: Path, folder: Path) -> None:
        self._settings = settings_in(data)
        end = backups.DUMP if self._settings.database_url else ""
        self.path = folder / (backups.new_name(folder, backups.hour_now()) + end)
        self.office = Verified()
        self.office_misfit: Misfit | None = None

    def write(self, part: Path) -> None:
        """Write all of it under the name it has until it is proven."""
        if self._settings.database_url:
            copy_database(self._settings.database_url, part)
        else:
            copy_file(self._settings.data_dir, part)
        back_up_trusted(self._settings, self.path)
        try:
            self.office, self.office_misfit = add_to_backup(self._settings, part, self.path), None
        except Misfit as misfit:
            self.office, self.office_misfit = Verified(), misfit
        except NotReadable:
            self.office, self.office_misfit = Verified(), Misfit(0, "office_newer")

    def heads(self, proven: dict[int, Proven]) -> str:
        """Return the digests that are kept beside it."""
        return said(proven) + office_line(self.office)


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "backup", run)
    language = spoken_language()
    parser.add_argument("to", type=path, metavar="TO", help=text(language, "cli.backup_to"))
    about = text(language, "cli.backup_keep")
    parser.add_argument("--keep", type=at_least_one, metavar="N", help=about)
    about = text(language, "cli.backup_max_age")
    parser.add_argument("--max-age", type=at_least_one, metavar="HOURS", help=about)
    about = text(language, "cli.backup_make_folder")
    parser.add_argument("--make-folder", action="store_true", help=about)


def at_least_one(typed: str) -> int:
    """Read a number that may not be nothing."""
    if typed.isdecimal() and int(typed) > 0:
        return int(typed)
    raise ArgumentTypeError(text(spoken_language(), "cli.at_least_one", typed=typed))


def run(arguments: Namespace) -> int:
    """Take a copy and prove it; whatever goes wrong, say how old the newest good one is."""
    folder: Path = arguments.to
    if not folder.is_dir() and not arguments.make_folder:
        raise Stopped("cli.backup_no_folder", to=folder)
    if arguments.max_age is not None:
        return told_age(folder, arguments.max_age, as_json=arguments.json)
    if not folder.is_dir():
        make_folder(folder)
    try:
        with for_their_owner(folder):
            return back_up(arguments)
    except Misfit as misfit:
        status = told_misfit(misfit.session, misfit, as_json=arguments.json)
    except Stopped as stopped:
        print(stopped.told(spoken_language()), file=sys.stderr)
        status = stopped.status
    if not arguments.json:
        print(newest(folder), file=sys.stderr)
    return status


def make_folder(folder: Path) -> None:
    """Make the folder and say so: its name may be mistyped, or its disk not be in."""
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    except OSError as failure:
        raise not_done(NotWritten(folder, failure)) from failure
    print(text(spoken_language(), "cli.backup_folder_made", to=folder), file=sys.stderr)


def on_same_disk(data: Path, folder: Path) -> bool:
    """Say whether a folder is known to be lost together with the record."""
    if settings_in(data).database_url:
        return False
    return (data / LIVE_FILE).stat().st_dev == folder.stat().st_dev


def back_up(arguments: Namespace) -> int:
    """Take a copy, remove those that are too many, and tell."""
    folder: Path = arguments.to
    proven, copy = taken(arguments.data, folder)
    if copy.office_misfit is not None:
        status = told_misfit(0, copy.office_misfit, as_json=arguments.json)
        if not arguments.json:
            print(text(spoken_language(), "cli.backup_office", copy=copy.path), file=sys.stderr)
        return OFFICE_STATUS.get(copy.office_misfit.what, status)
    spared = [one.path for one in backups.known(folder) if holds_more(one.path, copy.office)]
    if arguments.keep:
        backups.keep(folder, arguments.keep, copy.path, spared)
        prune_files(folder)
    tell_taken(arguments, proven, copy, spared)
    return 0


def tell_taken(
    arguments: Namespace, proven: dict[int, Proven], copy: Copy, spared: list[Path]
) -> None:
    """Say what was copied, and what the technician should know of the folder."""
    folder, language = arguments.to, spoken_language()
    kept, same_disk = len(backups.known(folder)), on_same_disk(arguments.data, folder)
    more: dict[str, object] = {"copy": str(copy.path), "kept": kept, "same_disk": same_disk}
    if spared:
        more["spared"] = [str(one) for one in spared]
    tell(proven, copy.office, as_json=arguments.json, **more)
    if arguments.json:
        return
    print(text(language, "cli.backup_taken", copy=copy.path, count=kept))
    if spared:
        print(text(language, "cli.backup_spared", copy=spared[-1], count=len(spared)))
    if same_disk:
        print(text(language, "cli.backup_same_disk", to=folder))


def taken(data: Path, folder: Path) -> tuple[dict[int, Proven], Copy]:
    """Take a copy of a record that can be read; Stopped when nothing came of it."""
    record = place_of(data)
    backups.clear_abandoned(folder)
    copy = Copy(data, folder)
    try:
        proven = take(record, copy.path, copy.write, copy.heads)
    except (DBAPIError, psycopg.Error, NotReadable) as failure:
        raise unreadable(data, failure) from failure
    except (Misfit, NotTheSame, NotWritten, NoTool, ToolFailed) as failure:
        write_down(data, folder, proven=False)
        if isinstance(failure, Misfit):
            raise
        raise not_done(failure) from failure
    write_down(data, folder, proven=copy.office_misfit is None)
    return proven, copy


def write_down(data: Path, folder: Path, *, proven: bool) -> None:
    """Let the technician's page know; a record that can't be written to just now is no worse."""
    database, lines = settings_in(data).database_url, Connections()
    patience = Timer(NOTED_SECONDS, lines.cut)  # a record that waits for its standby may not answer
    patience.start()
    with suppress(SQLAlchemyError, psycopg.Error, sqlite3.Error, OSError):
        # What a hub remembers of its servers is not ours to keep.
        shared = engine_of(Succession(database, lines.open).connect) if database else None
        engine = shared or live_engine(data)
        note_backup(engine, str(folder.absolute()), Clock().now(), proven=proven)
        engine.dispose()
    patience.cancel()
