"""What the portal may read of sessions and delegates."""

from __future__ import annotations

from hashlib import sha256
from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.clock import hall_time
from office.publishing import editions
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

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import datetime

    from sqlalchemy import Connection

__all__ = [
    "CHOICES", "SESSIONS", "Candidate", "Delegate", "Document", "Item", "Notice", "Promise",
    "Question", "Session", "Sitting", "Speech", "Topic", "Vote", "delegate_key", "delegates",
    "session", "sessions", "versions",
]  # fmt: skip

SESSIONS = "sessions"


def sessions(connection: Connection, now: int) -> list[Session]:
    """Return the public sessions, the latest first. Their content is decoded only once."""
    found = editions.every(connection, SESSIONS, now, Session)
    return [_read(it) for it in sorted(found, key=lambda it: (it.day, it.content.id), reverse=True)]


def session(connection: Connection, id: int | str, now: int, version: int = 0) -> Session | None:
    """Return a public session, in its newest version unless one is named."""
    found = editions.one(connection, SESSIONS, str(id), now, Session, version)
    return _read(found) if found else None


def versions(connection: Connection, id: int | str, now: int) -> dict[int, datetime]:
    """Return when each public version of a session appeared, the oldest first."""
    found = editions.versions(connection, SESSIONS, str(id), now)
    return {version: hall_time(at) for version, at in found.items()}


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


def _read(edition: editions.Edition[Session]) -> Session:
    return replace(edition.content, version=edition.version, published=hall_time(edition.shows_at))
