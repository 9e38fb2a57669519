"""What a new version of a session takes off the portal with it, and keeps off.

An earlier version is abridged if it is shown without something that the newest has dropped.
"""

from collections.abc import Collection

from sqlalchemy import Connection, select

from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.public.publishing import editions
from office.public.publishing.editions import HEADS, EditionHead, State
from office.public.publishing.promises.shapes import PROMISES
from office.public.publishing.sessions import public
from office.public.publishing.sessions.public import SESSIONS, Session
from office.public.publishing.tables import editions as stored

_PUBLISHED = HEADS.where(stored.c.state == State.PUBLISHED)


class _HeadWithItems(EditionHead, frozen=True):
    items: list[tuple[int, str]]  # session and agenda item, as JSON arrays


def dependent_editions(
    connection: Connection, before: Session, after: Session
) -> list[EditionHead]:
    """Return the other editions that must leave the portal with a session's new version.

    They are those about the items and promises that the new version drops.
    """
    items = {(before.id, item.id) for item in before.agenda if item.id not in after.item_by_id}
    promised = {promise.id for promise in before.promises} - {
        promise.id for promise in after.promises
    }
    keys = {(PROMISES, f"{before.id}-{id}") for id in promised}
    others = _PUBLISHED.where(stored.c.kind != SESSIONS).add_columns(stored.c["items"])
    return [
        head
        for head in fetch_all(connection, _HeadWithItems, others)
        if (head.kind, head.key) in keys or not items.isdisjoint(map(tuple, head.items))
    ]


def release_session(tx: Change, head: EditionHead, session: Session, shows_at: int) -> None:
    """Publish a session's prepared edition, and withdraw the editions about what it drops."""
    if before := public.session(tx.connection, session.id, tx.now):
        for dependent in dependent_editions(tx.connection, before, session):
            editions.withdraw(tx, dependent.kind, dependent.key)
    editions.release(tx, head, shows_at)


def withdraw_abridged(tx: Change, to_erase: Collection[int]) -> None:
    """Withdraw a session's earlier versions that its newest one abridges, before that is erased.

    Otherwise what the newest has taken off would be public again.
    """
    query = select(*stored.c["key", "version"]).filter_by(kind=SESSIONS)
    for key, version in tx.connection.execute(query.where(stored.c.id.in_(to_erase))).all():
        shown = list(editions.versions(tx.connection, SESSIONS, key, tx.now))
        is_newest = shown[-1:] == [version]
        for number in shown[:-1] if is_newest else ():
            if (session := public.session(tx.connection, key, tx.now, number)) and session.abridged:
                which = editions.edition_condition(SESSIONS, key) & (stored.c.version == number)
                editions.mark(tx, which, State.WITHDRAWN)
