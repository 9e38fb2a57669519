"""Sign-in methods: number or card with PIN, bound tablet, password with TOTP, and link.

Each returns the new session, or raises an error that does not reveal whether the name or the secret
was wrong. Hashes are computed outside the write lock.
"""

from msgspec import Struct
from sqlalchemy import Connection, RowMapping, select, update

from db.accounts import account
from db.engine import write
from hub.auth import accounts, desks, devices, hashers, lockout, networks, passwords, sessions, totp
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.auth.limits import address_key
from hub.auth.lockout import IsExempt, Lock
from hub.auth.policy import policy_of
from hub.auth.service import AuthService, ClientInfo, Door
from hub.auth.sessions import NewSession
from hub.auth.unicode_forms import canonical_password
from hub.errors import UserError


class ClaimedIdentity(Struct, frozen=True, kw_only=True):
    """The person that a number or card names, not yet authenticated."""

    person: str
    name: str


def identify(auth: AuthService, identifier: str, client: ClientInfo, now: int) -> ClaimedIdentity:
    """Return the delegate whom a number or a card's digits name."""
    if not auth.addresses.take(address_key(client.address), now):
        raise UserError("doors.too_many")
    with auth.engine.connect() as connection:
        row = accounts.row_by_identifier(connection, identifier)
    if row is None or row["pin"] is None or row["closed"]:
        raise UserError("doors.no_such_number")
    return ClaimedIdentity(person=row["person"], name=row["name"])


def by_pin(
    auth: AuthService, person: str, pin: str, client: ClientInfo, now: int, *, leads: bool = False
) -> NewSession:
    """Sign in at a seat, or at the desk if the person `leads` and the device is a desk."""
    row = _account_row(auth, person)
    networks.check_device(auth, person, client, now)  # first, so that outsiders cannot guess
    devices.count_attempt(auth, person, client, now)
    stored = None if row is None or row["closed"] else row["pin"]
    if not hashers.verify_pin(auth.key, person, stored, pin):
        raise record_failure(auth, person, client, "doors.wrong_pin", now)
    return _complete(auth, person, Door.SEAT, client, now, way="pin", leads=leads)


def needs_pin(auth: AuthService, client: ClientInfo, now: int) -> bool:
    """Return whether even a bound tablet must ask for the PIN."""
    return (
        auth.settings.pin_on_bound_tablets
        or devices.is_enrolled(auth, client.device)
        or networks.needs_enrolment(auth, client.address, now)
    )


def by_seat(auth: AuthService, person: str, client: ClientInfo, now: int) -> NewSession:
    """Sign in without a PIN on the tablet bound to the seat, if the settings allow it."""
    row = _account_row(auth, person)
    bound = devices.bound_to(auth, client.device) == person
    if needs_pin(auth, client, now) or not bound or row is None or row["closed"]:
        raise UserError("doors.pin_needed")
    return _complete(auth, person, Door.SEAT, client, now, way="bound_tablet")


def by_password(
    auth: AuthService,
    login: str,
    password: str,
    code: str,
    client: ClientInfo,
    now: int,
    *,
    is_exempt: IsExempt = lockout.nobody,
) -> NewSession:
    """Sign staff in by password, and by TOTP code if one is enrolled or required."""
    with auth.engine.connect() as connection:
        row = accounts.row_by_identifier(connection, login)
    person = row["person"] if row else ""
    limit_key = f"Password:{person or login.casefold()}"
    devices.count_attempt(auth, person or login.casefold(), client, now, limit_key)
    lock = lockout.lock_of(auth.settings, row, now) if row else None
    lock = None if lock and is_exempt(person, lock) else lock
    # A locked account answers as a wrong password does, so guessing on reveals nothing.
    stored = None if row is None or row["closed"] or lock is Lock.WRONG_TRIES else row["password"]
    hashed_form = hashers.matching_form(stored, password)
    if hashed_form is None or row is None:
        raise _refuse_password(auth, row, client, now)
    try:
        require_enrolment(auth, row)
    except UserError as error:
        raise devices.record_refusal(auth, person, client, error, now) from None
    if row["totp"] is not None and not consume_code(auth, row, code, now):
        raise _refuse_password(auth, row, client, now)
    if lock:
        raise record_failure(auth, person, client, "doors.lock_dormant", now)
    if hashed_form != canonical_password(password):
        _rehash(auth, row, password)
    # Only now can a password from before the level be judged. A weak one counts as expired.
    is_weak = auth.settings.has_security_level and passwords.weakness(auth.settings, row, password)
    with write(auth.engine) as connection:
        expiry = {"password_set_at": 0} if is_weak else {}
        accounts.update_row(connection, person, wrong=0, locked_at=0, **expiry)
        lockout.record_exemption(connection, auth.settings, row, now)
    return _complete(auth, person, Door.DESK, client, now, way="password", limit_key=limit_key)


