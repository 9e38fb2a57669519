"""Keeps notices from announcing what has been taken back."""

from collections.abc import Callable, Collection

from sqlalchemy import ColumnElement, Connection

from office.kit.notices.inbox import list_notices
from office.kit.notices.tables import Notice, notice

_UNREAD = notice.c.read_at.is_(None)


def retire_notices(connection: Connection, now: int, *which: ColumnElement[bool]) -> None:
    """Mark the matching notices as read, so that they are no longer counted, mailed or sent."""
    connection.execute(notice.update().where(_UNREAD, *which).values(read_at=now))


def undo_notices(connection: Connection, at: int, *which: ColumnElement[bool]) -> None:
    """Delete the unread notices that the change at `at` sent, and revive those that it retired."""
    connection.execute(notice.delete().where(_UNREAD, notice.c.at == at, *which))
    connection.execute(notice.update().where(notice.c.read_at == at, *which).values(read_at=None))


def delete_notices(connection: Connection, path: str, keys: Collection[str] = ()) -> None:
    """Delete everybody's notices that lead to a page, or to a page below it.

    With `keys`, only the notices with one of these keys are deleted.
    """
    about = (notice.c.link == path) | notice.c.link.startswith(f"{path}/")
    connection.execute(notice.delete().where(about & notice.c.key.in_(keys) if keys else about))


def delete_unread(connection: Connection, person: str, is_void: Callable[[Notice], bool]) -> None:
    unseen = (entry for entry in list_notices(connection, person) if entry.read_at is None)
    if ids := [entry.id for entry in unseen if is_void(entry)]:
        connection.execute(notice.delete().where(notice.c.id.in_(ids)))
