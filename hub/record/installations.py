"""Tell whose a backup is, so that no installation writes, prunes or counts another's.

An installation is named by the first entry of its audit log, which every release wrote and which
survives a restore, a move and a new key. What is read from a backup is noted in the folder's list.
"""

import re
import sqlite3
import zlib
from collections.abc import Iterable
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from sqlalchemy import Engine, select
from sqlalchemy.exc import DBAPIError

from db.accounts import account
from db.audit import audit
from db.engine import LIVE_FILE, read_only_engine
from db.journal import event
from hub import progress
from hub.auth import keys
from hub.auth.audit import AuditAction
from hub.errors import UserError
from hub.record import backups
from hub.record.backups import Backup
from hub.record.blocks import BlockStore, MissingBlock
from hub.record.dump import NoTool, read_back
from hub.record.failures import ReadFailure, classify_failure
from hub.record.integrity import NotReadable
from hub.record.packing import unpack_record
from hub.record.replay import VerificationError
from hub.settings import Settings

_NOTE = re.compile(r"(\S+)=([0-9a-f]{16}|):([01]):([0-9a-f,]*);([0-9a-f]{8})?")


class Installation(NamedTuple):
    id: str = ""  # empty before the log's first entry, and if the record is damaged
    in_use: bool = False  # it has a password or a session
    keys: frozenset[str] = frozenset()  # fingerprints of the keys that it was served with

    def is_same(self, other: Installation) -> bool:
        if self.id and other.id:
            return self.id == other.id
        return not self.keys.isdisjoint(other.keys)

    @property
    def is_known(self) -> bool:
        return bool(self.id or self.keys)


class ForeignFolder(UserError):
    """A folder holds another installation's backups."""

    def __init__(self, folder: Path) -> None:
        super().__init__("cli.backup_foreign", to=str(folder))


def installation_of(settings: Settings) -> Installation:
    """Identify the installation with these settings. Nothing is written."""
    found = Installation()
    if settings.database_url or (settings.data_dir / LIVE_FILE).exists():
        try:
            found = _read(read_only_engine(settings.data_dir, settings.database_url))
        except DBAPIError as error:
            damage = (ReadFailure.DAMAGED, ReadFailure.FOREIGN)
            if classify_failure(error, settings.data_dir) not in damage:
                raise
    return found._replace(keys=found.keys.union(_held_keys(settings)[:1]))


def owners(folder: Path) -> dict[Backup, Installation]:
    """Return a folder's backups in the order they were made, each with its installation."""
    noted = _read_notes(folder)
    known = backups.list_backups(folder)
    if unnoted := [backup.path for backup in known if backup.path.name not in noted]:
        noted |= _read_backups(folder, unnoted)
    return {backup: noted[backup.path.name] for backup in known}


def backups_of(installation: Installation, found: dict[Backup, Installation]) -> list[Backup]:
    """Return an installation's backups. One that can't be identified is its if no other's is."""
    own = [backup for backup, owner in found.items() if owner.is_same(installation)]
    return list(found) if len(own) == sum(owner.is_known for owner in found.values()) else own


def own_backups(settings: Settings, folder: Path) -> list[Backup]:
    """Return this installation's complete backups in a folder, the newest last."""
    own = backups_of(installation_of(settings), owners(folder))
    return [backup for backup in own if backup.is_complete]


def may_write(settings: Settings, folder: Path) -> bool:
    """Return whether `claim_folder` would succeed. Nothing is written."""
    return _may_write(settings, installation_of(settings), owners(folder))


def folder_name(settings: Settings, parent: Path) -> str:
    """Return this installation's folder among several: the one it has used, or else a free name."""
    names = _held_keys(settings)  # a folder keeps the name of the key it began with
    installation = installation_of(settings)
    for name in names:
        with suppress(OSError):
            if any(map(installation.is_same, owners(parent / name).values())):
                return name
    name = names[0] if names else installation.id
    with suppress(OSError):
        if may_write(settings, parent / name):
            return name
    return f"{name}-{installation.id}"


