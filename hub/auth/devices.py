"""Devices and their lockout. Wrong PINs lock the device, never the person.

A device is identified by a random cookie. An attempt is counted before the secret is checked and
refunded on success, so parallel attempts gain nothing. Discarding the cookie gives an unknown
device, and all of those share `wrong_per_account_hour` attempts per account. The person's known
devices and the tablet bound to their seat are exempt from that limit.
"""

from msgspec import Struct
from sqlalchemy import Connection, RowMapping, func, insert, select, update

from db.accounts import account, device
from db.engine import write
from db.sessions import session
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.auth.keys import new_token
from hub.auth.limits import address_key
from hub.auth.service import MINUTE, AuthService, ClientInfo
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.settings import Settings

SHORT_ID_LENGTH = 6


class Device(Struct, frozen=True, kw_only=True):
    """A device in the clerk's list. `mark` is its short id, which the device also displays."""

    id: str
    mark: str
    bound_to: str | None
    wrong: int
    locked_until: int
    address: str
    seen_at: int
    desk: bool = False
    enrolled: bool = False
    people: tuple[str, ...] = ()


def new_cookie() -> str:
    """Return the cookie value for a new device."""
    return new_token()


def short_id(id: str) -> str:
    """Return the six characters by which people identify a device."""
    return id[:SHORT_ID_LENGTH].upper()


def count_attempt(
    auth: AuthService, person: str, client: ClientInfo, now: int, limit_key: str = ""
) -> None:
    """Count a sign-in attempt, or raise UserError if it is locked out or rate limited.

    With a `limit_key`, it does not use up the attempts that the person has for their PIN.
    """
    if not auth.addresses.take(address_key(client.address), now):
        raise UserError("doors.too_many")
    with write(auth.engine) as connection:
        row = _upsert(connection, client, now)
        locked = row["locked_until"] > now
        if not locked:
            _store_attempts(connection, auth.settings, client.device, row["wrong"] + 1, now)
        is_own = row["bound_to"] == person
        familiar = (is_own and not row["enrolled"]) or _used_by(connection, client.device, person)
    if locked:
        error = UserError("doors.device_locked", minutes=_minutes(row["locked_until"] - now))
        raise record_refusal(auth, person, client, error, now)
    # Nobody else can use up an enrolled device's tries, yet whoever enrols it cannot guess freely.
    key = limit_key or person
    if not familiar and not auth.accounts.take(f"Enrolled:{key}" if is_own else key, now):
        _restore_attempts(auth, client.device, row)
        raise record_refusal(auth, person, client, UserError("doors.account_guarded"), now)


def record_refusal(
    auth: AuthService, person: str, client: ClientInfo, error: UserError, now: int
) -> UserError:
    """Audit a sign-in that is refused for another reason than a wrong secret. Return `error`."""
    with write(auth.engine) as connection:
        # An unknown name may be a password that was typed into the wrong field.
        known = connection.scalar(select(account.c.person).filter_by(person=person)) or ""
        _audit_refusal(connection, known, client, error.reason, now)
    return error


def _audit_refusal(
    connection: Connection, person: str, client: ClientInfo, reason: str, now: int
) -> None:
    stranger, mark = ActingUser("", client.address), short_id(client.device)
    record_audit(connection, AuditAction.REFUSED, stranger, person, now, reason=reason, device=mark)


def record_success(
    connection: Connection, auth: AuthService, person: str, client: ClientInfo, limit_key: str = ""
) -> None:
    """Clear the device's failures and refund the attempt."""
    clear = {"wrong": 0, "locked_until": 0}
    connection.execute(update(device).where(device.c.id == client.device).values(clear))
    auth.accounts.refund(limit_key or person)


def record_failure(
    connection: Connection, person: str, client: ClientInfo, reason: str, now: int
) -> UserError:
    """Audit a failed attempt, and return the error to show: `reason`, or the lockout."""
    acting_user = ActingUser("", client.address)  # not authenticated
    until, attempts = connection.execute(
        select(device.c.locked_until, device.c.wrong).where(device.c.id == client.device)
    ).one()
    _audit_refusal(connection, person, client, reason, now)
    if until <= now:
        return UserError(reason)
    record_audit(
        connection,
        AuditAction.DEVICE_LOCKED,
        acting_user,
        short_id(client.device),
        now,
        wrong=attempts,
    )
    return UserError("doors.device_locked", minutes=_minutes(until - now))


def unlock(auth: AuthService, id: str, acting_user: ActingUser, now: int) -> None:
    """Clear a device's lockout."""
    with write(auth.engine) as connection:
        clear = {"wrong": 0, "locked_until": 0}
        if not connection.execute(update(device).where(device.c.id == id).values(clear)).rowcount:
            raise UserError("doors.no_device")
        record_audit(connection, AuditAction.DEVICE_UNLOCKED, acting_user, short_id(id), now)


