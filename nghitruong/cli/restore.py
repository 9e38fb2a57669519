"""Puts a backup back where the record belongs: into the data folder, or into the database."""

import os
import sys
from argparse import Namespace
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager, suppress
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from msgspec import structs
from sqlalchemy.exc import DBAPIError

from db.engine import OFFICE_FILE, live_engine, read_only_engine, write
from hub.auth import keys, recovery
from hub.auth.audit import sheet_holder
from hub.catalogue import text
from hub.errors import UserError
from hub.record import backups
from hub.record.backup_writer import SETTINGS, BackupWriteError, Heads
from hub.record.choosing import Choice, choose_backup, open_backup
from hub.record.dump import NoTool
from hub.record.folder import RecordLocation
from hub.record.installations import backups_of, installation_of, owners
from hub.record.integrity import NotReadable
from hub.record.packing import repaired_parts, unpacked
from hub.record.proof import check_witness
from hub.record.replay import VerificationError
from hub.record.restore import find_backup, find_on_disk, has_links, install_record, is_taken, stage
from hub.record.transfer import TransferError, transfer_record
from hub.settings import Settings
from nghitruong.app import portal_lease
from nghitruong.app.storage import AlreadyServed, lock
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    load_settings,
    non_empty,
    restore_keys,
    terminal_language,
)
from nghitruong.cli.archive import as_backup, is_archive
from nghitruong.cli.copy import is_empty, open_location
from nghitruong.cli.ownership import preserve_ownership
from nghitruong.cli.restore_exchange import exchange_warning, has_exchanged
from nghitruong.cli.restore_newer import findings_of, lend_keys, newer_place, print_caught_up
from nghitruong.cli.storage_errors import not_done, unreadable
from nghitruong.cli.verify import (
    add_witness,
    ask_for_code,
    print_results,
    report_mismatch,
    witness_of,
)
from office.administration.admin.backups import extras
from office.administration.admin.backups.damage import verify_for_restore
from office.administration.admin.backups.portable import forget_old_place, stage_settings
from office.administration.admin.backups.repeating.newer import replaced_places
from office.administration.admin.backups.repeating.staged import CaughtUp, catch_up
from office.administration.admin.backups.restoring import log_restore
from office.administration.admin.backups.trusted import restore_trusted
from office.kit.database import backup as office_backup
from office.kit.database.verify import VerifiedOffice

type Prepare = Callable[[Path], Proof]
type BringExtras = Callable[[Settings], AbstractContextManager[None]]


class Proof(NamedTuple):
    """What a backup was found to hold; no office where that is damaged."""

    sessions: Heads
    office: VerifiedOffice | None
    exchanged: bool
    skipped_settings: Sequence[str] = ()
    damaged: Sequence[str] = ()  # names of the files that are not restored
    caught_up: CaughtUp = CaughtUp()


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "restore", run)
    language = terminal_language()
    parser.add_argument(
        "source", type=Path, metavar="FROM", help=text(language, "cli.restore_from")
    )
    about = text(language, "cli.restore_replace")
    parser.add_argument("--replace", action="store_true", help=about)
    about = text(language, "cli.restore_damaged_office")
    parser.add_argument("--damaged-office", action="store_true", help=about)
    parser.add_argument("--keys", action="store_true", help=text(language, "cli.restore_keys"))
    about = text(language, "cli.restore_keys_only")
    parser.add_argument("--keys-only", action="store_true", help=about)
    about = text(language, "cli.restore_newer")
    parser.add_argument("--newer", type=non_empty, metavar="PLACE", help=about)
    add_witness(parser)


