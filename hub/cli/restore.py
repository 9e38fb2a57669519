"""Puts a backup back where the record belongs: into the data folder, or into the database."""

from __future__ import annotations

import os
import sys
from contextlib import contextmanager, nullcontext
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, NamedTuple

from msgspec import structs
from sqlalchemy.exc import DBAPIError

from db.engine import OFFICE_FILE, reading_engine
from hub.app import portal_lease
from hub.app.record import AlreadyServed, lock
from hub.auth import keys
from hub.catalogue import text
from hub.cli import Stopped, command_parser, settings_in, spoken_language
from hub.cli.archive import as_backup, is_archive
from hub.cli.copy import is_empty, place_at
from hub.cli.restore_exchange import exchange_warning, has_exchanged
from hub.cli.trouble import not_done, unreadable
from hub.cli.trusted import restore_trusted
from hub.cli.verify import add_witness, tell, told_misfit, witness_of
from hub.record import backups
from hub.record.dump import NoTool
from hub.record.folder import Place
from hub.record.moving import NotMoved, move
from hub.record.proof import check_witness
from hub.record.replay import Misfit
from hub.record.restoring import copy_at, is_taken, put, stage
from hub.record.taking import SETTINGS, NotWritten
from hub.record.wholeness import NotReadable
from office.kit.database import backup as office_backup
from office.kit.database.verify import Verified

if TYPE_CHECKING:
    from argparse import Namespace
    from collections.abc import Callable, Iterator

    from hub.cli import Subparsers
    from hub.record.taking import Heads
    from hub.settings import Settings

    Prepare = Callable[[Path], "Proof"]


class Proof(NamedTuple):
    """What a backup was found to hold; no office where that is damaged."""

    sessions: Heads
    office: Verified | None
    exchanged: bool


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "restore", run)
    language = spoken_language()
    parser.add_argument(
        "source", type=Path, metavar="FROM", help=text(language, "cli.restore_from")
    )
    about = text(language, "cli.restore_replace")
    parser.add_argument("--replace", action="store_true", help=about)
    about = text(language, "cli.restore_damaged_office")
    parser.add_argument("--damaged-office", action="store_true", help=about)
    add_witness(parser)


def run(arguments: Namespace) -> int:
    """Prove the backup, then put it in place; what was there before is kept, or nothing changes."""
    chosen, witness = settings_in(arguments.data), witness_of(arguments)
    copy = source_of(arguments)
    try:
        with as_backup(copy, chosen) if is_archive(copy) else nullcontext(copy) as backup:
            prepare = partial(stage_all, backup, witness, damaged_office=arguments.damaged_office)
            if chosen.database_url:
                proof, aside = into_database(chosen, backup, prepare), None
            else:
                proof, aside = into_folder(chosen, backup, prepare, replace=arguments.replace)
    except Misfit as misfit:
        return told_misfit(misfit.session, misfit, as_json=arguments.json)
    except (NotWritten, NoTool) as failure:
        raise not_done(failure) from failure
    except (DBAPIError, NotReadable) as failure:
        raise unreadable(arguments.data, failure) from failure
    notes = [] if is_archive(copy) else finish(settings_in(arguments.data), copy, proof)
    more = {"copy": str(copy), "aside": aside and str(aside)}
    tell(proof.sessions, proof.office or Verified(), as_json=arguments.json, **more)
    if not arguments.json:
        tell_rest(chosen, copy, aside, whole=proof.office is not None)
    for note in filter(None, notes):
        print(note, file=sys.stderr if arguments.json else sys.stdout)
    return 0


def finish(restored: Settings, copy: Path, proof: Proof) -> list[str]:
    """Put the trusted authorities back, and return what the operator has yet to see to."""
    exchanges = proof.exchanged or restored.exchanges
    return [restore_trusted(restored, copy), exchange_warning(copy) if exchanges else ""]


def source_of(arguments: Namespace) -> Path:
    """Return the backup or the archive that is meant."""
    source: Path = arguments.source
    if source.suffix.lower() == ".zip" and source.is_file():
        raise Stopped("archive.cli_zipped", source=source)
    copy = source if is_archive(source) else copy_at(source)
    if copy is None:
        raise Stopped("cli.restore_none", source=source)
    if copy.parent == source and not arguments.json:
        tell_choice(copy)
    return copy


