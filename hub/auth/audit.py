"""The audit log of sign-ins, refusals, revocations, exports and settings. It holds no secrets."""

import os
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, nullcontext
from enum import StrEnum

import msgspec
from msgspec import Struct
from sqlalchemy import Connection, Executable, insert, select

from db import replication
from db.audit import audit
from hub.auth.service import AuthService
from hub.catalogue.errors import login_name

SHEET_HOLDER = "sheet:"  # begins an actor, before the sheet's number


class AuditAction(StrEnum):
    """The actions that the audit log records."""

    SIGNED_IN = "signed_in"
    SIGNED_OUT = "signed_out"
    PROVEN = "proven"
    REAUTHENTICATED = "reauthenticated"
    ADMINISTERED = "administered"
    REFUSED = "refused"
    REVOKED = "revoked"
    DEVICE_LOCKED = "device_locked"
    DEVICE_UNLOCKED = "device_unlocked"
    DEVICE_BOUND = "device_bound"
    DEVICE_ENROLLED = "device_enrolled"
    DESK_MADE = "desk_made"
    DESK_ENDED = "desk_ended"
    ACCOUNT_MADE = "account_made"
    ACCOUNT_RENAMED = "account_renamed"
    ACCOUNT_CLOSED = "account_closed"
    ACCOUNT_OPENED = "account_opened"
    ACCOUNT_LOCKED = "account_locked"
    ACCOUNT_UNLOCKED = "account_unlocked"
    ROLES_CHANGED = "roles_changed"
    SECRETS_SET = "secrets_set"
    PASSWORD_CHANGED = "password_changed"
    PHONE_CHANGED = "phone_changed"
    SSO_LINKED = "sso_linked"
    SSO_UNLINKED = "sso_unlinked"
    CREDENTIALS_WITHDRAWN = "credentials_withdrawn"
    PIN_ISSUED = "pin_issued"
    CARD_ISSUED = "card_issued"
    LINK_ISSUED = "link_issued"
    LINK_ENDED = "link_ended"
    DISPLAY_PAIRED = "display_paired"
    NOT_ALLOWED = "not_allowed"
    EXPORTED = "exported"
    SETTINGS_CHANGED = "settings_changed"
    SETTINGS_FILE_CHANGED = "settings_file_changed"
    SETTINGS_REVIEWED = "settings_reviewed"
    GUIDE_STARTED = "guide_started"
    GUIDE_SKIPPED = "guide_skipped"
    GUIDE_ENDED = "guide_ended"
    SESSION_STORED = "session_stored"
    SESSION_DELETED = "session_deleted"
    REHEARSED = "rehearsed"
    BACKED_UP = "backed_up"
    BACKUP_FAILED = "backup_failed"
    RESTORE_TRIED = "restore_tried"
    RESTORE_TRIAL_FAILED = "restore_trial_failed"
    KEY_ADDED = "key_added"
    RECORD_RESTORED = "record_restored"
    SIGN_INS_ENDED = "sign_ins_ended"
    REPEATED = "repeated"
    NOT_REPEATED = "not_repeated"
    ACCOUNTS_CONFIRMED = "accounts_confirmed"
    EVENTS_LOST = "events_lost"
    SESSION_LOST = "session_lost"


class ActingUser(Struct, frozen=True):
    """Who performs an action, and from which address."""

    actor: str
    address: str


def sheet_holder(number: str, address: str = "") -> ActingUser:
    """Return the actor who has typed a recovery sheet's code, and is known by nothing else."""
    return ActingUser(SHEET_HOLDER + number, address)


class AuditEntry(Struct, frozen=True, kw_only=True):
    """One row: on `at`, `actor` did `act` to `subject`."""

    number: int
    at: int
    actor: str
    act: str
    subject: str
    address: str
    detail: dict[str, str | int | bool]


def shell_user() -> ActingUser:
    """Return whoever runs this command, by their name on this machine and before any `sudo`."""
    names = (os.environ.get(variable) for variable in ("SUDO_USER", "LOGNAME", "USER"))
    return ActingUser(f"shell:{next(filter(None, names), None) or login_name()}", "")


def record_audit(
    connection: Connection,
    action: AuditAction,
    acting_user: ActingUser,
    subject: str,
    now: int,
    **detail: str | int | bool,
) -> None:
    """Write an audit entry in the same transaction as the action."""
    row = {
        "at": now,
        "actor": acting_user.actor,
        "act": action,
        "subject": subject,
        "address": acting_user.address,
        "detail": msgspec.json.encode(detail).decode(),
    }
    connection.execute(insert(audit), row)


def record_roles(
    connection: Connection,
    acting_user: ActingUser,
    person: str,
    now: int,
    before: Iterable[str],
    after: Iterable[str],
    **detail: str | int,
) -> None:
    """Write an entry with a person's old and new roles, unless they are the same."""
    old, new = (" ".join(sorted(roles)) for roles in (before, after))
    if old != new:
        action = AuditAction.ROLES_CHANGED
        record_audit(connection, action, acting_user, person, now, before=old, after=new, **detail)


def duties_before(auth: AuthService, person: str, since: int) -> set[str]:
    """Return the duties that a person held before any change to them since a time."""
    query = select(audit.c.detail).filter_by(act=AuditAction.ROLES_CHANGED, subject=person)
    with auth.engine.connect() as connection:
        details = map(msgspec.json.decode, connection.scalars(query.where(audit.c.at >= since)))
        return {role for one in details if "meeting" not in one for role in one["before"].split()}


@contextmanager
def start_up_transaction(auth: AuthService) -> Iterator[Connection]:
    """Open a transaction for a starting hub's entries. It does not wait long for a standby."""
    with (
        auth.engine.connect() as connection,
        replication.standby_timeout(connection) if auth.settings.database_url else nullcontext(),
        connection.begin(),
    ):
        yield connection


def entries(auth: AuthService, count: int = 100) -> list[AuditEntry]:
    """Return the newest rows."""
    return _read(auth, select(audit).order_by(audit.c.number.desc()).limit(count))


def entries_about(auth: AuthService, action: AuditAction, subject: str) -> list[AuditEntry]:
    """Return the rows of one action on a subject, oldest first."""
    query = select(audit).filter_by(act=action, subject=subject)
    return _read(auth, query.order_by(audit.c.number))


def _read(auth: AuthService, query: Executable) -> list[AuditEntry]:
    with auth.engine.connect() as connection:
        rows = connection.execute(query).mappings().all()
    return [AuditEntry(**{**row, "detail": msgspec.json.decode(row["detail"])}) for row in rows]
