"""Erases every edition that tells of a state secret, in the change that makes it one."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from db.engine import portions
from hub.meeting.base import Refused
from office.documents.tables import paper_items, renditions
from office.kit.jobs import enqueue
from office.publishing.editions import erase
from office.publishing.sessions.taking_off import withdraw_abridged
from office.publishing.tables import editions
from office.record.transcripts.erasing import OVERWRITE

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import Connection

    from office.kit.changes import Change
    from office.publishing.editions import Draft

_ERASED = select(renditions.c.id).filter_by(state="erased")


def made_secret(c: Change, session: int, items: Collection[str]) -> None:
    secret = {(session, item) for item in items}
    rows = c.connection.execute(select(*editions.c["id", "items"]))
    _erase(c, [id for id, own in rows if not secret.isdisjoint(map(tuple, own))])


def erased(c: Change) -> None:
    secret = set(c.connection.scalars(_ERASED))
    rows = c.connection.execute(select(*editions.c["id", "renditions"]))
    _erase(c, [id for id, own in rows if not secret.isdisjoint(own)])


def refuse_secrets(connection: Connection, draft: Draft) -> None:
    """Refuse a draft that was made just before something in it became a secret."""
    marks = map(tuple, connection.execute(select(*paper_items.c["session", "item"])))
    if {*marks, *connection.scalars(_ERASED)} & {*draft.items, *draft.renditions}:
        raise Refused("publishing.secret_meanwhile")


def _erase(c: Change, ids: list[int]) -> None:
    for some in portions(ids):
        withdraw_abridged(c, some)
        erase(c, editions.c.id.in_(some))
    if ids:
        enqueue(c.connection, OVERWRITE)
