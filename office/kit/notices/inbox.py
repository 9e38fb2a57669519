"""A person's notices: given, counted, read."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from sqlalchemy import Connection, Row, delete, func, insert, select, update

from office.kit.notices.mail import schedule_mail
from office.kit.notices.tables import notice

KEPT = 200  # for each person; older ones go


def notify(
    connection: Connection,
    person: str,
    key: str,
    now: int,
    /,
    *,
    link: str,
    due: date | None = None,
    **facts: str | int,
) -> None:
    """Tell a person, in the caller's transaction.

    `key` names the headline in the catalogue and `key_detail`, if there is one, a second line;
    `facts` fill their placeholders. `link` is the path that the notice opens.
    """
    row = {"person": person, "key": key, "facts": facts, "link": link, "due": due, "at": now}
    mail_at = schedule_mail(connection, person, now, due)
    connection.execute(insert(notice).values(**row, mail_at=mail_at))
    theirs = notice.c.person == person
    kept = select(notice.c.id).where(theirs).order_by(notice.c.id.desc()).limit(KEPT)
    connection.execute(delete(notice).where(theirs, notice.c.id.not_in(kept)))


def unread(connection: Connection, person: str) -> int:
    """Return how many notices a person has not read."""
    query = select(func.count()).where(notice.c.person == person, notice.c.read_at.is_(None))
    return connection.execute(query).scalar_one()


def notices_of(connection: Connection, person: str) -> Sequence[Row[Any]]:
    """Return a person's notices, the newest first."""
    query = select(notice).where(notice.c.person == person).order_by(notice.c.id.desc())
    return connection.execute(query).all()


def mark_read(connection: Connection, person: str, first: int, last: int, now: int) -> None:
    """Mark a person's notices with ids from `first` to `last` as read."""
    chosen = update(notice).where(notice.c.person == person, notice.c.id.between(first, last))
    connection.execute(chosen.where(notice.c.read_at.is_(None)).values(read_at=now))
