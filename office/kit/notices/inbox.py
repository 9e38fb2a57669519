"""Creates, lists and counts notices, and marks them as read."""

from datetime import date
from urllib.parse import urlsplit

from sqlalchemy import Connection, Select, delete, insert, select, update

from office.kit.council.cached_sql import cached_sql
from office.kit.council.modules import topics_off
from office.kit.database.records import fetch_all, fetch_first
from office.kit.notices.mail import PATH, schedule_mail, sending_time
from office.kit.notices.tables import Notice, notice
from office.kit.zalo.consent import person_recipient
from office.kit.zalo.outbox import queue_message

MAX_NOTICES = 200  # per person; older notices are deleted
NOTICE_CLOSED = f"{PATH}?closed"  # says that a notice's page no longer opens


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
    """Add a notice to a person's inbox, and queue its mail and Zalo message.

    This happens in the caller's transaction.
    `key` names the headline in the catalogue and `key_detail`, if there is one, a second line;
    `facts` fill their placeholders. `link` is the path that the notice opens.
    """
    row = {"person": person, "key": key, "facts": facts, "link": link, "due": due, "at": now}
    mail_at = schedule_mail(connection, person, now, due)
    new = insert(notice).values(**row, mail_at=mail_at).returning(notice.c.id)
    id = connection.execute(new).scalar_one()
    at = sending_time(now, due)
    queue_message(connection, person_recipient(person), link, f"notice {id}", at=at, notice=id)
    for_person = notice.c.person == person
    newest = select(notice.c.id).where(for_person).order_by(notice.c.id.desc()).limit(MAX_NOTICES)
    connection.execute(delete(notice).where(for_person, notice.c.id.not_in(newest)))


def unread(connection: Connection, person: str) -> int:
    hidden = topics_off()
    return sum(not key.startswith(hidden) for key in connection.scalars(_unread_keys(person)))


@cached_sql
def _unread_keys(person: str) -> Select[str]:
    return select(notice.c.key).where(notice.c.person == person, notice.c.read_at.is_(None))


def list_notices(connection: Connection, person: str) -> list[Notice]:
    """Return a person's notices, the newest first."""
    query = select(notice).where(notice.c.person == person).order_by(notice.c.id.desc())
    notices = fetch_all(connection, Notice, query)
    return [entry for entry in notices if not entry.key.startswith(topics_off())]


def find_notice(connection: Connection, person: str, id: int) -> Notice | None:
    """Return a notice by its id, or None if this person has no such notice."""
    return fetch_first(connection, Notice, select(notice).filter_by(id=id, person=person))


def mark_read(connection: Connection, person: str, first: int, last: int, now: int) -> None:
    """Mark a person's notices with ids from `first` to `last` as read."""
    chosen = update(notice).where(notice.c.person == person, notice.c.id.between(first, last))
    connection.execute(chosen.where(notice.c.read_at.is_(None)).values(read_at=now))


def has_notice(connection: Connection, person: str, link: str) -> bool:
    query = select(notice.c.id).filter_by(person=person, link=link)
    return connection.execute(query).first() is not None


def newest_notice(connection: Connection, person: str, path: str) -> int | None:
    """Return the id of a person's last notice that leads to a page, with any query or fragment."""
    return next(
        (row.id for row in list_notices(connection, person) if urlsplit(row.link).path == path),
        None,
    )
