"""Keeps notices from announcing what has been taken back."""

from sqlalchemy import ColumnElement, Connection

from office.kit.notices.tables import notice

_UNREAD = notice.c.read_at.is_(None)


def retire_notices(connection: Connection, now: int, *which: ColumnElement[bool]) -> None:
    """Mark the matching notices as read, so that they are no longer counted, mailed or sent."""
    connection.execute(notice.update().where(_UNREAD, *which).values(read_at=now))


def undo_notices(connection: Connection, at: int, *which: ColumnElement[bool]) -> None:
    """Delete the unread notices that the change at `at` sent, and revive those that it retired."""
    connection.execute(notice.delete().where(_UNREAD, notice.c.at == at, *which))
    connection.execute(notice.update().where(notice.c.read_at == at, *which).values(read_at=None))