def tell_choice(copy: Path) -> None:
    """Say so where the names in a folder mislead, or are all that its newest was chosen by."""
    known, listed = backups.known(copy.parent), backups.listed(copy.parent)
    if len(known) <= 1:
        return
    if any(one.path.name not in listed for one in known):
        print(text(spoken_language(), "cli.restore_by_date", copy=copy), file=sys.stderr)
    elif (other := max(known).path) != copy:
        told = text(spoken_language(), "cli.restore_by_order", copy=copy, other=other.name)
        print(told, file=sys.stderr)


def stage_all(copy: Path, witness: list[str], folder: Path, *, damaged_office: bool) -> Proof:
    """Write sessions and office into an empty folder and prove them there."""
    proven, office = stage(copy, folder), None
    try:
        office_backup.extract(copy, folder)
        office = office_backup.verify_extracted(copy, folder)
    except Misfit as misfit:
        what = text(spoken_language(), f"cli.misfit.{misfit.what}", **misfit.values)
        if not damaged_office:
            raise Misfit(0, "office_copy", told=what) from misfit
        print(what, file=sys.stderr)
        if misfit.what == "office":  # it can't be read, so the office begins empty
            for file in folder.glob(f"{OFFICE_FILE}*"):
                file.unlink()
    check_witness(proven, set(witness) - set(office.digests if office else ()))
    return Proof(proven, office, has_exchanged(folder))


def into_folder(
    chosen: Settings, copy: Path, prepare: Prepare, *, replace: bool
) -> tuple[Proof, Path | None]:
    """Put a backup into a data folder that nobody serves."""
    data = chosen.data_dir
    data.mkdir(mode=0o700, parents=True, exist_ok=True)
    with left_alone(data):
        if not replace and (is_taken(data) or office_backup.has_changes(data)):
            raise Stopped("cli.restore_taken", data=data)
        with TemporaryDirectory(dir=data, prefix=".restoring-") as staged:
            proof = prepare(Path(staged))
            there = settings_after(chosen, copy)
            office_backup.copy_files(office_backup.store_of(copy), there, Path(staged))
            aside = put(Path(staged), copy, data)  # last: a record without its files would serve
    return proof, aside


def settings_after(chosen: Settings, copy: Path) -> Settings:
    """Return the settings that will name the store: a folder without any gets the copy's."""
    if (chosen.data_dir / SETTINGS).exists() or not (copy / SETTINGS).is_file():
        return chosen
    return structs.replace(settings_in(copy), data_dir=chosen.data_dir)


@contextmanager
def left_alone(data: Path) -> Iterator[None]:
    """Hold a data folder so that no hub begins to serve it."""
    try:
        handle = lock(data)
    except AlreadyServed as taken:
        raise Stopped("cli.already_served", data=data) from taken
    try:
        portal_lease.dismiss(data)  # it would go on taking reports into the replaced record
        yield
    finally:
        os.close(handle)


def into_database(chosen: Settings, copy: Path, prepare: Prepare) -> Proof:
    """Put a backup into a database that holds no session and no office work yet."""
    with TemporaryDirectory(prefix="nghitruong-") as folder:
        staged = Path(folder)
        proof = prepare(staged)
        try:
            fill_database(chosen, copy, staged)
        except NotMoved as refused:
            raise Stopped("cli.restore_database_taken") from refused
    return proof


def fill_database(chosen: Settings, copy: Path, staged: Path) -> None:
    """Carry what was staged, and the backup's files; NotMoved where something is there."""
    with place_at(chosen.database_url) as (target, opened):
        if not is_empty(target, opened):
            raise NotMoved("cli.copy_not_empty")
        there = structs.replace(chosen, data_dir=opened.data_dir)  # a data folder may not exist
        with office_backup.copying_office(office_backup.store_of(copy), there, staged):
            move(Place(reading_engine(staged), staged / "keys"), target, sealed=True)


def tell_rest(chosen: Settings, copy: Path, aside: Path | None, *, whole: bool) -> None:
    """Say what was restored, where the record before it is, and what no backup holds."""
    language = spoken_language()
    restored = "cli.restored" if whole else "cli.restored_sessions"
    print(text(language, "archive.cli_restored" if is_archive(copy) else restored, copy=copy))
    if aside is not None:
        print(text(language, "cli.restored_aside", aside=aside))
    has_keys = keys.VARIABLE in os.environ or (chosen.keys_dir / keys.FILE).exists()
    if not has_keys and not is_archive(copy):
        print(text(language, "cli.restored_keys", keys=chosen.keys_dir))
