"""Copies the whole record to another disk while it is served, and proves the copy."""

import os
import sqlite3
import sys
from argparse import ArgumentTypeError, Namespace
from contextlib import suppress
from pathlib import Path
from threading import Timer

import psycopg
from sqlalchemy.exc import DBAPIError, SQLAlchemyError

from db.engine import LIVE_FILE, live_engine
from db.failover import PrimaryFinder
from db.postgres import Connections, create_pooled_engine
from hub.auth import keys, recovery
from hub.auth.audit import shell_user
from hub.auth.backups import BackupFacts, Writer
from hub.auth.backups import record_backup as note_backup
from hub.catalogue import text
from hub.catalogue.errors import describe_os_error
from hub.clock import Clock
from hub.meeting.base import HUB_ACTOR
from hub.record.backup_writer import (
    BackupMismatch,
    BackupWriteError,
)
from hub.record.dump import NoTool, ToolFailed
from hub.record.installations import ForeignFolder
from hub.record.integrity import NotReadable
from hub.record.proof import VerifiedSession
from hub.record.replay import VerificationError
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    load_settings,
    path,
    terminal_language,
)
from nghitruong.cli.backup_age import newest, report_age
from nghitruong.cli.ownership import FULL, preserve_ownership
from nghitruong.cli.storage_errors import AWAY, NEWER, not_done, unreadable
from nghitruong.cli.verify import (
    check_tails,
    format_results,
    office_line,
    place_of,
    print_results,
    report_mismatch,
)
from office.administration.admin.backups.operations import (
    BackupRun,
    CannotEncrypt,
    TidyResult,
    recovery_state,
)

OLD = 1
NOTED_SECONDS = 5.0
OFFICE_STATUS = {
    "office_no_room": FULL,
    "office_newer": NEWER,
    "office_busy": AWAY,
    "office_store_away": AWAY,
}


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "backup", run)
    language = terminal_language()
    parser.add_argument("to", type=path, metavar="TO", help=text(language, "cli.backup_to"))
    about = text(language, "cli.backup_keep")
    parser.add_argument("--keep", type=at_least_one, metavar="N", help=about)
    about = text(language, "cli.backup_max_age")
    parser.add_argument("--max-age", type=at_least_one, metavar="HOURS", help=about)
    about = text(language, "cli.backup_make_folder")
    parser.add_argument("--make-folder", action="store_true", help=about)
    parser.add_argument("--move", action="store_true", help=text(language, "cli.backup_move"))
    about = text(language, "cli.backup_remove_unencrypted")
    parser.add_argument("--remove-unencrypted", action="store_true", help=about)


def at_least_one(raw_value: str) -> int:
    """Read a number that may not be nothing."""
    if raw_value.isdecimal() and int(raw_value) > 0:
        return int(raw_value)
    raise ArgumentTypeError(text(terminal_language(), "cli.at_least_one", typed=raw_value))


def run(arguments: Namespace) -> int:
    """Take a copy and prove it; whatever goes wrong, say how old the newest good one is."""
    folder: Path = arguments.to
    if not folder.is_dir() and not arguments.make_folder:
        raise CommandError("cli.backup_no_folder", to=folder)
    if arguments.max_age is not None:
        return report_age(arguments.data, folder, arguments.max_age, as_json=arguments.json)
    if arguments.remove_unencrypted and not read_recovery(arguments.data).encrypts:
        raise CommandError("cli.backup_not_encrypted")
    if arguments.move:
        check_move(arguments.data, folder)
    if not folder.is_dir():
        make_folder(folder)
    try:
        with preserve_ownership(folder):
            return back_up(arguments)
    except VerificationError as misfit:
        status = report_mismatch(misfit.session, misfit, as_json=arguments.json)
    except CommandError as stopped:
        print(stopped.told(terminal_language()), file=sys.stderr)
        status = stopped.status
    if not arguments.json:
        print(newest(arguments.data, folder), file=sys.stderr)
    return status


def read_recovery(data: Path) -> recovery.RecoveryState:
    """Return the installation's sheets and switch, or stop if its record can't be read."""
    try:
        return recovery_state(load_settings(data))
    except (DBAPIError, psycopg.Error) as failure:
        raise unreadable(data, failure) from failure


def check_move(data: Path, folder: Path) -> None:
    """Stop unless the keys can go along, and the folder can be handed to this council."""
    place_of(data)  # stops if there is no record
    state = read_recovery(data)
    key = keys.read_key(load_settings(data).keys_dir) if state.code else None
    if key is None:
        raise CommandError("cli.backup_move_no_code")
    if recovery.foreign_seals(folder, key, state):
        raise CommandError("cli.backup_move_foreign", to=folder)


def make_folder(folder: Path) -> None:
    """Make the folder and say so: its name may be mistyped, or its disk not be in."""
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    except OSError as failure:
        raise not_done(BackupWriteError(folder, failure)) from failure
    print(text(terminal_language(), "cli.backup_folder_made", to=folder), file=sys.stderr)


