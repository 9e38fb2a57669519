"""What the portal may read of sessions and delegates.

An edition is one stored, unchangeable version of something published on the portal. A roll is the
list of delegates published with one session, and the roster is the council's present register of
them. A result is overturned if it was annulled or replaced by a later vote.
"""

from collections.abc import Sequence
from datetime import datetime

from msgspec.structs import replace
from sqlalchemy import Connection, and_, select

from hub.clock import localtime
from office.documents import tables as shelf
from office.documents.fulltext.search import PageMatch, find_in_pages
from office.documents.redaction.tables import PUBLIC_FILE, audits
from office.kit.search.rules import parse
from office.outgoing.operations import State
from office.outgoing.tables import outgoing
from office.publishing import editions
from office.publishing.sessions.members import by_roster, delegate_key, public_roster
from office.publishing.sessions.parted import key_changes, with_key_changes
from office.publishing.sessions.removals import within, without_documents, without_overturned
from office.publishing.sessions.results import round_of, word_kind, word_result, word_subjects
from office.publishing.sessions.shapes import (
    CHOICES,
    Candidate,
    ConveningNotice,
    Delegate,
    Item,
    PublishedDocument,
    Question,
    Session,
    Sitting,
    Speech,
    SpokenPromise,
    Topic,
    Vote,
)
from office.publishing.sessions.terms import TermRecord, by_term, record_of, terms_of
from office.publishing.tables import annulled_votes
from office.roster.rules import Roster, is_same_term

__all__ = [
    "ANNULLED_PAPERS",
    "CHOICES",
    "SESSIONS",
    "Candidate",
    "ConveningNotice",
    "Delegate",
    "Item",
    "PublishedDocument",
    "Question",
    "Session",
    "Sitting",
    "Speech",
    "SpokenPromise",
    "TermRecord",
    "Topic",
    "Vote",
    "annulled_results",
    "by_term",
    "current_delegates",
    "current_term",
    "delegate_key",
    "delegates",
    "find_pages",
    "overturned_votes",
    "record_of",
    "round_of",
    "session",
    "sessions",
    "terms_of",
    "versions",
    "was_annulled",
    "word_kind",
    "word_result",
    "word_subjects",
]  # fmt: skip

SESSIONS = "sessions"
_ANNULLED = select(annulled_votes)
# The versions of documents that are the signed file of a paper whose number is annulled.
ANNULLED_PAPERS = (
    select(shelf.versions.c.id)
    .select_from(shelf.versions.join(shelf.documents).join(shelf.renditions))
    .join(outgoing, outgoing.c.pdf == shelf.renditions.c.source)
    .where(outgoing.c.state == State.ANNULLED, outgoing.c.notation == shelf.documents.c.number)
    .correlate(None)
)


def sessions(connection: Connection, now: int) -> list[Session]:
    """Return the public sessions, the latest first. Their content is decoded only once."""
    results = editions.every(connection, SESSIONS, now, Session)
    results.sort(key=lambda edition: (edition.day, edition.content.id), reverse=True)
    return _read(connection, *results)


def session(connection: Connection, id: int | str, now: int, version: int = 0) -> Session | None:
    """Return a public session, in its newest version unless one is named.

    No version has an annulled paper, an annulled or replaced result, or what the newest lacks.
    """
    edition = newest = editions.one(connection, SESSIONS, str(id), now, Session)
    if newest and version not in (0, newest.version):
        edition = editions.one(connection, SESSIONS, str(id), now, Session, version)
    if not (edition and newest):
        return None
    (whole,) = _read(connection, edition)
    remaining = whole if edition is newest else within(newest.content, whole)
    return whole if remaining == whole else replace(remaining, abridged=True)


def find_pages(
    connection: Connection, text: str, now: int
) -> list[tuple[PublishedDocument, PageMatch]]:
    """Search the pages of public papers.

    The stored text is the original's, so a paper that is blacked out, cleaned or waiting for its
    check is left out.
    """
    papers = {paper.id: paper for held in sessions(connection, now) for paper in held.documents}
    rendition = shelf.renditions.c
    allowed = and_(
        shelf.versions.c.id.in_(papers),
        rendition.pdf.in_({paper.file for paper in papers.values()}),
        rendition.pdf == PUBLIC_FILE,
        rendition.id.not_in(select(audits.c.rendition)),
    )
    pages = find_in_pages(connection, parse(text), allowed).places
    return [(papers[place.version], place) for place in pages]


