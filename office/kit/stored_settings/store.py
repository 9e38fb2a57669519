"""Read and write stored settings, and bring them into each kind of process."""

import asyncio
import json
import logging
from collections.abc import Mapping
from contextlib import aclosing, suppress
from threading import Lock
from typing import Any

from msgspec import structs
from sqlalchemy import Connection, Engine, inspect, select
from sqlalchemy.exc import SQLAlchemyError

from db.engine import OFFICE_FILE, office_engine, read_only_engine
from db.polling import Poller
from hub.auth.keys import BadKey, Key, is_missing, load_key
from hub.settings import Settings
from office.kit.stored_settings.allowed import DEFAULTS, SECRETS, clean, fixed_names
from office.kit.stored_settings.tables import stored_setting

POLL_SECONDS = 2.0
log = logging.getLogger(__name__)
_refreshing = Lock()  # never held while waiting for a database or a file


def read_rows(connection: Connection) -> dict[str, str]:
    """Return the stored values by name, still encoded or encrypted."""
    return {row.name: row.value for row in connection.execute(select(stored_setting))}


def with_stored(settings: Settings, rows: Mapping[str, str], *, secrets: bool = True) -> Settings:
    """Return the settings with the stored values. A row that cannot be used is ignored."""
    if not (rows or settings.stored):
        return settings
    return _merge(snapshot(settings), rows, secrets=secrets)


def current_settings(office: Engine, settings: Settings) -> Settings:
    """Return the settings with all stored values, including the secrets.

    Pages need this, because their settings lack the secrets. A job's and a command's have them.
    """
    with office.connect() as connection:
        return with_stored(settings, read_rows(connection))


def load_stored(settings: Settings) -> Settings:
    """Return a command's settings with the stored values. It creates and migrates nothing."""
    if not _has_office(settings):
        return settings
    engine = read_only_engine(settings.data_dir, settings.database_url, OFFICE_FILE)
    try:
        return with_stored(settings, _read_if_migrated(engine))
    except SQLAlchemyError, OSError:  # the command reports this if it needs the database
        return settings
    finally:
        engine.dispose()


def save(connection: Connection, settings: Settings, values: Mapping[str, Any]) -> None:
    """Store values, or raise ValueError. A default value deletes its row."""
    cleaned = {name: clean(name, value) for name, value in values.items()}
    updated = structs.replace(settings, **cleaned)
    connection.execute(stored_setting.delete().where(stored_setting.c.name.in_(cleaned)))
    for name, value in cleaned.items():
        if value == DEFAULTS[name]:
            continue
        encoded = json.dumps(value)
        if name in SECRETS:
            encoded = _key(updated, name).seal(encoded.encode()).hex()
        connection.execute(stored_setting.insert().values(name=name, value=encoded))


def refresh(settings: Settings, office: Engine) -> None:
    """Update a server's settings in place, because all its parts share that object.

    Secrets are left out: whoever sends one takes a consistent copy from `with_stored`.
    """
    before = settings.stored
    try:
        rows = _read_if_migrated(office)
    except Exception as error:  # a sitting goes on whatever state the office's database is in
        log.debug("the stored settings can't be read: %s", type(error).__name__)
        return
    with _refreshing:
        if settings.stored is not before:  # another thread was faster, and its rows may be newer
            return
        updated = _merge(settings, rows, secrets=False)
        if updated == settings:
            return
        for name in (*settings.stored, *updated.stored, "stored"):
            structs.force_setattr(settings, name, getattr(updated, name))


def snapshot(settings: Settings) -> Settings:
    """Return a copy that no `refresh` has left half changed."""
    with _refreshing:
        return structs.replace(settings)


async def follow_stored(settings: Settings) -> None:
    """Refresh a server's settings until cancelled. It keeps them while the database is away."""
    # Not the pages' engine, which would create the office's tables.
    office = await asyncio.to_thread(office_engine, settings.data_dir, settings.database_url)
    async with aclosing(Poller(office)) as poller:
        while True:
            if _has_office(settings):
                await poller.run(refresh, settings, office)
            await asyncio.sleep(POLL_SECONDS)


def _merge(settings: Settings, rows: Mapping[str, str], *, secrets: bool) -> Settings:
    """Return the settings with the usable stored values, except where a setting is fixed.

    Secrets come last, because their key depends on other settings.
    """
    names = rows.keys() - fixed_names(settings)
    values = {}
    for name in names - SECRETS.keys():
        with suppress(ValueError):
            values[name] = clean(name, json.loads(rows[name]))
    defaults = {name: DEFAULTS[name] for name in settings.stored}
    updated = structs.replace(settings, **defaults | values)
    for name in names & SECRETS.keys() if secrets else ():
        with suppress(ValueError, BadKey, OSError):
            content = _key(updated, name).unseal(bytes.fromhex(rows[name]))
            values[name] = clean(name, json.loads(content))
    return structs.replace(updated, **values, stored=frozenset(values))


def _key(settings: Settings, secret: str) -> Key:
    """Return the key that encrypts a secret. It depends on the address that the secret is for.

    After a change of that address the secret is unreadable, so it cannot be sent to another server.
    """
    if is_missing(settings.keys_dir):  # loading would generate a new key
        raise ValueError("the installation's key is missing")
    destination = [getattr(settings, name) for name in SECRETS[secret]]
    return load_key(settings.keys_dir).derive(secret, json.dumps(destination).encode())


def _has_office(settings: Settings) -> bool:
    return bool(settings.database_url) or (settings.data_dir / OFFICE_FILE).exists()


def _read_if_migrated(office: Engine) -> dict[str, str]:
    with office.connect() as connection:
        return read_rows(connection) if inspect(connection).has_table(stored_setting.name) else {}
