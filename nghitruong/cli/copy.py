"""Carries a record from a data folder to a database of several hubs, or back."""

import json
import re
import sqlite3
from argparse import Namespace
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from msgspec import structs
from sqlalchemy.exc import DBAPIError

from db.engine import LIVE_FILE
from hub import progress
from hub.catalogue import text
from hub.journal_repair import record_restore
from hub.record.folder import RecordLocation, sessions
from hub.record.integrity import NotReadable
from hub.record.replay import VerificationError
from hub.record.transfer import TransferError, transfer_record
from hub.settings import FILE, Settings
from hub.settings_file import read_settings_file
from nghitruong.app.storage import open_storage
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    load_settings,
    non_empty,
    terminal_language,
)
from nghitruong.cli.ownership import preserve_ownership
from nghitruong.cli.storage_errors import unusable
from nghitruong.cli.verify import office_facts, office_line, report_mismatch
from office.kit.database.backup import copy_office, has_changes, verify_office
from office.kit.database.verify import VerifiedOffice
from office.kit.files.store import open_store

type Opened = tuple[RecordLocation, Settings]

SCHEMES = ("postgresql://", "postgres://")
STORE_SETTINGS = ("files_at", "s3_bucket")


class Copied(NamedTuple):
    heads: dict[int, str]
    office: VerifiedOffice
    store: str = ""
    shared: bool = False  # source and target use the same store


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "copy", run)
    language = terminal_language()
    for name in ("source", "target"):
        parser.add_argument(name, type=non_empty, help=text(language, f"cli.copy_{name}"))
    parser.add_argument("--session", type=int, metavar="N", help=text(language, "cli.copy_session"))


def run(arguments: Namespace) -> int:
    """Copy while neither place is served; 2 and why, when nothing was copied."""
    if is_folder(arguments.source) and not (Path(arguments.source) / LIVE_FILE).is_file():
        raise CommandError("cli.no_record", data=arguments.source)
    try:
        with open_location(arguments.source) as source, open_location(arguments.target) as target:
            copied = copy_sessions(source, target, arguments.session)
    except TransferError as refused:
        raise CommandError(refused.why, **refused.values) from refused
    except VerificationError as misfit:
        if misfit.what.startswith("office"):
            return report_mismatch(0, misfit, as_json=arguments.json)
        raise CommandError("cli.copy_unsound", event=misfit.number) from misfit
    except (DBAPIError, NotReadable) as broken:
        raise unusable_of(arguments, broken) from broken
    print_digests(copied, as_json=arguments.json)
    return 0


@progress.step("progress.copy")
def copy_sessions(source: Opened, target: Opened, only: int | None) -> Copied:
    """Copy one session, or all with the office and its files, and prove them at the target."""
    (old, here), (new, there) = source, target
    if only is not None:
        return Copied(transfer_record(old, new, only), VerifiedOffice())
    if not is_empty(new, there):
        raise TransferError("cli.copy_not_empty")
    here = verified_source(here)
    if store_name(here) == store_name(there) and not there.database_url:
        there = with_own_store(there)  # a new data folder must be whole by itself
    with (
        preserve_ownership(there.files_dir),
        copy_office(open_store(here), there, here.data_dir, here.database_url),
    ):
        heads = transfer_record(old, new)
    record_restore(new.engine)
    office = verify_office(open_store(there), there.data_dir, there.database_url)
    return Copied(heads, office, store_name(there), store_name(here) == store_name(there))


def verified_source(source: Settings) -> Settings:
    """Return the settings that find the source's files: the environment's may be the target's."""
    try:
        verify_office(open_store(source), source.data_dir, source.database_url)
    except VerificationError:
        with suppress(VerificationError):
            if (settings := with_own_store(source)) != source:
                verify_office(open_store(settings), settings.data_dir, settings.database_url)
                return settings
        raise
    return source


def with_own_store(settings: Settings) -> Settings:
    """Return the settings with the store that the folder's own file names, if any."""
    defaults = structs.asdict(Settings())
    written = read_settings_file(settings.data_dir / FILE, defaults)
    own = {name: written[name].value if name in written else "" for name in STORE_SETTINGS}
    if not own["s3_bucket"]:
        own |= dict.fromkeys(("s3_endpoint", "s3_access_key", "s3_secret_key"), "")
    return load_settings(settings.data_dir, database_url=settings.database_url, **own)


def store_name(settings: Settings) -> str:
    if settings.s3_bucket:
        return f"{settings.s3_endpoint.rstrip('/')}/{settings.s3_bucket}"
    if settings.database_url and not settings.files_at:
        return re.sub(r"password=[^&]*", "password=", without_secret(settings.database_url))
    return str(settings.files_dir.resolve())


def is_empty(place: RecordLocation, settings: Settings) -> bool:
    """Say whether a place holds neither a session nor office work."""
    return not sessions(place) and not has_changes(settings.data_dir, settings.database_url)


def unusable_of(arguments: Namespace, broken: Exception) -> CommandError:
    """Return which of the two places can't be used, and why."""
    of_file = isinstance(broken, DBAPIError) and isinstance(broken.orig, sqlite3.Error)
    places = (arguments.target, arguments.source)
    place = next((entry for entry in places if is_folder(entry) == of_file), arguments.source)
    database = "" if is_folder(place) else place
    return unusable(Path(place), database, broken).with_status(CommandError.status)


def is_folder(named: str) -> bool:
    """Say whether a place is a data folder, not the address of a database."""
    if "://" in named and not named.startswith(SCHEMES):
        raise CommandError("cli.database_address")
    return not named.startswith(SCHEMES)


def without_secret(named: str) -> str:
    """Return a place as it may be told: of an address, where it leads and not who goes there."""
    scheme, _, rest = named.rpartition("://")
    return named if is_folder(named) else f"{scheme}://{rest.rpartition('@')[2]}"


@contextmanager
def open_location(named: str) -> Iterator[Opened]:
    """Open a place that nobody else serves meanwhile."""
    with TemporaryDirectory() as nowhere:
        data = Path(named if is_folder(named) else nowhere)
        database = "" if is_folder(named) else named
        settings = load_settings(data, database_url=database)
        with preserve_ownership(data), closing(open_storage(settings)) as record:
            if not record.enter():
                raise CommandError("cli.already_served", data=without_secret(named))
            yield RecordLocation(record.engine, data / "keys"), settings


def print_digests(copied: Copied, *, as_json: bool) -> None:
    """Print each session's digest, which is the same in both places."""
    heads, office, store, shared = copied
    if as_json:
        files = {"store": store, "store_shared": shared} if office.needed else {}
        lines = [{"session": number, "head": head} for number, head in heads.items()]
        print(json.dumps({"sessions": lines, **office_facts(office), **files}))
        return
    for number, head in heads.items():
        print(text(terminal_language(), "cli.copied", session=number, head=head))
    print(office_line(office), end="")
    if office.needed:
        key = "cli.copy_files_shared" if shared else "cli.copy_files"
        print(text(terminal_language(), key, store=store))
