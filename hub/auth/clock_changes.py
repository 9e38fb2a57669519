"""Preserve the lifetimes of sessions, links and lockouts when the clock is corrected."""

from sqlalchemy import ColumnElement, Connection, Table, Update, case, update

from db.accounts import device, link
from db.engine import write
from db.sessions import session
from hub.auth.service import MINUTE, AuthService
from hub.meeting.sitting.clock_checks import AGREE, LONGEST_REST, LONGEST_STRETCH
from hub.meeting.sitting.hours import FIRST_DAY

DATED = ((session, session.c.created_at), (link, link.c.made_at))


def shift_expiries(auth: AuthService, now: int, offset: int) -> None:
    """Shift active sessions, links and lockouts by the step that the clock is about to make.

    The correction then neither signs anybody out nor extends a session. Future and expired rows
    were dated by another clock, and stay unchanged.
    """
    with write(auth.engine) as connection:
        for table, created_at in DATED:
            connection.execute(
                _shift(table, created_at, offset).where(created_at <= now, table.c.expires_at > now)
            )
        locked = update(device).where(device.c.locked_until > now)
        connection.execute(locked.values(locked_until=device.c.locked_until + offset))


def restore_sessions(auth: AuthService, last_time: int, lag: int, now: int) -> None:
    """Restore the sessions that a clock jump expired while no hub was running.

    At the last event the clock read `last_time` and was behind by `lag`. If it has not reached that
    event's true time, it has not been corrected.
    """
    uncorrected = now - lag  # what the clock would read without the correction
    if uncorrected + AGREE < last_time:
        return
    created_at = session.c.created_at
    ends = session.c.expires_at
    by_that_clock = created_at <= min(uncorrected + AGREE, last_time + LONGEST_STRETCH)
    with write(auth.engine) as connection:
        connection.execute(
            _shift(session, created_at, lag).where(by_that_clock, ends > uncorrected, ends <= now)
        )


def _shift(table: Table, created_at: ColumnElement[int], offset: int) -> Update:
    moved = {created_at: created_at + offset, table.c.expires_at: table.c.expires_at + offset}
    if table is session:
        moved[session.c.seen_at] = session.c.seen_at + offset
        moved[session.c.active_at] = case(
            (session.c.active_at > 0, session.c.active_at + offset), else_=0
        )
    return update(table).where(table.c.ended_at.is_(None)).values(moved)


def reset_future_dates(connection: Connection, auth: AuthService, now: int) -> None:
    """Restart from now the lifetimes that were dated by a clock far in the future."""
    if now >= FIRST_DAY:  # otherwise the current clock is the wrong one
        for table, created_at in DATED:
            values = {created_at: now, table.c.expires_at: table.c.expires_at - created_at + now}
            ahead = created_at > now + LONGEST_REST
            connection.execute(update(table).where(ahead).values(values))
    longest = now + max(auth.settings.lock_minutes) * MINUTE
    locked = update(device).where(device.c.locked_until > longest)
    connection.execute(locked.values(locked_until=longest))
