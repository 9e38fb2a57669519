"""Reads editions for the public. Every read asks their sources what still holds.

A stored edition never changes. So each kind has a check, which drops what its source has taken
back and marks what it has corrected. A check hides and marks without anybody's review, and may
bring states, dates and figures up to date. New words and files come only with a new edition.
"""

from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple

from msgspec import Struct
from sqlalchemy import Connection

from office.public.publishing import editions
from office.public.publishing.editions import Edition


class Reading(NamedTuple):
    connection: Connection
    now: int
    dated: bool = False  # a version was named, which keeps the figures of its day


class PublicKind[Content](Struct, frozen=True):
    """A kind of edition, with the way in which it asks its source."""

    name: str
    shape: type[Content]
    # Yields the content of those editions that still hold, as it may be shown.
    check: Callable[[Reading, Sequence[Edition[Content]]], Iterable[Content]]
    # Called with the newest content and an earlier one. Returns what may be shown of the earlier.
    within: Callable[[Content, Content], Content] | None = None

    def every(self, connection: Connection, now: int) -> list[Content]:
        """Return the newest public version of everything of this kind, the latest day first."""
        if not editions.kind_on(self.name):
            return []
        stored = editions.every(connection, self.name, now, self.shape)
        return self.checked(Reading(connection, now), stored)

    def one(self, connection: Connection, key: str, now: int, version: int = 0) -> Content | None:
        """Return a public version, the newest unless one is named."""
        stored = editions.one(connection, self.name, key, now, self.shape, version)
        reading = Reading(connection, now, dated=bool(version))
        if stored is None or not (held := self.checked(reading, [stored])):
            return None
        if not (version and self.within):
            return held[0]
        newest = self.one(connection, key, now)
        return None if newest is None else self.within(newest, held[0])

    def checked(self, reading: Reading, stored: Sequence[Edition[Content]]) -> list[Content]:
        return list(self.check(reading, stored)) if stored else []
