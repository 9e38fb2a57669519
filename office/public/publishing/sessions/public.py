"""What the portal may read of sessions and delegates."""

from collections.abc import Iterable, Sequence
from datetime import datetime

from msgspec.structs import replace
from sqlalchemy import Connection, and_, select

from hub.clock import localtime
from office.council.roster.rules import Roster, is_same_term
from office.kit.search.rules import parse
from office.public.publishing import editions
from office.public.publishing.editions import EditionHead
from office.public.publishing.reading import PublicKind, Reading
from office.public.publishing.sessions.journal_notes import annulled_results
from office.public.publishing.sessions.members import by_roster, delegate_key, public_roster
from office.public.publishing.sessions.removals import within
from office.public.publishing.sessions.results import (
    round_of,
    word_items,
    word_kind,
    word_result,
)
from office.public.publishing.sessions.shapes import (
    CHOICES,
    SESSIONS,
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
from office.public.publishing.sessions.sources import check
from office.public.publishing.sessions.terms import TermRecord, by_term, record_of, terms_of
from office.sessions.documents import tables as shelf
from office.sessions.documents.fulltext.search import PageMatch, find_in_pages
from office.sessions.documents.redaction.tables import PUBLIC_FILE, audits

__all__ = [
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
    "all_overturned",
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
    "sessions_among",
    "terms_of",
    "versions",
    "was_annulled",
    "word_items",
    "word_kind",
    "word_result",
]  # fmt: skip

_KIND = PublicKind(SESSIONS, Session, check, within)
MOST_REMEMBERED = 1000
_overturned_in: dict[tuple[str, frozenset[str]], list[Vote]] = {}  # by an edition's digest


def sessions(connection: Connection, now: int) -> list[Session]:
    """Return the public sessions, the latest first. Their content is decoded only once."""
    stored = editions.every(connection, SESSIONS, now, Session)
    stored.sort(key=lambda edition: (edition.day, edition.content.id), reverse=True)
    return _KIND.checked(Reading(connection, now), stored)


def sessions_among(connection: Connection, ids: Iterable[int], now: int) -> list[Session]:
    """Return those of some sessions that are public, without decoding the others."""
    heads = editions.public_heads(connection, SESSIONS, list(map(str, ids)), now)
    newest = list({head.key: head for head in heads}.values())
    return _KIND.checked(Reading(connection, now), editions.opened(connection, newest, Session))


def session(connection: Connection, id: int | str, now: int, version: int = 0) -> Session | None:
    """Return a public session, in its newest version unless one is named.

    No version has a paper or a result that was taken back, or what the newest lacks.
    """
    return _KIND.one(connection, str(id), now, version)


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
    """Return a session's votes that were once published and have been annulled or replaced."""
    return [vote for _, vote in all_overturned(connection, [held], now)]


def all_overturned(
    connection: Connection, held: Sequence[Session], now: int
) -> list[tuple[Session, Vote]]:
    """Return the overturned votes of some sessions, except those of items that were taken off.

    They have their figures, which no page shows.
    """
    results = annulled_results(connection)
    affected = {str(session.id): session for session in held if session.id in results}
    if not affected:
        return []
    found = {}
    for head in editions.public_heads(connection, SESSIONS, affected, now):
        session = affected[head.key]
        for vote in _votes_among(connection, head, frozenset(results[session.id])):
            if not vote.item or vote.item in session.item_by_id:
                found[session.id, vote.id] = session, vote
    return list(found.values())


def _votes_among(connection: Connection, head: EditionHead, ids: frozenset[str]) -> list[Vote]:
    """Return those of some votes that an edition holds, without decoding it each time."""
    if (votes := _overturned_in.get((head.digest, ids))) is None:
        if len(_overturned_in) > MOST_REMEMBERED:
            _overturned_in.clear()
        stored = editions.opened(connection, [head], Session)
        votes = [vote for edition in stored for vote in edition.content.votes if vote.id in ids]
        _overturned_in[head.digest, ids] = votes
    return votes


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
