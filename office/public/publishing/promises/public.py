"""What the portal may read of promises: words as published, progress as of now."""

from collections.abc import Iterator, Sequence
from datetime import date

from msgspec import UNSET
from msgspec.structs import replace
from sqlalchemy import Connection

from hub.clock import localtime
from office.kit.fingerprints import fingerprint_of
from office.oversight.ledger.rules import Verdict, Work, count_verdicts, kept_on
from office.public.publishing import editions
from office.public.publishing.editions import Edition
from office.public.publishing.outcomes.proofs import StandingProofs
from office.public.publishing.outcomes.public_texts import read_edits
from office.public.publishing.outcomes.work import current, with_standing_proofs
from office.public.publishing.promises.drafts import in_ledger
from office.public.publishing.promises.shapes import PROMISES, Outcome, PublishedPromise
from office.public.publishing.reading import PublicKind, Reading
from office.public.publishing.sessions.journal_notes import WITHDRAWN, promise_wordings

__all__ = [
    "Outcome",
    "PublishedPromise",
    "Verdict",
    "count_verdicts",
    "promise",
    "promises",
    "versions",
]


def _check(
    reading: Reading, stored: Sequence[Edition[PublishedPromise]]
) -> Iterator[PublishedPromise]:
    """Yield the promises that still stand, and mark those that were reworded since."""
    connection = reading.connection
    ledger = {entry.key: (entry, work) for entry, work in in_ledger(connection)}
    wordings, proofs = promise_wordings(connection), StandingProofs(connection)
    edits = read_edits(connection)
    for edition in (edition for edition in stored if edition.key in ledger):
        live, work = ledger[edition.key]
        # The hub's note is there at once, whereas the ledger reads the journal a little later.
        wording = wordings.get((live.session, live.id), fingerprint_of(live.text))
        if wording == WITHDRAWN:
            continue
        shown = _frozen(edition) if reading.dated else _current(edition, live, work)
        is_same = (
            wording == fingerprint_of(shown.text) or edits[live.path].get(wording) == shown.text
        )
        tasks = with_standing_proofs(shown.tasks, proofs)
        yield replace(shown, tasks=tasks, reworded=UNSET if is_same else True)


def _within(newest: PublishedPromise, earlier: PublishedPromise) -> PublishedPromise:
    """Return an earlier version, with the words that were published in place of its own."""
    has_correction = earlier.reworded and not newest.reworded
    return replace(earlier, corrected_text=newest.text) if has_correction else earlier


_KIND = PublicKind(PROMISES, PublishedPromise, _check, _within)


def promises(connection: Connection, now: int) -> list[PublishedPromise]:
    return _KIND.every(connection, now)


def promise(
    connection: Connection, key: str, now: int, version: int = 0
) -> PublishedPromise | None:
    """Return a public promise with its progress as of now.

    A `version` that is named is returned as it was published, with the figures of its day.
    """
    return _KIND.one(connection, key, now, version)


def versions(connection: Connection, key: str, now: int) -> dict[int, date]:
    result = editions.versions(connection, PROMISES, key, now)
    return {version: localtime(at).date() for version, at in result.items()}


def _frozen(edition: Edition[PublishedPromise]) -> PublishedPromise:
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
    edition: Edition[PublishedPromise], live: PublishedPromise, work: list[Work]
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