def run(arguments: Namespace) -> int:
    """Prove the backup, then put it in place; what was there before is kept, or nothing changes."""
    if arguments.keys_only:
        return restore_keys.run(arguments)
    settings, witness = load_settings(arguments.data), witness_of(arguments)
    named = [newer_place(arguments.newer)] if arguments.newer else []
    copy, key_files, code = choose_source(arguments, settings)
    if settings.on_province_server and has_links(copy.parent.resolve() / copy.name):
        raise CommandError("cli.restore_links", source=copy)
    key = recovery.key_in(key_files) or own_key(settings)
    brought: list[extras.Staged] = []
    opened = as_backup(copy, settings) if is_archive(copy) else unpacked(copy, key, repair=True)
    try:
        with opened as backup:
            repaired = [] if is_archive(copy) else repaired_parts(copy, backup)
            source = backup if backups.is_encrypted(copy) else copy
            moved = settings.on_province_server or extras.latest_move(source) is not None
            bring = partial(bring_extras, source, brought, skip_missing=arguments.damaged_office)

            def prepare(staged: Path) -> Proof:
                found = stage_all(
                    backup, witness, staged, damaged_office=arguments.damaged_office, moved=moved
                )
                if code:
                    log_sheet_holder(staged, code, copy)
                if is_archive(copy):  # it holds no account
                    return found
                places = [*replaced_places(settings), *named]
                lend_keys(staged, key_files, [settings.data_dir, *(one.folder for one in places)])
                return found._replace(caught_up=catch_up(staged, copy, places))

            if settings.database_url:
                proof, aside = into_database(settings, backup, prepare, bring), None
            else:
                proof, aside = into_folder(
                    settings, backup, prepare, bring, replace=arguments.replace
                )
            notes = (
                []
                if is_archive(copy)
                else finish(load_settings(arguments.data), copy, backup, proof)
            )
    except VerificationError as misfit:
        return report_mismatch(misfit.session, misfit, as_json=arguments.json)
    except (BackupWriteError, NoTool) as failure:
        raise not_done(failure) from failure
    except (DBAPIError, NotReadable) as failure:
        raise unreadable(arguments.data, failure) from failure
    if key_files:
        recovery.install_keys(settings.keys_dir, key_files)
        repaired = [*repaired, *recovery.damaged_seals(copy.resolve().parent, code)]
    more: dict[str, object] = {"copy": str(copy), "aside": aside and str(aside)}
    recordings = brought[0] if brought else extras.Staged()
    if recordings.missing:
        more["missing_recordings"] = recordings.missing
    losses = {
        "damaged": [*proof.damaged, *recordings.damaged],
        "repaired": repaired,
    }
    for name, found in losses.items():
        if found:
            more[name] = found
            names = "; ".join(found)
            print(text(terminal_language(), f"cli.restore_{name}", names=names), file=sys.stderr)
    more |= findings_of(proof.caught_up)
    print_results(proof.sessions, proof.office or VerifiedOffice(), as_json=arguments.json, **more)
    if not arguments.json:
        print_result(settings, copy, aside, whole=proof.office is not None)
        if not is_archive(copy):
            print_recordings(recordings)
            print_caught_up(proof.caught_up)
    for note in filter(None, notes):
        print(note, file=sys.stderr if arguments.json else sys.stdout)
    return 0


def choose_source(arguments: Namespace, settings: Settings) -> tuple[Path, dict[str, bytes], str]:
    """Return the backup or the archive that is meant and, with `--keys`, its keys and the code."""
    source: Path = arguments.source
    if source.suffix.lower() == ".zip" and source.is_file():
        raise CommandError("archive.cli_zipped", source=source)
    if not (is_archive(source) or find_backup(source) or find_on_disk(source)):
        raise CommandError("cli.restore_none", source=source)  # before it asks for the code
    own = None
    with suppress(DBAPIError):  # the restore itself says what is wrong with the database
        own = installation_of(settings)
    try:
        code = ask_for_code() if arguments.keys else ""
        choice = (
            open_backup(source, code) if is_archive(source) else choose_backup(source, code, own)
        )
    except UserError as error:
        raise CommandError(error.reason, **error.values) from error
    if choice.path.parent == source and not arguments.json:
        print_choice(choice)
    return choice.path, choice.key_files, code


def log_sheet_holder(staged: Path, code: str, copy: Path) -> None:
    """Note in the staged record that the holder of a recovery sheet has restored it."""
    engine = live_engine(staged)
    try:
        with write(engine) as connection:
            log_restore(connection, sheet_holder(recovery.sheet_number(code)), copy)
    finally:
        engine.dispose()


def own_key(settings: Settings) -> keys.Key | None:
    with suppress(OSError, keys.BadKey):
        return keys.read_key(settings.keys_dir)
    return None


def finish(restored: Settings, copy: Path, whole: Path, proof: Proof) -> list[str]:
    """Put the trusted authorities back, and return what the operator has yet to see to."""
    exchanges = proof.exchanged or restored.exchanges
    notes = [restore_trusted(restored, whole, copy), exchange_warning(copy) if exchanges else ""]
    if names := ", ".join(proof.skipped_settings):
        notes.append(text(terminal_language(), "backups.skipped_settings", names=names))
    return notes


def print_choice(choice: Choice) -> None:
    """Say so where the names in a folder mislead, or are all that its newest was chosen by."""
    copy = choice.path
    found, listed = owners(copy.parent), backups.listed(copy.parent)
    known = backups_of(choice.installation, found)
    if len(known) < len(found):
        print(text(terminal_language(), "cli.restore_own", copy=copy), file=sys.stderr)
    if len(known) <= 1:
        return
    if any(backup.path.name not in listed for backup in known):
        print(text(terminal_language(), "cli.restore_by_date", copy=copy), file=sys.stderr)
    elif (other := max(known).path) != copy:
        message = text(terminal_language(), "cli.restore_by_order", copy=copy, other=other.name)
        print(message, file=sys.stderr)


def stage_all(
    copy: Path, witness: list[str], folder: Path, *, damaged_office: bool, moved: bool
) -> Proof:
    """Write sessions and office into an empty folder and prove them there."""
    proven, office = stage(copy, folder), None
    damaged: list[str] = []
    try:
        office_backup.extract(copy, folder)
        office, (damaged, _) = verify_for_restore(copy, folder)
    except VerificationError as misfit:
        what = text(terminal_language(), f"cli.misfit.{misfit.what}", **misfit.values)
        if not damaged_office:
            raise VerificationError(0, "office_copy", told=what) from misfit
        print(what, file=sys.stderr)
        if misfit.what == "office":  # it can't be read, so the office begins empty
            for file in folder.glob(f"{OFFICE_FILE}*"):
                file.unlink()
    check_witness(proven, set(witness) - set(office.digests if office else ()))
    skipped = forget_old_place(folder) if moved and office else []
    return Proof(proven, office, has_exchanged(folder), skipped, damaged)


