"""Sorts the published sessions into terms, and counts what each delegate did in one."""

from collections import Counter
from collections.abc import Sequence

from office.council.roster.rules import is_same_term, parse_term
from office.public.publishing.sessions.shapes import Delegate, Session


class TermRecord:
    """One term's published sessions, the latest first. Its counters are by delegate's key."""

    def __init__(self, term: str, sessions: Sequence[Session] = ()) -> None:
        self.term, self.sessions = term, sessions
        self.attended, self.sittings = Counter[str](), Counter[str]()
        for delegate in (delegate for session in sessions for delegate in session.delegates):
            self.attended[delegate.key] += delegate.attended
            self.sittings[delegate.key] += delegate.sittings
        self.speeches = Counter(
            speech.delegate for session in sessions for speech in session.speeches
        )
        votes = (vote for session in sessions for vote in session.votes)
        self.votes = Counter(key for vote in votes for key in vote.names or ())

    def lists(self, delegate: str) -> bool:
        return delegate in self.sittings


def by_term(published: Sequence[Session]) -> list[TermRecord]:
    """Return the terms, the latest first. A session that states none is of the one before it."""
    stated = [session.term for session in published if any(parse_term(session.term))]
    term = (
        stated[-1] if stated else next((session.term for session in published if session.term), "")
    )
    terms: dict[str, list[Session]] = {}
    for session in reversed(published):
        if any(parse_term(session.term)):
            term = next(
                (known for known in terms if is_same_term(known, session.term)), session.term
            )
        terms.setdefault(term, []).insert(0, session)
    return [TermRecord(term, sessions) for term, sessions in reversed(terms.items())]


def record_of(terms: Sequence[TermRecord], term: str) -> TermRecord:
    """Return a term's record, which is empty until a session of it is published."""
    sessions = next((record.sessions for record in terms if is_same_term(record.term, term)), ())
    return TermRecord(term, sessions)


def terms_of(
    terms: Sequence[TermRecord], current: TermRecord, delegate: Delegate
) -> list[TermRecord]:
    """Return the terms in which somebody has served, the latest first."""
    if not delegate.in_office:
        return [record for record in terms if record.lists(delegate.key)]
    earlier = (
        record
        for record in terms
        if record.lists(delegate.key) and record.sessions is not current.sessions
    )
    return [current, *earlier]
