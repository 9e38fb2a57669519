"""What a new version of a session takes off the portal with it, and keeps off."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from office.publishing import editions
from office.publishing.editions import HEADS, State
from office.publishing.promises.shapes import PROMISES
from office.publishing.sessions import public
from office.publishing.sessions.public import SESSIONS, Session
from office.publishing.tables import editions as stored

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import Connection, Row

    from office.kit.changes import Change

_PUBLISHED = HEADS.where(stored.c.state == State.PUBLISHED)


def going_along(connection: Connection, before: Session, after: Session) -> list[Row[Any]]:
    """Return what was published by itself of the items and promises that a new version drops."""
    items = {(before.id, one.id) for one in before.agenda if one.id not in after.item_by_id}
    promised = {one.id for one in before.promises} - {one.id for one in after.promises}
    keys = {(PROMISES, f"{before.id}-{id}") for id in promised}
    others = _PUBLISHED.where(stored.c.kind != SESSIONS).add_columns(stored.c["items"])
    return [
        one
        for one in connection.execute(others)
        if (one.kind, one.key) in keys or not items.isdisjoint(map(tuple, one[-1]))
    ]


def release_session(c: Change, head: Row[Any], it: Session, shows_at: int) -> None:
    if before := public.session(c.connection, it.id, c.now):
        for one in going_along(c.connection, before, it):
            editions.withdraw(c, one.kind, one.key)
    editions.release(c, head, shows_at)


def withdraw_abridged(c: Change, doomed: Collection[int]) -> None:
    """Before a newest version is erased, withdraw those in which it holds something back."""
    own = select(*stored.c["key", "version"]).filter_by(kind=SESSIONS)
    for key, version in c.connection.execute(own.where(stored.c.id.in_(doomed))).all():
        shown = list(editions.versions(c.connection, SESSIONS, key, c.now))
        for number in shown[:-1] if shown[-1:] == [version] else ():
            if (it := public.session(c.connection, key, c.now, number)) and it.abridged:
                which = editions.named(SESSIONS, key) & (stored.c.version == number)
                editions.mark(c, which, State.WITHDRAWN)
