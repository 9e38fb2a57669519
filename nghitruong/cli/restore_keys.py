"""`restore --keys-only`: bring lost keys back from a backup disk, and leave the record as it is."""

import json
import os
from argparse import Namespace
from contextlib import suppress

from sqlalchemy.exc import DBAPIError, SQLAlchemyError

from db.engine import live_engine, write
from hub.auth import keys, recovery
from hub.auth.audit import AuditAction, record_audit, sheet_holder
from hub.catalogue import text
from hub.clock import Clock
from hub.errors import UserError
from hub.record.choosing import find_keys
from hub.record.installations import installation_of
from hub.settings import Settings
from nghitruong.cli import CommandError, load_settings, terminal_language
from nghitruong.cli.storage_errors import unreadable
from nghitruong.cli.verify import ask_for_code, place_of


def run(arguments: Namespace) -> int:
    """Add the key files that the data folder lacks. The hub may be running."""
    settings = load_settings(arguments.data)
    place_of(arguments.data)  # stops if there is no record, as after a mistyped --data
    try:
        own = installation_of(settings)
        code = ask_for_code()
        key_files = find_keys(arguments.source, code, own)
    except UserError as error:
        raise CommandError(error.reason, **error.values) from error
    except DBAPIError as failure:
        raise unreadable(arguments.data, failure) from failure
    added = recovery.add_missing_keys(settings.keys_dir, key_files, code)
    if added:
        _log(settings, code)
    held = keys.read_key(settings.keys_dir)
    absent = sorted(own.keys - {key.fingerprint for key in held.with_fallbacks} if held else ())
    if arguments.json:
        print(json.dumps({"added": added, "absent": absent}))
    else:
        _print_result(settings, added, absent)
    return int(bool(absent))


def _print_result(settings: Settings, added: list[str], absent: list[str]) -> None:
    language, folder = terminal_language(), settings.keys_dir
    key = "cli.keys_restored" if added else "cli.keys_none_added"
    print(text(language, key, keys=folder, names=", ".join(added)))
    for fingerprint in absent:
        file = folder / keys.SPARE.format(fingerprint)
        needs_variable = keys.VARIABLE in os.environ and file.exists()
        key = "cli.keys_into_variable" if needs_variable else "cli.keys_not_on_disk"
        print(text(language, key, fingerprint=fingerprint, file=file))


def _log(settings: Settings, code: str) -> None:
    engine = live_engine(settings.data_dir, settings.database_url)
    # The keys are back, also if the record can't be written to just now.
    with suppress(SQLAlchemyError), write(engine) as connection:
        holder = sheet_holder(recovery.sheet_number(code))
        action = AuditAction.ADMINISTERED
        record_audit(connection, action, holder, "", Clock().now(), what="backups.restore_keys")
    engine.dispose()
