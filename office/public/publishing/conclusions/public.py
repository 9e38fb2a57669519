"""What the portal may read of conclusions: words as published, progress as of now."""

from collections.abc import Iterator, Sequence
from datetime import date

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.clock import localtime
from office.oversight.ledger.supervisions import CONCLUDED
from office.oversight.ledger.work import work_for
from office.oversight.supervision.rules import conclusion_subject
from office.oversight.supervision.tables import papers
from office.public.publishing import editions
from office.public.publishing.editions import Edition
from office.public.publishing.outcomes.proofs import StandingProofs
from office.public.publishing.outcomes.work import PublishedTask, current, with_standing_proofs
from office.public.publishing.reading import PublicKind, Reading
from office.text.official.document import Block
from office.text.official.prose import blocks_of

CONCLUSIONS = "conclusions"


class Conclusion(Struct, frozen=True, kw_only=True):
    key: str  # the supervision's id
    notation: str
    day: date
    title: str
    overseer: str
    lines: tuple[str, ...]
    resolution: str = ""  # its key on the portal, where it has a page only if it is published
    tasks: tuple[PublishedTask, ...] = ()
    version: int = 0

    @property
    def path(self) -> str:
        return f"/{CONCLUSIONS}/{self.key}"

    @property
    def blocks(self) -> tuple[Block, ...]:
        return blocks_of("\n".join(self.lines))


def issued_numbers(connection: Connection) -> dict[str, str]:
    """Return the number of each issued conclusion, by key.

    An edition that states another number is no longer shown.
    """
    rows = connection.execute(select(*papers.c["supervision", "notation"]).where(CONCLUDED))
    return {str(row.supervision): row.notation for row in rows}


def _check(reading: Reading, stored: Sequence[Edition[Conclusion]]) -> Iterator[Conclusion]:
    """Yield the conclusions that still have the number under which they were published."""
    numbers, proofs = issued_numbers(reading.connection), StandingProofs(reading.connection)
    for edition in stored:
        if numbers.get(edition.key) == edition.content.notation:
            tasks = with_standing_proofs(edition.content.tasks, proofs)
            yield replace(edition.content, version=edition.version, tasks=tasks)


_KIND = PublicKind(CONCLUSIONS, Conclusion, _check)


def conclusions(connection: Connection, now: int) -> list[Conclusion]:
    """Return the public conclusions with their tasks as they were published, the latest first."""
    return _KIND.every(connection, now)


def conclusion(connection: Connection, key: str, now: int, version: int = 0) -> Conclusion | None:
    """Return a public conclusion with its tasks as they stand now.

    A `version` that is named is returned as it was published, with the figures of its day.
    """
    found = _KIND.one(connection, key, now, version)
    if found is None or version:
        return found
    work = work_for(connection, [conclusion_subject(int(key))])
    return replace(found, tasks=current(work, found.tasks))


def versions(connection: Connection, key: str, now: int) -> dict[int, date]:
    published = editions.versions(connection, CONCLUSIONS, key, now)
    return {version: localtime(at).date() for version, at in published.items()}