def bind(
    auth: AuthService,
    id: str,
    person: str | None,
    acting_user: ActingUser,
    now: int,
    *,
    enrolled: bool = False,
) -> None:
    """Bind a tablet to a delegate's seat, or unbind it. An `enrolled` one always needs the PIN."""
    with write(auth.engine) as connection:
        if person is not None:
            closed = connection.scalar(select(account.c.closed).filter_by(person=person))
            if closed is None:
                raise UserError("doors.nobody")
        before = connection.execute(select(device).where(device.c.id == id)).first()
        if before is None:
            raise UserError("doors.no_device")
        if before.bound_to == person:  # saving a row again must not change its kind
            return
        if person is not None and closed:
            raise UserError("doors.account_is_closed")
        values = {"bound_to": person, "enrolled": enrolled}
        connection.execute(update(device).where(device.c.id == id).values(values))
        record_audit(
            connection,
            AuditAction.DEVICE_ENROLLED if enrolled else AuditAction.DEVICE_BOUND,
            acting_user,
            short_id(id),
            now,
            before=before.bound_to or "",
            after=person or "",
        )


def is_enrolled(auth: AuthService, id: str) -> bool:
    """Return whether a device was enrolled by its mark, and so stands on no seat."""
    with auth.engine.connect() as connection:
        return bool(connection.scalar(select(device.c.enrolled).where(device.c.id == id)))


def tablets_of(auth: AuthService, person: str) -> list[str]:
    """Return the ids of the tablets that are bound to a person's seat."""
    with auth.engine.connect() as connection:
        return list(connection.scalars(select(device.c.id).where(device.c.bound_to == person)))


def record_seen(auth: AuthService, client: ClientInfo, now: int) -> None:
    """Record a device that opened the sign-in page, so that it appears in the clerk's list."""
    with write(auth.engine) as connection:
        _upsert(connection, client, now)


def bound_to(auth: AuthService, id: str) -> str | None:
    """Return the person whose seat a device is bound to."""
    query = select(device.c.bound_to).where(device.c.id == id)
    with auth.engine.connect() as connection:
        person: str | None = connection.execute(query).scalar()
    return person


def list_devices(auth: AuthService, count: int = 500) -> list[Device]:
    """Return the devices seen last, locked ones first, with the people who used each."""
    query = select(device).order_by((device.c.wrong > 0).desc(), device.c.seen_at.desc())
    with auth.engine.connect() as connection:
        rows = connection.execute(query.limit(count)).mappings().all()
        used = select(session.c.device, session.c.person).distinct()
        people: dict[str, list[str]] = {}
        for id, person in connection.execute(used):
            people.setdefault(id, []).append(person)
    return [
        Device(mark=short_id(row["id"]), people=tuple(people.get(row["id"], ())), **row)
        for row in rows
    ]


def locked_short_ids(auth: AuthService, now: int) -> list[str]:
    """Return the short ids of the locked devices."""
    with auth.engine.connect() as connection:
        locked = connection.scalars(select(device.c.id).where(device.c.locked_until > now))
        return sorted(map(short_id, locked))


def _upsert(connection: Connection, client: ClientInfo, now: int) -> RowMapping:
    lookup = select(device).where(device.c.id == client.device)
    values = {"address": client.address, "seen_at": now}
    query = update(device).where(device.c.id == client.device).values(values)
    if not connection.execute(query).rowcount:
        connection.execute(insert(device).values(id=client.device, **values))
    return connection.execute(lookup).mappings().one()


def _used_by(connection: Connection, id: str, person: str) -> bool:
    query = select(func.count()).where(session.c.device == id, session.c.person == person)
    return bool(connection.execute(query).scalar())


def _store_attempts(
    connection: Connection, settings: Settings, id: str, attempts: int, now: int
) -> None:
    """Store the attempt count and its lockout, which grows until a sign-in succeeds."""
    over = attempts - settings.free_tries
    steps = settings.lock_minutes
    until = now + steps[min(over, len(steps) - 1)] * MINUTE if over >= 0 else 0
    values = {"wrong": attempts, "locked_until": until}
    connection.execute(update(device).where(device.c.id == id).values(values))


def _restore_attempts(auth: AuthService, id: str, row: RowMapping) -> None:
    values = {"wrong": row["wrong"], "locked_until": row["locked_until"]}
    with write(auth.engine) as connection:
        connection.execute(update(device).where(device.c.id == id).values(values))


def _minutes(remaining: int) -> int:
    return -(-remaining // (60 * SECOND))
