"""What the portal may read of sessions and delegates."""

from __future__ import annotations

from hashlib import sha256
from typing import TYPE_CHECKING

from msgspec.structs import replace
from sqlalchemy import select

from hub.clock import hall_time
from office.publishing import editions
from office.publishing.sessions.abridging import within, without_votes
from office.publishing.sessions.shapes import (
    CHOICES,
    Candidate,
    Delegate,
    Document,
    Item,
    Notice,
    Promise,
    Question,
    Session,
    Sitting,
    Speech,
    Topic,
    Vote,
)
from office.publishing.tables import annulled_votes

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import datetime

    from sqlalchemy import Connection

__all__ = [
    "CHOICES", "SESSIONS", "Candidate", "Delegate", "Document", "Item", "Notice", "Promise",
    "Question", "Session", "Sitting", "Speech", "Topic", "Vote", "annulled_in", "delegate_key",
    "delegates", "session", "sessions", "versions", "was_annulled",
]  # fmt: skip

SESSIONS = "sessions"
_ANNULLED = select(annulled_votes)


def sessions(connection: Connection, now: int) -> list[Session]:
    """Return the public sessions, the latest first. Their content is decoded only once."""
    found = editions.every(connection, SESSIONS, now, Session)
    found.sort(key=lambda it: (it.day, it.content.id), reverse=True)
    annulled = annulled_in(connection)
    return [_read(it, annulled) for it in found]


def session(connection: Connection, id: int | str, now: int, version: int = 0) -> Session | None:
    """Return a public session, in its newest version unless one is named.

    No version has an annulled vote, or anything that the newest lacks.
    """
    found = newest = editions.one(connection, SESSIONS, str(id), now, Session)
    if newest and version not in (0, newest.version):
        found = editions.one(connection, SESSIONS, str(id), now, Session, version)
    if not (found and newest):
        return None
    whole = _read(found, annulled_in(connection))
    left = whole if found is newest else within(newest.content, whole)
    return whole if left == whole else replace(left, abridged=True)


def annulled_in(connection: Connection) -> dict[int, set[str]]:
    """Return the annulled votes of each published session."""
    found: dict[int, set[str]] = {}
    for row in connection.execute(_ANNULLED):
        found.setdefault(row.session, set()).add(row.vote)
    return found


def versions(connection: Connection, id: int | str, now: int) -> dict[int, datetime]:
    """Return when each public version of a session appeared, the oldest first."""
    found = editions.versions(connection, SESSIONS, str(id), now)
    return {version: hall_time(at) for version, at in found.items()}


def was_annulled(connection: Connection, id: int, vote: str, now: int) -> bool:
    """Say so only of a vote that a public version holds: nobody learns of any other."""
    if vote not in annulled_in(connection).get(id, ()):
        return False
    held = (session(connection, id, now, it) for it in versions(connection, id, now))
    return any(it and vote in it.annulled for it in held)


def delegates(published: Sequence[Session]) -> list[Delegate]:
    """Return everybody in `sessions()` as last published, with attendance over all of them.

    Whoever is not on the latest roll is not `in_office`.
    """
    found: dict[str, Delegate] = {}
    for age, roll in enumerate(one.delegates for one in published if one.delegates):
        for one in roll:
            if known := found.get(one.key):
                attended, sittings = known.attended + one.attended, known.sittings + one.sittings
                found[one.key] = replace(known, attended=attended, sittings=sittings)
            else:
                found[one.key] = replace(one, in_office=one.in_office and not age)
    return list(found.values())


def delegate_key(person: str) -> str:
    """Return a person's key in addresses. Their id names their account, so it is not shown."""
    return sha256(f"delegate {person}".encode()).hexdigest()[:10]


def _read(edition: editions.Edition[Session], annulled: dict[int, set[str]]) -> Session:
    it = edition.content
    if gone := it.vote_by_id.keys() & annulled.get(it.id, ()):
        it = replace(without_votes(it, gone), annulled=tuple(sorted(gone)))
    return replace(it, version=edition.version, published=hall_time(edition.shows_at))
