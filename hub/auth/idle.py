"""End staff sign-ins that nobody uses."""

from contextlib import suppress

from sqlalchemy import update
from sqlalchemy.exc import DBAPIError

from db.engine import write
from db.sessions import session
from hub.auth import sessions
from hub.auth.audit import ActingUser
from hub.auth.service import MINUTE, AuthService
from hub.auth.sessions import Session
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, SECOND

RECORD_EVERY = 15 * SECOND


def is_idle(current: Session, minutes: int, now: int) -> bool:
    """Return whether the user has done nothing for so long. 0 minutes is no limit."""
    return bool(minutes) and now - (current.active_at or current.seen_at) >= minutes * MINUTE


def record_request(auth: AuthService, current: Session, now: int, *, by_user: bool) -> None:
    """Restart the idle time if the user made the request, or if it has not begun yet."""
    if not current.active_at or (by_user and abs(now - current.active_at) >= RECORD_EVERY):
        _store(auth, current, active_at=now)


def record_screen(auth: AuthService, current: Session) -> None:
    """Record that a session has opened a live screen."""
    if not current.on_screen:
        _store(auth, current, on_screen=True)


def end(auth: AuthService, current: Session, address: str, now: int) -> None:
    """End an idle session. Another request may have done so, or the disk may be full."""
    with suppress(UserError, DBAPIError):
        sessions.revoke(auth, current.id, ActingUser(HUB_ACTOR, address), now, reason="doors.idle")


def _store(auth: AuthService, current: Session, **values: object) -> None:
    with suppress(DBAPIError), write(auth.engine) as connection:
        connection.execute(update(session).where(session.c.id == current.id).values(values))
