"""Record which installation keys a database was used with, so that a missing one is noticed."""

from contextlib import suppress

from sqlalchemy import Connection, select
from sqlalchemy.exc import SQLAlchemyError

from db.audit import audit
from hub.auth.audit import ActingUser, AuditAction, record_audit, start_up_transaction
from hub.auth.service import AuthService
from hub.meeting.base import HUB_ACTOR


def used_keys(connection: Connection) -> set[str]:
    """Return the fingerprints of the keys that the record was served with."""
    return set(connection.scalars(select(audit.c.subject).filter_by(act=AuditAction.KEY_ADDED)))


def register_key(auth: AuthService, now: int) -> list[str]:
    """Record the current key once, and return the fingerprints of earlier keys that are gone."""
    used: set[str] = set()
    with (
        suppress(SQLAlchemyError),  # a hub must start on a full disk too; the next start records it
        start_up_transaction(auth) as connection,
    ):
        used = used_keys(connection)
        if auth.key.fingerprint not in used:
            record_audit(
                connection,
                AuditAction.KEY_ADDED,
                ActingUser(HUB_ACTOR, ""),
                auth.key.fingerprint,
                now,
            )
    return sorted(used - {key.fingerprint for key in auth.key.with_fallbacks})