def claim_folder(settings: Settings, folder: Path) -> Installation:
    """Return this installation if it may back up into a folder, or raise ForeignFolder."""
    installation, found = installation_of(settings), owners(folder)
    if not _may_write(settings, installation, found):
        raise ForeignFolder(folder)
    note_owners(folder, {backup.path.name: owner for backup, owner in found.items()})
    return installation


def note_owners(folder: Path, by_name: dict[str, Installation]) -> None:
    """Spare later runs the reading of these backups. Earlier releases skip such lines."""
    with suppress(OSError):
        noted = _read_notes(folder)
        lines = [
            f"{name}={owner.id}:{owner.in_use:d}:{','.join(sorted(owner.keys))};"
            for name, owner in by_name.items()
            if owner.is_known and noted.get(name) != owner
        ]
        if lines:
            with (folder / backups.ORDER).open("a", encoding="ascii") as file:
                file.writelines(f"\n{line}{_checksum(line)}" for line in lines)
            backups.sync_to_disk([folder / backups.ORDER])


def _may_write(
    settings: Settings, installation: Installation, found: dict[Backup, Installation]
) -> bool:
    if any(map(installation.is_same, found.values())):  # earlier releases let two share a folder
        return True
    # A restore keeps the key of the installation that it replaces, and takes over its timer.
    held = _held_keys(settings)
    others = {owner for owner in found.values() if owner.is_known}
    replaced = [owner for owner in others if not owner.keys.isdisjoint(held)]
    # The oldest releases logged no keys, so one backup answers for all of its installation.
    return all(
        any(map(owner.is_same, replaced)) and (installation.in_use or not owner.in_use)
        for owner in others
    )


def _held_keys(settings: Settings) -> list[str]:
    """Return the fingerprint of the current key, then those of its spares."""
    with suppress(OSError, keys.BadKey):
        if key := keys.read_key(settings.keys_dir):
            return [known.fingerprint for known in key.with_fallbacks]
    return []


def _read(engine: Engine) -> Installation:
    first_entry = select(audit.c.at, audit.c.act, audit.c.subject).order_by(audit.c.number)
    passwords = select(account.c.person).where(account.c.password.is_not(None))
    try:
        with engine.connect() as connection:
            first = connection.execute(first_entry.limit(1)).first()
            work = (passwords, select(event.c.meeting))
            in_use = any(connection.execute(query.limit(1)).first() for query in work)
            used = connection.scalars(select(audit.c.subject).filter_by(act=AuditAction.KEY_ADDED))
            id = sha256(repr(tuple(first)).encode()).hexdigest()[:16] if first else ""
            return Installation(id, in_use, frozenset(used))
    finally:
        engine.dispose()


def _read_notes(folder: Path) -> dict[str, Installation]:
    notes = filter(None, map(_NOTE.fullmatch, backups.index_lines(folder)))
    return {
        note[1]: Installation(note[2], note[3] == "1", frozenset(note[4].split(",")) - {""})
        for note in notes
        if note[5] in (None, _checksum(note[0][:-8]))  # earlier releases wrote none
    }


def _checksum(line: str) -> str:
    return f"{zlib.crc32(line.encode()):08x}"


def _read_backups(folder: Path, paths: Iterable[Path]) -> dict[str, Installation]:
    found = {}
    store = None
    for path in progress.track("cli.backup_step_blocks", paths):
        found[path.name] = Installation()
        if backups.is_encrypted(path):
            continue
        with (
            suppress(OSError, DBAPIError, sqlite3.Error, MissingBlock),
            suppress(NoTool, NotReadable, VerificationError),
            TemporaryDirectory(prefix="nghitruong-") as scratch,
        ):
            whole = path
            if backups.is_packed(path):
                store = store or BlockStore(folder / backups.SHARED_FILES)
                whole = unpack_record(store, path, Path(scratch))
            if not whole.is_dir():
                read_back(whole, Path(scratch))
                whole = Path(scratch)
            found[path.name] = _read(read_only_engine(whole, idle=True))
    return found