@contextmanager
def bring_extras(
    copy: Path, brought: list[extras.Staged], settings: Settings, *, skip_missing: bool
) -> Iterator[None]:
    """Verify recordings before the block and put them in place after it. Tell `brought`."""
    if not extras.has_list(copy):
        yield
        return
    settings.data_dir.mkdir(mode=0o700, parents=True, exist_ok=True)
    with TemporaryDirectory(dir=settings.data_dir, prefix=".restoring-") as folder:
        staged = extras.stage(copy, settings, Path(folder))
        if not (staged.is_complete or skip_missing):
            facts = {"count": len(staged.damaged), "first": staged.damaged[0]}
            raise CommandError("cli.restore_extras_damaged", **facts)
        brought.append(staged)
        yield
        with preserve_ownership(settings.recordings_dir):
            extras.install(Path(folder), settings)


def print_recordings(staged: extras.Staged) -> None:
    """Say how many recordings came back, and how many did not."""
    language = terminal_language()
    if staged.files:
        print(text(language, "backups.extras", count=staged.files))
    if missing := staged.missing:
        print(text(language, "backups.extras_missing", count=len(missing), first=missing[0]))
    elif not (staged.files or staged.damaged):
        print(text(language, "backups.extras_none"))


def into_folder(
    settings: Settings, copy: Path, prepare: Prepare, bring: BringExtras, *, replace: bool
) -> tuple[Proof, Path | None]:
    """Put a backup into a data folder that nobody serves."""
    data = settings.data_dir
    data.mkdir(mode=0o700, parents=True, exist_ok=True)
    with lock_folder(data):
        if not replace and (is_taken(data) or office_backup.has_changes(data)):
            raise CommandError("cli.restore_taken", data=data)
        with TemporaryDirectory(dir=data, prefix=".restoring-") as staged:
            proof = prepare(Path(staged))
            # A shared server never takes the backup's settings.toml as it is.
            given = Path(staged) if settings.on_province_server else copy
            if settings.on_province_server and not (data / SETTINGS).exists():
                skipped = stage_settings(settings, copy, given)
                proof = proof._replace(skipped_settings=[*skipped, *proof.skipped_settings])
            there = settings_after(settings, given)
            with bring(there), preserve_ownership(there.files_dir):
                office_backup.copy_files(office_backup.backup_store(copy), there, Path(staged))
            # Last: a record without its files would serve.
            aside = install_record(Path(staged), given, data)
    return proof, aside


def settings_after(settings: Settings, copy: Path) -> Settings:
    """Return the settings that will name the store: a folder without any gets the copy's."""
    if (settings.data_dir / SETTINGS).exists() or not (copy / SETTINGS).is_file():
        return settings
    return structs.replace(load_settings(copy), data_dir=settings.data_dir)


@contextmanager
def lock_folder(data: Path) -> Iterator[None]:
    """Hold a data folder so that no hub begins to serve it."""
    try:
        handle = lock(data)
    except AlreadyServed as taken:
        raise CommandError("cli.already_served", data=data) from taken
    try:
        portal_lease.dismiss(data)  # it would go on taking reports into the replaced record
        yield
    finally:
        os.close(handle)


def into_database(settings: Settings, copy: Path, prepare: Prepare, bring: BringExtras) -> Proof:
    """Put a backup into a database that holds no session and no office work yet."""
    with TemporaryDirectory(prefix="nghitruong-") as folder:
        staged = Path(folder)
        proof = prepare(staged)
        try:
            with bring(settings):
                fill_database(settings, copy, staged)
        except TransferError as refused:
            raise CommandError("cli.restore_database_taken") from refused
    return proof


def fill_database(settings: Settings, copy: Path, staged: Path) -> None:
    """Carry what was staged, and the backup's files; NotMoved where something is there."""
    with open_location(settings.database_url) as (target, opened):
        if not is_empty(target, opened):
            raise TransferError("cli.copy_not_empty")
        there = structs.replace(settings, data_dir=opened.data_dir)  # a data folder may not exist
        with office_backup.copy_office(office_backup.backup_store(copy), there, staged):
            transfer_record(
                RecordLocation(read_only_engine(staged), staged / "keys"), target, sealed=True
            )


def print_result(settings: Settings, copy: Path, aside: Path | None, *, whole: bool) -> None:
    """Say what was restored, where the record before it is, and what no backup holds."""
    language = terminal_language()
    restored = "cli.restored" if whole else "cli.restored_sessions"
    print(text(language, "archive.cli_restored" if is_archive(copy) else restored, copy=copy))
    if aside is not None:
        print(text(language, "cli.restored_aside", aside=aside))
    has_keys = keys.VARIABLE in os.environ or (settings.keys_dir / keys.FILE).exists()
    if not has_keys and not is_archive(copy):
        print(text(language, "cli.restored_keys", keys=settings.keys_dir))
