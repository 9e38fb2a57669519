"""Ask signed-in staff for their second factor again. The audit log remembers each success."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Literal

from sqlalchemy import RowMapping, select

from db.audit import audit
from db.engine import write
from hub.auth import accounts, devices, hashers, sign_in
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.auth.policy import policy_of
from hub.auth.service import MINUTE, AuthService, ClientInfo
from hub.auth.sessions import Session
from hub.errors import UserError

Factor = Literal["code", "password", "none"]


def is_recent(auth: AuthService, session: Session, now: int) -> bool:
    """Return whether this session began, or was confirmed, in the last minutes."""
    earliest = now - policy_of(auth.settings).admin_confirm_minutes * MINUTE
    latest = now + MINUTE  # another hub's clock may be slightly ahead
    # A provider may sign in without asking anything.
    if earliest <= session.created_at <= latest and not session.by_sso:
        return True
    query = select(audit.c.number).where(
        audit.c.at.between(earliest, latest),
        audit.c.act == AuditAction.REAUTHENTICATED,
        audit.c.detail.contains(session.id),
    )
    with auth.engine.connect() as connection:
        return connection.execute(query.limit(1)).first() is not None


def factor_of(auth: AuthService, person: str) -> Factor:
    """Return what to ask for. An account that signs in only by link has nothing."""
    with auth.engine.connect() as connection:
        row = accounts.get_row(connection, person)
    if row["totp"] is not None:
        return "code" if auth.key.can_unseal(row["totp"]) else "none"
    return "password" if row["password"] else "none"


def verify(auth: AuthService, session: Session, answer: str, address: str, now: int) -> None:
    """Check a code or password. A wrong one counts as a failed sign-in."""
    factor = factor_of(auth, session.person)
    with attempt(auth, session, address, now) as row:
        if factor == "code":
            if not sign_in.consume_code(auth, row, answer, now):
                raise UserError("doors.code_refused")
        elif factor == "none" or not hashers.verify_password(row["password"], answer):
            raise UserError("doors.password_refused")


@contextmanager
def attempt(auth: AuthService, session: Session, address: str, now: int) -> Iterator[RowMapping]:
    """Yield the account's row for a check of its secrets, under the limits of a sign-in.

    A UserError from the block counts as a failure. Otherwise the session is confirmed.
    """
    person = session.person
    # Not the request's device: deleting that cookie must not lift a lock.
    client = ClientInfo(device=session.device, address=address)
    devices.count_attempt(auth, person, client, now)
    # Anybody's sign-in clears a device's failures, so the account has a limit as well.
    limit_key = f"Reauthentication:{person}"
    if not auth.accounts.take(limit_key, now):
        raise UserError("doors.too_many")
    with auth.engine.connect() as connection:
        row = accounts.get_row(connection, person)
    try:
        yield row
    except UserError as error:
        raise sign_in.record_failure(auth, person, client, error.reason, now) from None
    auth.accounts.refund(limit_key)
    with write(auth.engine) as connection:
        devices.record_success(connection, auth, person, client)
        user = ActingUser(person, address)
        record_audit(connection, AuditAction.REAUTHENTICATED, user, person, now, session=session.id)
