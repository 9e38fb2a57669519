"""What the portal may read of promises: words as published, progress as of now."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.clock import hall_time
from office.publishing import editions
from office.publishing.outcomes.work import current, with_words
from office.publishing.promises.drafting import in_ledger
from office.publishing.promises.shapes import PROMISES, Outcome, Promise

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection

    from office.ledger.rules import Work

__all__ = ["Outcome", "Promise", "promise", "promises", "versions", "with_words"]


def promises(connection: Connection, now: int) -> list[Promise]:
    """Return the public ones, the latest first. What the ledger has dropped is gone at once."""
    found = editions.every(connection, PROMISES, now, Promise)
    standing = {it.key: (it, work) for it, work in in_ledger(connection)} if found else {}
    return [_current(it, *standing[it.key]) for it in found if it.key in standing]


def promise(connection: Connection, key: str, now: int, version: int = 0) -> Promise | None:
    """A version that is named is frozen whole, with the figures of its day."""
    if found := editions.one(connection, PROMISES, key, now, Promise, version):
        for standing, work in in_ledger(connection):
            if standing.key == key:
                return _frozen(found) if version else _current(found, standing, work)
    return None


def versions(connection: Connection, key: str, now: int) -> dict[int, date]:
    found = editions.versions(connection, PROMISES, key, now)
    return {version: hall_time(at).date() for version, at in found.items()}


def _frozen(edition: editions.Edition[Promise]) -> Promise:
    return replace(edition.content, version=edition.version, published_at=edition.shows_at)


def _current(edition: editions.Edition[Promise], standing: Promise, work: list[Work]) -> Promise:
    return replace(
        _frozen(edition),
        kept_on=standing.kept_on,
        disputed=standing.disputed,
        petitions=standing.petitions,
        articles=standing.articles,
        tasks=current(work, edition.content.tasks),
    )