def annulled_results(connection: Connection) -> dict[int, set[str]]:
    """Return the annulled and replaced results of each published session."""
    result: dict[int, set[str]] = {}
    for row in connection.execute(_ANNULLED):
        result.setdefault(row.session, set()).add(row.vote)
    return result


def versions(connection: Connection, id: int | str, now: int) -> dict[int, datetime]:
    """Return when each public version of a session appeared, the oldest first."""
    result = editions.versions(connection, SESSIONS, str(id), now)
    return {version: localtime(at) for version, at in result.items()}


def was_annulled(connection: Connection, id: int, vote: str, now: int) -> bool:
    """Return whether a vote that a public version held counts no longer.

    For any other vote it returns False, so that nobody learns of it.
    """
    if vote not in annulled_results(connection).get(id, ()):
        return False
    held = (session(connection, id, now, value) for value in versions(connection, id, now))
    return any(entry and vote in entry.annulled for entry in held)


def overturned_votes(connection: Connection, held: Session, now: int) -> list[Vote]:
    """Return a session's votes that were once published and have been annulled or replaced.

    Those of an item that has been taken off are left out.
    """
    gone = annulled_results(connection).get(held.id, set())
    stored = (
        editions.one(connection, SESSIONS, str(held.id), now, Session, version)
        for version in (versions(connection, held.id, now) if gone else ())
    )
    votes = {vote.id: vote for edition in stored if edition for vote in edition.content.votes}
    items = {"", *held.item_by_id}
    return [vote for vote in votes.values() if vote.id in gone and vote.item in items]


def delegates(published: Sequence[Session]) -> list[Delegate]:
    """Return everybody in `sessions()` as last published, with attendance over all of them.

    Whoever is not on the latest roll is not `in_office`.
    """
    result: dict[str, Delegate] = {}
    for age, roll in enumerate(held.delegates for held in published if held.delegates):
        for entry in roll:
            if delegate := result.get(entry.key):
                attended, sittings = (
                    delegate.attended + entry.attended,
                    delegate.sittings + entry.sittings,
                )
                result[entry.key] = replace(delegate, attended=attended, sittings=sittings)
            else:
                result[entry.key] = replace(entry, in_office=entry.in_office and not age)
    return list(result.values())


def current_delegates(connection: Connection, now: int) -> list[Delegate]:
    """Return `delegates()` with today's members and posts. Nobody, until a roll is published."""
    published = sessions(connection, now)
    roster = _roster(connection, published, now)
    known = delegates(published)
    return by_roster(connection, known, roster) if roster else known


def current_term(connection: Connection, now: int) -> str:
    """Return the term of the `current_delegates()` who are in office."""
    published = sessions(connection, now)
    stated = next((session.term for session in published if session.delegates), "")
    roster = _roster(connection, published, now)
    return roster.term.label if roster and not is_same_term(stated, roster.term.label) else stated


def _roster(connection: Connection, published: Sequence[Session], now: int) -> Roster | None:
    """Return today's roster, or None if no roll is published or the roster is incomplete."""
    latest = next((session for session in published if session.delegates), None)
    return public_roster(connection, latest, localtime(now).date()) if latest else None


def _read(connection: Connection, *stored: editions.Edition[Session]) -> list[Session]:
    """Return the editions' sessions without overturned results and annulled papers.

    Delegates have their present keys.
    """
    results, papers = annulled_results(connection), set(connection.scalars(ANNULLED_PAPERS))
    changes = key_changes(connection)
    read = []
    for edition in stored:
        content = without_overturned(edition.content, results.get(edition.content.id, ()))
        content = with_key_changes(without_documents(content, papers), edition.day, changes)
        read.append(
            replace(content, version=edition.version, published=localtime(edition.shows_at))
        )
    return read