def _rehash(auth: AuthService, row: RowMapping, password: str) -> None:
    """Store a password in the canonical form, unless it was changed meanwhile. Its age stays."""
    stored = hashers.hash_password(password)
    unchanged = update(account).filter_by(person=row["person"], password=row["password"])
    with write(auth.engine) as connection:
        connection.execute(unchanged.values(password=stored))


def _refuse_password(
    auth: AuthService, row: RowMapping | None, client: ClientInfo, now: int
) -> UserError:
    if row and row["password"]:
        lockout.count_failure(auth, row, client.address, now)
    may_be_locked = policy_of(auth.settings).lockout_tries
    reason = "doors.wrong_or_locked" if may_be_locked else "doors.wrong_password"
    return record_failure(auth, row["person"] if row else "", client, reason, now)


def by_link(
    connection: Connection, auth: AuthService, person: str, door: Door, client: ClientInfo, now: int
) -> NewSession:
    """Create a session in the transaction that redeems its link."""
    new_session = sessions.create_session(connection, auth.settings, person, door, client, now)
    acting_user = ActingUser(person, client.address)
    record_audit(
        connection,
        AuditAction.SIGNED_IN,
        acting_user,
        person,
        now,
        way="link",
        session=new_session.session.id,
    )
    return new_session


def require_enrolment(auth: AuthService, row: RowMapping) -> None:
    """Refuse an account whose TOTP secret is unreadable, or required and missing."""
    lost = row["totp"] is not None and not auth.key.can_unseal(row["totp"])
    if lost or (row["totp"] is None and auth.settings.totp_required):
        raise UserError("doors.totp_not_set")


def consume_code(auth: AuthService, row: RowMapping, code: str, now: int) -> bool:
    """Accept a TOTP code once. The conditional update rejects a concurrent replay."""
    secret = auth.key.unseal(row["totp"]).decode()
    step = totp.matching_step(secret, code, now, row["totp_step"])
    if step == 0:
        return False
    last = (account.c.person == row["person"]) & (account.c.totp_step == row["totp_step"])
    with write(auth.engine) as connection:
        return connection.execute(update(account).where(last).values(totp_step=step)).rowcount == 1


def _complete(
    auth: AuthService,
    person: str,
    door: Door,
    client: ClientInfo,
    now: int,
    way: str,
    *,
    leads: bool = False,
    limit_key: str = "",
) -> NewSession:
    with write(auth.engine) as connection:
        devices.record_success(connection, auth, person, client, limit_key)
        at_desk = (
            desks.create_desk_session(connection, auth, person, client, now) if leads else None
        )
        new_session = at_desk or sessions.create_session(
            connection, auth.settings, person, door, client, now
        )
        way = "desk_pin" if at_desk else way
        acting_user = ActingUser(person, client.address)
        record_audit(
            connection,
            AuditAction.SIGNED_IN,
            acting_user,
            person,
            now,
            way=way,
            session=new_session.session.id,
        )
    auth.notify_revoked(list(new_session.replaced))
    return new_session


def record_failure(
    auth: AuthService, person: str, client: ClientInfo, reason: str, now: int
) -> UserError:
    with write(auth.engine) as connection:
        return devices.record_failure(connection, person, client, reason, now)


def _account_row(auth: AuthService, person: str) -> RowMapping | None:
    query = select(account).where(account.c.person == person)
    with auth.engine.connect() as connection:
        return connection.execute(query).mappings().one_or_none()
