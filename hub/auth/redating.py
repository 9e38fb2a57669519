"""What the doors have dated by a clock that was wrong still lasts as long as was promised."""

from sqlalchemy import ColumnElement, Connection, Table, Update, update

from db.accounts import device, link
from db.engine import write
from db.sessions import session
from hub.auth.doors import MINUTE, Doors
from hub.meeting.sitting.comparing import AGREE, LONGEST_REST, LONGEST_STRETCH
from hub.meeting.sitting.hours import FIRST_DAY

DATED = ((session, session.c.created_at), (link, link.c.made_at))


def redate(doors: Doors, now: int, by: int) -> None:
    """Move what is in force along with the clock it was dated by: that one is being set.

    Nobody who came in by a wrong clock is sent away by the right one, and nobody stays for ever.
    What lies ahead, or has ended, was dated by another clock and stays as it is.
    """
    with write(doors.engine) as connection:
        for table, made in DATED:
            connection.execute(
                _moving(table, made, by).where(made <= now, table.c.expires_at > now)
            )
        locked = update(device).where(device.c.locked_until > now)
        connection.execute(locked.values(locked_until=device.c.locked_until + by))


def catch_up(doors: Doors, left: int, slow: int, now: int) -> None:
    """Give back their time to the sign-ins that a clock's leap has ended while no hub ran.

    The clock said `left` at the last event, and was `slow` by so much. One that has not even
    reached the true hour of that event was not put right.
    """
    unset = now - slow  # what it would say, had nobody set it
    if unset + AGREE < left:
        return
    made, ends = session.c.created_at, session.c.expires_at
    by_that_clock = made <= min(unset + AGREE, left + LONGEST_STRETCH)
    with write(doors.engine) as connection:
        connection.execute(
            _moving(session, made, slow).where(by_that_clock, ends > unset, ends <= now)
        )


def _moving(table: Table, made: ColumnElement[int], by: int) -> Update:
    moved = {made: made + by, table.c.expires_at: table.c.expires_at + by}
    if table is session:
        moved[session.c.seen_at] = session.c.seen_at + by
    return update(table).where(table.c.ended_at.is_(None)).values(moved)


def count_anew(connection: Connection, doors: Doors, now: int) -> None:
    """Let what a clock years ahead has dated last from now on, not from a day to come."""
    if now >= FIRST_DAY:  # else it is this clock that is wrong
        for table, made in DATED:
            lasting = {made: now, table.c.expires_at: table.c.expires_at - made + now}
            ahead = made > now + LONGEST_REST
            connection.execute(update(table).where(ahead).values(lasting))
    longest = now + max(doors.settings.lock_minutes) * MINUTE
    locked = update(device).where(device.c.locked_until > longest)
    connection.execute(locked.values(locked_until=longest))
