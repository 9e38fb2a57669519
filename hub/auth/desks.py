"""Devices registered as desks, on which a sitting's leaders sign in with a PIN.

The device is the second factor, as the phone is for a password.
"""

from contextlib import suppress

from msgspec.structs import replace
from sqlalchemy import Connection, func, select, update
from sqlalchemy.exc import DBAPIError

from db.accounts import device
from db.engine import write
from db.sessions import session
from hub.auth import sessions
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.auth.devices import SHORT_ID_LENGTH, short_id
from hub.auth.service import AuthService, ClientInfo, Door
from hub.auth.sessions import NewSession, Session
from hub.errors import UserError

LOOKALIKES = str.maketrans("oil", "011")  # short ids are hexadecimal


def list_desks(auth: AuthService) -> list[str]:
    """Return the devices that are desks."""
    with auth.engine.connect() as connection:
        return sorted(connection.scalars(select(device.c.id).where(device.c.desk)))


def find_by_short_id(auth: AuthService, text: str) -> str:
    """Return the device with this short id. Short ids can be imitated, so refuse duplicates."""
    wanted = "".join(filter(str.isalnum, text)).lower().translate(LOOKALIKES)
    condition = func.substr(device.c.id, 1, SHORT_ID_LENGTH) == wanted
    with auth.engine.connect() as connection:
        ids: list[str] = list(connection.scalars(select(device.c.id).where(condition)))
    if len(ids) != 1:
        raise UserError("doors.mark_twice" if ids else "doors.mark_unknown")
    return ids[0]


def set_desk(auth: AuthService, id: str, acting_user: ActingUser, now: int, *, desk: bool) -> None:
    """Register or unregister a device as a desk, and sign out its users."""
    with write(auth.engine) as connection:
        ended = set_desk_in(connection, id, acting_user, now, desk=desk)
    auth.notify_revoked(ended)


def set_desk_in(
    connection: Connection, id: str, acting_user: ActingUser, now: int, *, desk: bool
) -> list[str]:
    """Do the same in a transaction. The caller announces the returned, ended sessions."""
    condition = (device.c.id == id) & (device.c.desk != desk)
    query = update(device).where(condition).values(desk=desk, bound_to=None)
    if not connection.execute(query).rowcount:
        return []  # a second press must not sign the chair out
    ended = sessions.end_on_device(connection, id, acting_user, now)
    action = AuditAction.DESK_MADE if desk else AuditAction.DESK_ENDED
    record_audit(connection, action, acting_user, short_id(id), now)
    return ended


def create_desk_session(
    connection: Connection, auth: AuthService, person: str, client: ClientInfo, now: int
) -> NewSession | None:
    """Create a desk session after a correct PIN. Return None if the device is not a desk."""
    if not connection.scalar(select(device.c.desk).where(device.c.id == client.device)):
        return None
    new_session = sessions.create_session(connection, auth.settings, person, Door.DESK, client, now)
    connection.execute(
        update(session).where(session.c.id == new_session.session.id).values(by_pin=True)
    )
    return replace(new_session, session=replace(new_session.session, by_pin=True))


def record_opened(auth: AuthService, current: Session, meeting: int) -> None:
    """Record that a session opened a meeting's desk. A full disk must not prevent that."""
    if current.desk_of != meeting:
        with suppress(DBAPIError), write(auth.engine) as connection:
            connection.execute(
                update(session).where(session.c.id == current.id).values(desk_of=meeting)
            )


def opened_on(auth: AuthService, person: str, meeting: int, now: int) -> str:
    """Return the short id of the device on which a person has this meeting's desk open."""
    active = sessions.of_person(auth, person, now)
    return next(
        (short_id(candidate.device) for candidate in active if candidate.desk_of == meeting), ""
    )
