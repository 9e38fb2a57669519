"""Links on which a body without an account answers."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.meeting.base import Refused
from office.kit.link_keys import Keys
from office.outgoing.flow import State
from office.outgoing.tables import outgoing
from office.petitions.answering.tables import keys, links

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection, Row

    from office.kit.changes import Change

PATH = "/answer"
KEYS = Keys(keys, PATH)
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


def opened_by(connection: Connection, key: str, now: int) -> Row[Any]:
    """Return the link that a key opens. A wrong, an expired and a revoked one look alike."""
    if found := open_links(connection, KEYS.opens(links, key, now)):
        return found[0]
    raise Refused("answering.link_closed")
