"""Links on which a body without an account answers. Only the digest of a key is kept."""

from __future__ import annotations

import secrets
from hashlib import sha256
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.auth.doors import DAY
from hub.meeting.base import Refused
from office.outgoing.flow import State
from office.outgoing.tables import outgoing
from office.petitions.answering.tables import keys, links

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection, Row

    from hub.settings import Settings
    from office.kit.changes import Change

PATH = "/answer"
DAYS = 90
MOST = 20  # for one letter


def open_links(connection: Connection, *which: ColumnElement[bool]) -> list[Row[Any]]:
    """Return links that are not revoked and whose letter stands."""
    found = select(links, outgoing.c.notation).join(outgoing).order_by(links.c.id)
    standing = links.c.revoked_at.is_(None), outgoing.c.state == State.ISSUED
    return list(connection.execute(found.where(*standing, *which)))


def grant(c: Change, paper: int, body: str, address: str) -> int:
    """Return the letter's open link for an address, or a new one."""
    held = open_links(c.connection, links.c.paper == paper)
    if same := [one.id for one in held if one.address == address]:
        return int(same[0])
    if len(held) >= MOST:
        raise Refused("answering.many_links", limit=MOST)
    return int(c.insert(links, paper=paper, body=body, address=address))


def new_key(connection: Connection, link: int, now: int) -> str:
    key = secrets.token_urlsafe(32)
    connection.execute(keys.delete().where(keys.c.link == link, keys.c.expires_at <= now))
    connection.execute(
        keys.insert().values(digest=_of(key), link=link, expires_at=now + DAYS * DAY)
    )
    return key


def drop_key(connection: Connection, key: str) -> None:
    connection.execute(keys.delete().filter_by(digest=_of(key)))


def url_of(settings: Settings, key: str) -> str:
    return f"{settings.public_origins[0]}{PATH}/{key}"


def opened_by(connection: Connection, key: str, now: int) -> Row[Any]:
    """Return the link that a key opens. A wrong, an expired and a revoked one look alike."""
    fresh = select(keys.c.link).filter_by(digest=_of(key)).where(keys.c.expires_at > now)
    if found := open_links(connection, links.c.id.in_(fresh)):
        return found[0]
    raise Refused("answering.link_closed")


def _of(key: str) -> str:
    return sha256(key.encode(errors="replace")).hexdigest()
