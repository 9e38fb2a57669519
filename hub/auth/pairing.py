"""Pair hall displays by a six-digit code that is valid once, for five minutes."""

import secrets

from msgspec import Struct
from sqlalchemy import Connection, Select, insert, select, update

from db.displays import display, pairing
from db.engine import write
from hub.auth import sessions
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.auth.limits import address_key
from hub.auth.service import MINUTE, AuthService, ClientInfo, Door
from hub.auth.sessions import NewSession
from hub.errors import UserError

DIGITS = 6
CODE_LIFETIME = 5 * MINUTE


class Code(Struct, frozen=True, kw_only=True):
    """What an unpaired display shows."""

    digits: str
    expires_at: int


class Display(Struct, frozen=True, kw_only=True):
    """One display of the hall."""

    id: str
    name: str
    room: str
    made_at: int


def current_code(auth: AuthService, client: ClientInfo, now: int) -> Code:
    """Return the device's pending code, or issue a new one."""
    return pending_code(auth, client, now) or issue_code(auth, client, now)


def pending_code(auth: AuthService, client: ClientInfo, now: int) -> Code | None:
    """Return the device's code if it has not been entered or expired."""
    query = _select_pending(now).where(pairing.c.device == client.device)
    with auth.engine.connect() as connection:
        row = connection.execute(query).mappings().first()
    return Code(digits=row["digits"], expires_at=row["expires_at"]) if row else None


def issue_code(auth: AuthService, client: ClientInfo, now: int) -> Code:
    """Return a fresh code for a device; its earlier one ends."""
    if not auth.addresses.take(address_key(client.address), now):
        raise UserError("doors.too_many")
    code = {"device": client.device, "expires_at": now + CODE_LIFETIME}
    with write(auth.engine) as connection:
        _end_codes(connection, client.device, now)
        digits = _free_digits(connection, now)
        row = {"id": secrets.token_hex(8), "digits": digits}
        connection.execute(insert(pairing).values(row | code))
    return Code(digits=digits, expires_at=now + CODE_LIFETIME)


def pair_display(
    auth: AuthService, digits: str, name: str, room: str, acting_user: ActingUser, now: int
) -> Display:
    """Pair the display that shows these digits."""
    if not auth.codes.take(acting_user.actor, now):
        raise UserError("doors.too_many")
    code = "".join(digits.split())
    with write(auth.engine) as connection:
        row = (
            connection.execute(_select_pending(now).where(pairing.c.digits == code))
            .mappings()
            .first()
        )
        if row is None:
            record_audit(
                connection,
                AuditAction.REFUSED,
                acting_user,
                "display",
                now,
                reason="doors.wrong_display_code",
            )
        else:
            created = _insert_display(connection, name, room, now)
            statement = update(pairing).where(pairing.c.id == row["id"]).values(display=created.id)
            connection.execute(statement)
            record_audit(
                connection,
                AuditAction.DISPLAY_PAIRED,
                acting_user,
                created.id,
                now,
                name=name,
                room=room,
            )
    if row is None:
        raise UserError("doors.wrong_display_code")
    return created


def sign_in_display(auth: AuthService, client: ClientInfo, now: int) -> NewSession | None:
    """Sign the display in if its code has been entered, else return None."""
    condition = (pairing.c.device == client.device) & pairing.c.ended_at.is_(None)
    paired = condition & pairing.c.display.is_not(None) & (pairing.c.expires_at > now)
    with auth.engine.connect() as connection:  # polled often, so check without the write lock
        if connection.execute(select(pairing.c.id).where(paired)).first() is None:
            return None
    with write(auth.engine) as connection:
        row = connection.execute(select(pairing).where(paired)).mappings().first()
        if row is None:
            return None
        _end_codes(connection, client.device, now)
        display_id = row["display"]
        new_session = sessions.create_session(
            connection, auth.settings, display_id, Door.WALL, client, now
        )
        acting_user = ActingUser(display_id, client.address)
        record_audit(
            connection,
            AuditAction.SIGNED_IN,
            acting_user,
            display_id,
            now,
            way="code",
            session=new_session.session.id,
        )
    auth.notify_revoked(list(new_session.replaced))
    return new_session


def make_display(auth: AuthService, name: str, room: str, now: int) -> Display:
    """Create a display that signs in by link, as in the demonstration."""
    with write(auth.engine) as connection:
        return _insert_display(connection, name, room, now)


def displays(auth: AuthService) -> list[Display]:
    """Return the hall's displays in the order they were made."""
    with auth.engine.connect() as connection:
        rows = connection.execute(select(display).order_by(display.c.made_at, display.c.id))
        return [Display(**row) for row in rows.mappings()]


def display_names_in(connection: Connection) -> dict[str, str]:
    """Return the displays' names by id."""
    return {row.id: row.name for row in connection.execute(select(display))}


def _insert_display(connection: Connection, name: str, room: str, now: int) -> Display:
    row = {"id": f"display-{secrets.token_hex(4)}", "name": name, "room": room, "made_at": now}
    connection.execute(insert(display).values(row))
    return Display(**row)  # type: ignore[arg-type]


def _select_pending(now: int) -> Select[tuple[object, ...]]:
    pending = pairing.c.ended_at.is_(None) & pairing.c.display.is_(None)
    return select(pairing).where(pending, pairing.c.expires_at > now)


def _free_digits(connection: Connection, now: int) -> str:
    """Return six digits no other waiting display shows."""
    waiting = {row["digits"] for row in connection.execute(_select_pending(now)).mappings()}
    while True:
        digits = f"{secrets.randbelow(10**DIGITS):0{DIGITS}}"
        if digits not in waiting:
            return digits


def _end_codes(connection: Connection, device: str, now: int) -> None:
    condition = (pairing.c.device == device) & pairing.c.ended_at.is_(None)
    connection.execute(update(pairing).where(condition).values(ended_at=now))
