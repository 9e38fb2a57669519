"""Reads the retention period of recordings, and when one was deleted."""

from datetime import date

from sqlalchemy import Connection, func, select

from hub.meeting.media.clips import folder_name
from office.decisions.record.recordings.tables import deletions, periods


def retention_days(connection: Connection) -> int | None:
    """Return for how many days a recording is kept after its sitting, or None if it is for good."""
    days: int | None = connection.scalar(select(periods.c.days))
    return days


def deleted_on(connection: Connection, session: int, sitting: str) -> date | None:
    """Return the day on which the retention period last deleted a sitting's recording."""
    own = select(func.max(deletions.c.day)).filter_by(session=session, sitting=folder_name(sitting))
    day: date | None = connection.scalar(own)
    return day