def on_same_disk(data: Path, folder: Path) -> bool:
    """Say whether a folder is known to be lost together with the record."""
    if load_settings(data).database_url:
        return False
    return (data / LIVE_FILE).stat().st_dev == folder.stat().st_dev


def back_up(arguments: Namespace) -> int:
    """Take a copy, remove those that are too many, and tell."""
    folder: Path = arguments.to
    proven, copy = create_backup(arguments.data, folder, move=arguments.move)
    tidied = copy.tidy(arguments.keep, remove_unencrypted=arguments.remove_unencrypted)
    is_complete = copy.office_misfit is None
    writer = Writer.TIMER if _is_run_by_timer() else Writer.COMMAND
    record_backup(arguments.data, folder, proven=is_complete, facts=copy.facts(writer))
    if copy.office_misfit is not None:
        status = report_mismatch(0, copy.office_misfit, as_json=arguments.json)
        if not arguments.json:
            print(text(terminal_language(), "cli.backup_office", copy=copy.path), file=sys.stderr)
        return OFFICE_STATUS.get(copy.office_misfit.what, status)
    print_backup(arguments, proven, copy, tidied.spared)
    print_warnings(tidied)
    check_tails(arguments.data)  # last, because a copy of what is left is still worth having
    return 0


def print_warnings(tidied: TidyResult) -> None:
    """Report trouble with earlier backups. The new one is verified and needs none of them."""
    language = terminal_language()
    if tidied.damaged:
        facts = {"count": len(tidied.damaged), "copy": tidied.damaged[-1]}
        print(text(language, "cli.backup_damaged", **facts), file=sys.stderr)
    if tidied.locked:
        facts = {"count": len(tidied.locked), "copy": tidied.locked[-1]}
        print(text(language, "cli.backup_locked", **facts), file=sys.stderr)
    if tidied.error:
        reason = describe_os_error(language, tidied.error)
        print(text(language, "cli.backup_not_packed", reason=reason), file=sys.stderr)


def print_backup(
    arguments: Namespace, proven: dict[int, VerifiedSession], copy: BackupRun, spared: list[Path]
) -> None:
    """Say what was copied, and what the technician should know of the folder."""
    folder, language = arguments.to, terminal_language()
    kept = sum(backup.is_complete for backup in copy.own_backups())
    same_disk = on_same_disk(arguments.data, folder)
    more: dict[str, object] = {"copy": str(copy.path), "kept": kept, "same_disk": same_disk}
    if spared:
        more["spared"] = [str(entry) for entry in spared]
    print_results(proven, copy.office, as_json=arguments.json, **more)
    if arguments.json:
        return
    print(text(language, "cli.backup_taken", copy=copy.path, count=kept))
    if arguments.move:
        print(text(language, "cli.backup_moved", to=folder))
    if spared:
        print(text(language, "cli.backup_spared", copy=spared[-1], count=len(spared)))
    if same_disk and not arguments.move:
        print(text(language, "cli.backup_same_disk", to=folder))


def create_backup(
    data: Path, folder: Path, *, move: bool = False
) -> tuple[dict[int, VerifiedSession], BackupRun]:
    """Take a copy of a record that can be read; Stopped when nothing came of it."""
    place_of(data)  # stops if there is no record
    try:
        copy = BackupRun(load_settings(data), folder, move=move)
        proven = copy.take(lambda heads, office: format_results(heads) + office_line(office))
    except (DBAPIError, psycopg.Error, NotReadable) as failure:
        raise unreadable(data, failure) from failure
    except (ForeignFolder, CannotEncrypt) as failure:
        record_backup(data, folder, proven=False)
        raise CommandError(failure.reason, **failure.values) from failure
    except (VerificationError, BackupMismatch, BackupWriteError, NoTool, ToolFailed) as failure:
        record_backup(data, folder, proven=False)
        if isinstance(failure, VerificationError):
            raise
        raise not_done(failure) from failure
    return proven, copy


def _is_run_by_timer() -> bool:
    return os.environ.get("TRIGGER_UNIT", "").endswith(".timer")  # systemd sets it


def record_backup(
    data: Path, folder: Path, *, proven: bool, facts: BackupFacts | None = None
) -> None:
    """Let the technician's page know; a record that can't be written to just now is no worse."""
    database, lines = load_settings(data).database_url, Connections()
    patience = Timer(
        NOTED_SECONDS, lines.abort
    )  # a record that waits for its standby may not answer
    patience.start()
    actor = HUB_ACTOR if _is_run_by_timer() else shell_user().actor
    with suppress(SQLAlchemyError, psycopg.Error, sqlite3.Error, OSError):
        # What a hub remembers of its servers is not ours to keep.
        shared = (
            create_pooled_engine(PrimaryFinder(database, lines.open).connect) if database else None
        )
        engine = shared or live_engine(data)
        note_backup(
            engine, str(folder.absolute()), Clock().now(), proven=proven, facts=facts, actor=actor
        )
        engine.dispose()
    patience.cancel()
