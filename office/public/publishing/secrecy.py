"""Erases every edition that holds a state secret, in the change that makes it one."""

from collections.abc import Collection

from sqlalchemy import Connection, select

from db.engine import chunked
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.decisions.record.transcripts.erasure import OVERWRITE
from office.kit.changes import Change
from office.kit.jobs import enqueue
from office.public.publishing.editions import EditionDraft, erase, public_heads
from office.public.publishing.sessions.public import SESSIONS
from office.public.publishing.sessions.takedown import withdraw_abridged
from office.public.publishing.tables import editions
from office.sessions.documents.tables import paper_items, renditions

_ERASED = select(renditions.c.id).filter_by(state="erased")


def on_made_secret(tx: Change, session: int, items: Collection[str]) -> None:
    """Erase the editions that rest on agenda items which have become secret."""
    secret = {(session, item) for item in items}
    rows = tx.connection.execute(select(*editions.c["id", "items"]))
    _erase(tx, [id for id, sources in rows if not secret.isdisjoint(map(tuple, sources))])


def on_erased(tx: Change) -> None:
    """Erase the editions that rest on a document whose file was erased."""
    secret = set(tx.connection.scalars(_ERASED))
    rows = tx.connection.execute(select(*editions.c["id", "renditions"]))
    _erase(tx, [id for id, sources in rows if not secret.isdisjoint(sources)])


def is_on_portal(request: PageRequest, session: int, item: str, files: Collection[int]) -> bool:
    """Return whether a session's public version rests on an item or on one of some renditions."""
    heads = public_heads(request.db, SESSIONS, [str(session)], request.now)
    if not heads:
        return False
    query = select(*editions.c["items", "renditions"]).filter_by(id=heads[-1].id)
    items, sources = request.db.execute(query).one()
    return [session, item] in items or not set(files).isdisjoint(sources)


def refuse_secrets(connection: Connection, *drafts: EditionDraft) -> None:
    """Refuse drafts that were made just before something in them became a secret."""
    marks = map(tuple, connection.execute(select(*paper_items.c["session", "item"])))
    sources = (source for draft in drafts for source in (*draft.items, *draft.renditions))
    if not {*marks, *connection.scalars(_ERASED)}.isdisjoint(sources):
        raise UserError("publishing.secret_meanwhile")


def _erase(tx: Change, ids: list[int]) -> None:
    """Erase these editions, and queue the job that overwrites what the database has left of them.

    Earlier versions of a session that would show more than the erased one are withdrawn first.
    """
    for some in chunked(ids):
        withdraw_abridged(tx, some)
        erase(tx, editions.c.id.in_(some))
    if ids:
        enqueue(tx.connection, OVERWRITE)
