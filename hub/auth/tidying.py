"""What is of no more use is removed: ended sessions and links, strangers' devices, old previews.

The audit table is never shortened here: how long it is kept is the council's decision.
"""

from sqlalchemy import delete, func, select

from db.accounts import device, link
from db.displays import pairing
from db.engine import write
from db.sessions import session
from db.uploads import upload
from hub.auth.doors import DAY, Doors
from hub.auth.redating import count_anew

ENDED_KEPT = 90 * DAY
STRANGER_KEPT = 7 * DAY
YEAR = 366 * DAY


def tidy(doors: Doors, now: int) -> None:
    """Remove what ended long ago; running sessions, locks, desks and bound tablets stay.

    Nothing is removed when nobody seems to have come for a year: the clock may be a year ahead, and
    whatever has ended is still there tomorrow.
    """
    ended = now - ENDED_KEPT
    stranger = now - STRANGER_KEPT
    used = select(session.c.device)
    with write(doors.engine) as connection:
        count_anew(connection, doors, now)
        if now - (connection.scalar(select(func.max(session.c.seen_at))) or now) > YEAR:
            return
        connection.execute(delete(session).where(session.c.expires_at < ended))
        connection.execute(delete(upload).where(upload.c.expires_at < now))
        connection.execute(delete(link).where(link.c.expires_at < ended))
        connection.execute(delete(pairing).where(pairing.c.expires_at < stranger))
        unused = device.c.bound_to.is_(None) & ~device.c.desk & device.c.id.not_in(used)
        old = (device.c.seen_at < stranger) & (device.c.locked_until < now)
        connection.execute(delete(device).where(unused & old))
