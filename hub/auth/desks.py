"""Machines that staff have made a desk: whoever leads the sitting comes in there with a PIN.

The machine is the second factor, as the phone is beside a password.
"""

from contextlib import suppress

from msgspec.structs import replace
from sqlalchemy import Connection, func, select, update
from sqlalchemy.exc import DBAPIError

from db.accounts import device
from db.engine import write
from db.sessions import session
from hub.auth import sessions
from hub.auth.audit import Act, By, note
from hub.auth.devices import MARK_LENGTH, mark
from hub.auth.doors import Door, Doors, Visit
from hub.auth.sessions import Entered, Session
from hub.meeting.base import Refused


def every(doors: Doors) -> list[str]:
    """Return the devices that are desks."""
    with doors.engine.connect() as connection:
        return sorted(connection.scalars(select(device.c.id).where(device.c.desk)))


def marked(doors: Doors, typed: str) -> str:
    """Return the one device that shows this mark; a mark can be imitated, so two are refused."""
    shows = func.substr(device.c.id, 1, MARK_LENGTH) == "".join(filter(str.isalnum, typed)).lower()
    with doors.engine.connect() as connection:
        found: list[str] = list(connection.scalars(select(device.c.id).where(shows)))
    if len(found) != 1:
        raise Refused("doors.mark_twice" if found else "doors.mark_unknown")
    return found[0]


def appoint(doors: Doors, id: str, by: By, now: int, *, desk: bool) -> None:
    """Make a device a desk, or none any more; whoever is signed in on it is signed out."""
    other = (device.c.id == id) & (device.c.desk != desk)
    with write(doors.engine) as connection:
        query = update(device).where(other).values(desk=desk, bound_to=None)
        if not connection.execute(query).rowcount:
            return  # a second press must not send the chair away
        ended = sessions.end_on(connection, id, by, now)
        note(connection, Act.DESK_MADE if desk else Act.DESK_ENDED, by, mark(id), now)
    doors.tell_revoked(ended)


def begin(
    connection: Connection, doors: Doors, person: str, visit: Visit, now: int
) -> Entered | None:
    """Open a desk's session for a PIN that was right; none on a device that is no desk."""
    if not connection.scalar(select(device.c.desk).where(device.c.id == visit.device)):
        return None
    came = sessions.begin(connection, doors.settings, person, Door.DESK, visit, now)
    connection.execute(update(session).where(session.c.id == came.session.id).values(by_pin=True))
    return replace(came, session=replace(came.session, by_pin=True))


def note_opened(doors: Doors, by: Session, meeting: int) -> None:
    """Remember that a meeting's desk was opened; a full disk keeps nobody from the desk."""
    if by.desk_of != meeting:
        with suppress(DBAPIError), write(doors.engine) as connection:
            connection.execute(update(session).where(session.c.id == by.id).values(desk_of=meeting))


def opened_on(doors: Doors, person: str, meeting: int, now: int) -> str:
    """Return the mark of the machine where somebody has opened the desk and is still signed in."""
    theirs = sessions.of_person(doors, person, now)
    return next((mark(one.device) for one in theirs if one.desk_of == meeting), "")
