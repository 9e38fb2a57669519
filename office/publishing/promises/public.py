"""What the portal may read of promises: words as published, progress as of now.

The ledger is the register of the promises made in answer to delegates, and of their tasks. An
edition is one stored, unchangeable version of something published on the portal.
"""

from datetime import date

from msgspec.structs import replace
from sqlalchemy import Connection

from hub.clock import localtime
from office.ledger.rules import Verdict, Work, count_verdicts, kept_on
from office.publishing import editions
from office.publishing.outcomes.work import current
from office.publishing.promises.drafts import in_ledger
from office.publishing.promises.shapes import PROMISES, Outcome, PublishedPromise

__all__ = [
    "Outcome",
    "PublishedPromise",
    "Verdict",
    "count_verdicts",
    "promise",
    "promises",
    "versions",
]


def promises(connection: Connection, now: int) -> list[PublishedPromise]:
    """Return the public promises, the latest first. One that the ledger has dropped is left out."""
    if not editions.kind_on(PROMISES):
        return []
    results = editions.every(connection, PROMISES, now, PublishedPromise)
    live = {entry.key: (entry, work) for entry, work in in_ledger(connection)} if results else {}
    return [_current(edition, *live[edition.key]) for edition in results if edition.key in live]


def promise(
    connection: Connection, key: str, now: int, version: int = 0
) -> PublishedPromise | None:
    """Return a public promise with its progress as of now.

    A `version` that is named is returned as it was published, with the figures of its day.
    """
    if edition := editions.one(connection, PROMISES, key, now, PublishedPromise, version):
        for live, work in in_ledger(connection):
            if live.key == key:
                return _frozen(edition) if version else _current(edition, live, work)
    return None


def versions(connection: Connection, key: str, now: int) -> dict[int, date]:
    """Return the day on which each public version appeared."""
    result = editions.versions(connection, PROMISES, key, now)
    return {version: localtime(at).date() for version, at in result.items()}


def _frozen(edition: editions.Edition[PublishedPromise]) -> PublishedPromise:
    """Return an edition's promise with the progress that it had when it was published."""
    # Earlier releases also stored the tasks of linked articles and petitions, without their titles.
    titled = tuple(task for task in edition.content.tasks if task.title)
    return replace(
        edition.content,
        tasks=titled,
        kept_on=kept_on(titled),
        version=edition.version,
        published_at=edition.shows_at,
    )


def _current(
    edition: editions.Edition[PublishedPromise], live: PublishedPromise, work: list[Work]
) -> PublishedPromise:
    """Return an edition's promise with the ledger's present deadline, links and progress."""
    return replace(
        _frozen(edition),
        body=live.body,
        due=live.due,
        kept_on=live.kept_on,
        disputed=live.disputed,
        petitions=live.petitions,
        articles=live.articles,
        tasks=current(work, edition.content.tasks),
    )
