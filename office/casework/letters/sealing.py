"""Hides everything that was written about a letter before it was classed as a denunciation.

To seal a text is to replace it with a placeholder, also in the change log, and keep the original
encrypted with the writer. Whole texts are replaced, so nothing depends on finding a name in them. A
letter is queued in `to_seal` when it is moved here from another register, when its class changes,
or by an upgrade of the software; `seal` then does the work.
"""

from collections.abc import Callable

from sqlalchemy import select

from hub.settings import Settings
from office.casework.letters import store
from office.casework.letters.earlier_petitions import seal_petitions
from office.casework.letters.forms import placeholder
from office.casework.letters.identity import Identities, mask_again
from office.casework.letters.reception.sealing import seal_visits
from office.casework.letters.rules import PROTECTED
from office.casework.letters.tables import Letter, letters, to_seal
from office.casework.letters.traces import erase_edits, replace_notes, replace_summaries
from office.kit.changes import Change, history
from office.kit.database.records import fetch_first
from office.kit.hooks import Hook, Reach
from office.kit.jobs import JobKind, enqueue
from office.kit.registry import implementations_of
from office.sessions.documents.pipeline.traces import overwrite_deleted

OVERWRITE = JobKind(
    "triage.overwriting", lambda job: overwrite_deleted(job.office), attempts=30, quiet=True
)
# Called with a letter that is new, or whose writer has become protected.
LETTER_ENTERED: Hook[Callable[[Change, Settings, int], None]] = Hook(Reach.SECRECY)


def letter_entered(tx: Change, settings: Settings, letter: int) -> None:
    """Queue a letter for sealing. Call this when a form has made it or given it its class."""
    has_summary = store.get_letter(tx.connection, letter).kind in PROTECTED
    tx.connection.execute(to_seal.delete().filter_by(id=letter))
    tx.connection.execute(to_seal.insert().values(id=letter, has_summary=has_summary))
    seal_queued(tx, settings)


def seal_queued(tx: Change, settings: Settings) -> None:
    """Seal the queued letters in this transaction, but after this change.

    A change cannot redact its own log entry.
    """

    def seal_next(following: Change) -> None:
        waiting = select(to_seal.c.id).filter_by(upgraded=False).order_by(to_seal.c.id)
        if letter := following.connection.scalar(waiting.limit(1)):
            seal(following, settings, letter)
            tx.follow_ups.append(seal_next)

    tx.follow_ups.append(seal_next)


def seal(tx: Change, settings: Settings, letter_id: int) -> None:
    """Take a letter off the queue. If its writer is protected, seal its earlier texts.

    Those are its past summaries and remarks, its papers' edits, its petitions and its visits.
    """
    connection = tx.connection
    queued = connection.execute(to_seal.delete().filter_by(id=letter_id).returning(to_seal)).first()
    letter = fetch_first(connection, Letter, select(letters).filter_by(id=letter_id))
    if queued is None or letter is None:
        return
    identities = Identities(connection, settings)
    if identities.one(letter.writer).protected:
        was_ordinary = _was_ordinary(tx, letter_id)
        has_summary = queued.has_summary and not (queued.upgraded and was_ordinary)
        texts = replace_summaries(tx, letter, letter.summary if has_summary else placeholder())
        if texts or was_ordinary:  # a paper that was finished in Word repeats the summary
            texts |= erase_edits(tx, letter_id)
        texts |= seal_petitions(tx, settings, letter_id)
        if was_ordinary:  # otherwise its remarks were written for a denunciation
            texts |= replace_notes(tx, letter)
        seal_notes(tx, settings, letter.writer)
        identities.keep_originals(letter.writer, texts - {placeholder()})
        if queued.upgraded:
            mask_again(connection, letter.writer)
        if texts:
            enqueue(connection, OVERWRITE)
    for seal_copies in implementations_of(LETTER_ENTERED):
        seal_copies(tx, settings, letter_id)


def seal_notes(tx: Change, settings: Settings, writer: int) -> None:
    """Seal what a protected writer said at the reception desk, once the visit has ended."""
    identities = Identities(tx.connection, settings)
    if identities.one(writer).protected and (notes := seal_visits(tx, writer)):
        identities.keep_originals(writer, notes)
        enqueue(tx.connection, OVERWRITE)


def _was_ordinary(tx: Change, letter: int) -> bool:
    past = history(tx.connection, letters, letter)
    return any(revision.after and revision.after["kind"] not in PROTECTED for revision in past)
