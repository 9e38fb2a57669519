"""Link accounts to identities at an OpenID Connect provider, and sign in with them.

An identity replaces an existing account's password and nothing else. The office verifies it.
"""

from msgspec import Struct
from msgspec.structs import asdict, replace
from sqlalchemy import Connection, RowMapping, delete, insert, select, update

from db.accounts import account, identity
from db.accounts import link as sign_in_link
from db.engine import write
from db.sessions import session
from hub.auth import accounts, devices, lockout, sessions, sign_in
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.auth.service import AuthService, ClientInfo, Door
from hub.auth.sessions import NewSession
from hub.errors import UserError


class Identity(Struct, frozen=True):
    """A user of a provider. Names and addresses can be reassigned, so `label` is only shown."""

    issuer: str
    subject: str
    label: str = ""


class CodeRequired(Exception):
    """The account's TOTP code must be given too."""


def find(auth: AuthService, person: str) -> Identity | None:
    query = select(identity).filter_by(person=person)
    with auth.engine.connect() as connection:
        row = connection.execute(query).first()
    return Identity(row.issuer, row.subject, row.label) if row else None


def without_password(auth: AuthService, now: int) -> frozenset[str]:
    """Return the people who have no password, single sign-on or reusable link for staff pages."""
    by_link = (
        select(sign_in_link.c.person)
        .filter_by(reusable=True, ended_at=None, purpose=Door.DESK)
        .where(sign_in_link.c.expires_at > now)
    )
    with auth.engine.connect() as connection:
        able = set(connection.scalars(select(identity.c.person).union(by_link)))
    everybody = accounts.list_accounts(auth)
    return frozenset(each.person for each in everybody if not each.has_password) - able


def has_ended_on(auth: AuthService, device: str) -> bool:
    """Return whether a device's latest single sign-on was ended, as by signing out."""
    query = select(session.c.ended_at).filter_by(device=device, by_sso=True)
    with auth.engine.connect() as connection:
        return connection.scalar(query.order_by(session.c.created_at.desc()).limit(1)) is not None


def link(
    auth: AuthService, person: str, outside: Identity, acting_user: ActingUser, now: int
) -> None:
    """Give an account an identity, instead of any that it had."""
    with write(auth.engine) as connection:
        owner = _owner(connection, outside)
        if owner and owner["person"] != person:
            raise UserError("doors.sso_taken")
        if owner:
            return
        ended = unlink_in(connection, person, acting_user, now)
        connection.execute(insert(identity).values(person=person, **asdict(outside)))
        record_audit(
            connection, AuditAction.SSO_LINKED, acting_user, person, now, name=outside.label
        )
    auth.notify_revoked(ended)


def unlink(auth: AuthService, person: str, acting_user: ActingUser, now: int) -> None:
    """Remove an account's identity, and end the sessions that began with it."""
    with write(auth.engine) as connection:
        ended = unlink_in(connection, person, acting_user, now)
    auth.notify_revoked(ended)


def unlink_in(connection: Connection, person: str, acting_user: ActingUser, now: int) -> list[str]:
    """Like `unlink`, in the caller's transaction. Return the sessions to announce."""
    if not connection.execute(delete(identity).filter_by(person=person)).rowcount:
        return []
    record_audit(connection, AuditAction.SSO_UNLINKED, acting_user, person, now)
    return sessions.end_by_sso(connection, person, acting_user, now)


def authenticate(
    auth: AuthService,
    outside: Identity,
    client: ClientInfo,
    now: int,
    *,
    code: str | None = None,
    multi_factor: bool = False,
    is_exempt: lockout.IsExempt = lockout.nobody,
) -> NewSession:
    """Sign in with a verified identity. `multi_factor` says that the provider checked a second."""
    row = _open_account(auth, outside, client, now)
    person = row["person"]
    if (lock := lockout.lock_of(auth.settings, row, now)) and not is_exempt(person, lock):
        devices.record_seen(auth, client, now)
        raise sign_in.record_failure(auth, person, client, f"doors.lock_{lock}", now)
    sign_in.require_enrolment(auth, row)
    needs_code = row["totp"] is not None and not multi_factor
    if needs_code:
        _verify_code(auth, row, code, client, now)
    user = ActingUser(person, client.address)
    with write(auth.engine) as connection:
        owner = _owner(connection, outside)
        if owner is None or owner["person"] != person or owner["closed"]:  # changed meanwhile
            raise UserError("doors.sso_unknown")
        new = sessions.create_session(connection, auth.settings, person, Door.DESK, client, now)
        id = new.session.id
        accounts.update_row(connection, person, wrong=0, locked_at=0)
        lockout.record_exemption(connection, auth.settings, row, now)
        connection.execute(update(session).filter_by(id=id).values(by_sso=True))
        way = "sso_multi_factor" if multi_factor else "sso"
        record_audit(connection, AuditAction.SIGNED_IN, user, person, now, way=way, session=id)
        if needs_code:
            devices.record_success(connection, auth, person, client)
            record_audit(connection, AuditAction.REAUTHENTICATED, user, person, now, session=id)
    auth.notify_revoked(list(new.replaced))
    return replace(new, session=replace(new.session, by_sso=True))


def _open_account(auth: AuthService, outside: Identity, client: ClientInfo, now: int) -> RowMapping:
    with auth.engine.connect() as connection:
        row = _owner(connection, outside)
    if row and not row["closed"]:
        return row
    reason = "doors.sso_closed" if row else "doors.sso_unknown"
    person = row["person"] if row else ""
    user = ActingUser("", client.address)
    with write(auth.engine) as connection:
        record_audit(connection, AuditAction.REFUSED, user, person, now, reason=reason)
    raise UserError(reason)


def _verify_code(
    auth: AuthService, row: RowMapping, code: str | None, client: ClientInfo, now: int
) -> None:
    if code is None:
        raise CodeRequired
    devices.count_attempt(auth, row["person"], client, now)
    # Anybody's sign-in clears a device's failures, so the account has a limit as well.
    limit_key = f"Single sign-on:{row['person']}"
    if not auth.accounts.take(limit_key, now):
        raise UserError("doors.too_many")
    if not sign_in.consume_code(auth, row, code, now):
        lockout.count_failure(auth, row, client.address, now)
        raise sign_in.record_failure(auth, row["person"], client, "doors.code_refused", now)
    auth.accounts.refund(limit_key)


def _owner(connection: Connection, outside: Identity) -> RowMapping | None:
    matches = (identity.c.issuer == outside.issuer) & (identity.c.subject == outside.subject)
    return connection.execute(select(account).join(identity).where(matches)).mappings().first()
