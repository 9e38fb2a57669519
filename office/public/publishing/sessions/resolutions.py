"""Publishes with a session the resolutions whose signed papers were ticked.

The clerk ticks them among the session's documents.
"""

from collections.abc import Iterable

from msgspec.structs import replace
from sqlalchemy import Connection

from hub.clock import localtime
from office.decisions.record.resolutions.articles import OPEN
from office.decisions.record.resolutions.tables import resolutions
from office.kit.changes import Change
from office.papers.outgoing import operations
from office.papers.outgoing.tables import outgoing
from office.public.publishing import editions
from office.public.publishing.editions import State
from office.public.publishing.resolutions.drafts import drafts, key_of
from office.public.publishing.resolutions.offers import draft_of
from office.public.publishing.resolutions.shapes import RESOLUTIONS, PublishedResolution
from office.public.publishing.secrecy import refuse_secrets
from office.public.publishing.sessions import public
from office.public.publishing.sessions.public import SESSIONS, Session
from office.public.publishing.status import find_newest_head
from office.sessions.documents.redaction.copies import bars_of, copy_of
from office.sessions.documents.tables import versions

_ISSUED = OPEN.where(outgoing.c.state == operations.State.ISSUED)


def ticked_resolutions(
    connection: Connection, session: Session, now: int
) -> list[PublishedResolution]:
    """Return the resolutions that get their own page when this edition is published."""
    before = public.session(connection, session.id, now)
    earlier = _ticked_keys(connection, before) if before else set()
    ticked = _ticked_keys(connection, session)
    keys = ticked & _waiting_with(connection, session.id, now)
    for key in ticked:
        head = find_newest_head(connection, RESOLUTIONS, key)
        # One that was withdrawn by itself does not come back with a correction of the session.
        if head is None or (head.state == State.WITHDRAWN and key not in earlier):
            keys.add(key)
    if not keys:
        return []
    # The tasks' texts are published only after their own review for personal data.
    return [replace(draft, tasks=()) for draft in drafts(connection, localtime(now).date(), keys)]


def publish_resolutions(tx: Change, session: Session, shows_at: int) -> None:
    """Publish the ticked resolutions. Call this before the session's edition is released."""
    ticked = ticked_resolutions(tx.connection, session, tx.now)
    call_off_resolutions(tx, session.id)
    for resolution in ticked:
        draft = draft_of(resolution)
        refuse_secrets(tx.connection, draft)
        editions.publish(tx, RESOLUTIONS, resolution.key, draft, shows_at)


def call_off_resolutions(tx: Change, session: int) -> None:
    """Drop the resolutions that wait for the same hour as their session."""
    for key in sorted(_waiting_with(tx.connection, session, tx.now)):
        editions.call_off(tx, RESOLUTIONS, key)


def count_unpublished(
    connection: Connection, session: int, besides: Iterable[PublishedResolution] = ()
) -> int:
    """Count a session's issued resolutions that may be public and never were."""
    keys = set(_keys(connection, session)) - {resolution.key for resolution in besides}
    return sum(find_newest_head(connection, RESOLUTIONS, key) is None for key in keys)


def _keys(connection: Connection, session: int) -> list[str]:
    rows = connection.execute(_ISSUED.where(resolutions.c.session == session))
    return [key_of(row.notation, row.day) for row in rows]


def _ticked_keys(connection: Connection, session: Session) -> set[str]:
    """Return the keys of the resolutions whose signed papers are among a session's documents.

    A paper with blacked-out passages is left out: the resolution's page shows its whole text.
    """
    query = _ISSUED.join(versions, versions.c.document == resolutions.c.document)
    query = query.where(versions.c.id.in_([document.id for document in session.documents]))
    return {
        key_of(row.notation, row.day)
        for row in connection.execute(query.add_columns(*versions.c["rendition", "number"])).all()
        # A later version is not the signed paper, and may be an abridged one.
        if row.number == 1 and not bars_of(copy_of(connection, row.rendition))
    }


def _waiting_with(connection: Connection, session: int, now: int) -> set[str]:
    """Return the keys of the resolutions that wait for the same hour as their session."""
    of_session = find_newest_head(connection, SESSIONS, str(session))
    if of_session is None or of_session.shows_at <= now:
        return set()
    heads = (find_newest_head(connection, RESOLUTIONS, key) for key in _keys(connection, session))
    return {head.key for head in heads if head and head.shows_at == of_session.shows_at}
