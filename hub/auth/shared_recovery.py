"""Give every hub, timer and command of an installation the same recovery sheet and encryption.

Each works on the files in its own keys folder, and the record ties them together. The audit log
says that backups are encrypted. A cluster's database also holds the codes, encrypted with the
installation's key. Backups leave those out, or an old sheet would reveal the new one.
"""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from msgspec import Struct, json, structs
from sqlalchemy import Connection, Engine, inspect, select
from sqlalchemy.exc import SQLAlchemyError

from db.audit import audit
from db.engine import LIVE_FILE, write
from db.recovery import shared_recovery
from hub.auth import keys, recovery
from hub.auth.audit import ActingUser, AuditAction, record_audit, start_up_transaction
from hub.auth.recovery import RecoveryState, Sheet
from hub.auth.service import AuthService
from hub.meeting.base import HUB_ACTOR
from hub.settings import Settings

ENCRYPT_ACTION = "backups.encrypt"


class _SealedSheet(Struct, frozen=True):
    fingerprint: str
    code: bytes
    printed: bool


class _Shared(Struct, frozen=True):
    sheets: tuple[_SealedSheet, ...] = ()  # the current one last
    is_new: bool = False  # see `RecoveryState.will_encrypt`


def read_state(settings: Settings, live: Engine) -> RecoveryState:
    """Return the installation's sheets, and whether it encrypts its backups. Write nothing."""
    if not (settings.database_url or (settings.data_dir / LIVE_FILE).exists()):
        return recovery.read_state(settings.keys_dir)
    with live.connect() as connection:
        return _read(settings, connection)


@contextmanager
def changing(auth: AuthService) -> Iterator[Path]:
    """Yield this hub's keys folder with the installation's state, and share what is changed."""
    settings = auth.settings
    with write(auth.engine) as connection:
        recovery.write_state(settings.keys_dir, _read(settings, connection))
        yield settings.keys_dir
        _share_sheets(auth, connection)


def share_at_start(auth: AuthService, now: int) -> None:
    """Tell the other writers of backups what only this hub's folder says, as after an upgrade."""
    # A hub must start on a full disk too. The next start tries again.
    with suppress(SQLAlchemyError, OSError), start_up_transaction(auth) as connection:
        _share_sheets(auth, connection)
        log_encryption(auth.settings, connection, ActingUser(HUB_ACTOR, ""), now)


def log_encryption(
    settings: Settings, connection: Connection, acting_user: ActingUser, now: int
) -> None:
    """Write into the audit log that backups are encrypted, if they are and it does not say so."""
    is_on = any(map(recovery.encrypts_backups, _keys_folders(settings)))
    if is_on and not _log_says_encrypted(connection):
        action = AuditAction.ADMINISTERED
        record_audit(connection, action, acting_user, "", now, what=ENCRYPT_ACTION)


def _read(settings: Settings, connection: Connection) -> RecoveryState:
    state = RecoveryState()
    if settings.database_url:
        state = _unseal(_read_shared(connection), settings)
    for folder in _keys_folders(settings):
        state = _merge(state, recovery.read_state(folder))
    return structs.replace(state, encrypts=state.encrypts or _log_says_encrypted(connection))


def _merge(known: RecoveryState, local: RecoveryState) -> RecoveryState:
    """Add a folder's state. Its sheet becomes the current one only if it was not known yet."""
    fingerprints = {sheet.fingerprint for sheet in known.sheets}
    added = tuple(sheet for sheet in local.sheets if sheet.fingerprint not in fingerprints)
    is_newer = bool(added) and added[-1] == local.sheets[-1] and bool(added[-1].code)
    theirs = {sheet.fingerprint: sheet for sheet in local.sheets}
    updated = []
    for sheet in known.sheets:
        same = theirs.get(sheet.fingerprint, sheet)
        printed = sheet.printed or same.printed
        updated.append(Sheet(sheet.code or same.code, printed, sheet.fingerprint))
    return RecoveryState(
        sheets=(*updated, *added) if is_newer else (*added, *updated),
        encrypts=known.encrypts or local.encrypts,
        will_encrypt=known.will_encrypt or local.will_encrypt,
    )


def _keys_folders(settings: Settings) -> list[Path]:
    """Return the keys folders to read, the one with the newest code last.

    A cluster's hubs have folders named by their ports, in the one that the timer is given.
    Version 0.4.0 kept the sheet and the switch in only one of them.
    """
    if not settings.database_url:
        return [settings.keys_dir]
    data = settings.data_dir.absolute()
    top = data.parent if data.name.isdecimal() else data
    folders = {data / "keys", top / "keys"}
    with suppress(OSError):
        folders |= {path for path in top.glob("*/keys") if not (path.parent / LIVE_FILE).exists()}
    return sorted(folders, key=_code_made_at)


def _code_made_at(keys_dir: Path) -> int:
    with suppress(OSError):
        return (keys_dir / recovery.CODE_FILE).stat().st_mtime_ns
    return 0


def _log_says_encrypted(connection: Connection) -> bool:
    if not inspect(connection).has_table(audit.name):
        return False
    switched_on = (audit.c.act == AuditAction.ADMINISTERED) & audit.c.detail.contains(
        f'"what":"{ENCRYPT_ACTION}"'
    )
    written = (audit.c.act == AuditAction.BACKED_UP) & audit.c.detail.contains('"encrypted":true')
    query = select(audit.c.number).where(switched_on | written).limit(1)
    return connection.scalar(query) is not None


def _read_shared(connection: Connection) -> _Shared:
    has_table = inspect(connection).has_table(shared_recovery.name)  # no hub is upgraded yet
    stored = connection.scalar(select(shared_recovery.c.state)) if has_table else None
    return json.decode(stored, type=_Shared) if stored else _Shared()


def _unseal(shared: _Shared, settings: Settings) -> RecoveryState:
    """Decrypt the codes. One that this process lacks the key to stays empty."""
    key = None
    with suppress(OSError, keys.BadKey):
        key = keys.read_key(settings.keys_dir)
    sheets = []
    for sealed in shared.sheets:
        code = key.unseal(sealed.code).decode() if key and key.can_unseal(sealed.code) else ""
        sheets.append(Sheet(code, sealed.printed, sealed.fingerprint))
    return RecoveryState(sheets=tuple(sheets), will_encrypt=shared.is_new)


def _share_sheets(auth: AuthService, connection: Connection) -> None:
    if not auth.settings.database_url:
        return
    connection.exec_driver_sql("LOCK TABLE shared_recovery IN EXCLUSIVE MODE")  # hubs start at once
    stored, state = _read_shared(connection), _read(auth.settings, connection)
    earlier = {sheet.fingerprint: sheet.code for sheet in stored.sheets}
    sheets = []
    for sheet in filter(lambda sheet: sheet.fingerprint, state.sheets):
        sealed = earlier.get(sheet.fingerprint, b"")
        if sheet.code and not (sealed and auth.key.can_unseal(sealed)):
            sealed = auth.key.seal(sheet.code.encode())
        sheets.append(_SealedSheet(sheet.fingerprint, sealed, sheet.printed))
    shared = _Shared(tuple(sheets), state.will_encrypt and not state.encrypts)
    if shared != stored:
        connection.execute(shared_recovery.delete())
        row = {"id": 1, "state": json.encode(shared).decode()}
        connection.execute(shared_recovery.insert().values(row))
