"""Erases the writer of a letter that was sent online and never signed.

This serves a citizen's request to erase their data. A letter counts as filed once it is signed, or
if it did not come online. A filed letter is an official record, which the law keeps. A moved report
is feedback from the portal that became a letter; several people may have reported it.
"""

from collections.abc import Sequence

from sqlalchemy import Connection, select

from hub.catalogue import LANGUAGES, text
from hub.settings import Settings
from office.casework.letters import store
from office.casework.letters.identity import Identities, release_writers
from office.casework.letters.rules import PROTECTED, Eligibility, awaits_signature
from office.casework.letters.scans import LETTER, StoredScan, find_by_prefix
from office.casework.letters.tables import Letter, letters, scans, statements
from office.casework.letters.traces import erase_edits
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.jobs import enqueue
from office.kit.redaction import redact_rows
from office.sessions.documents.pipeline.erasure import FINISH_ERASING, ErasedFiles


def erase_unfiled(tx: Change, settings: Settings, letter_id: int) -> str:
    """Erase what the law allows of a letter, and return the key that explains what is kept."""
    letter = store.get_letter(tx.connection, letter_id)
    if is_kept(tx.connection, letter):
        return "letters.kept_filed"
    Identities(tx.connection, settings).erase(letter.writer)
    erase_edits(tx, letter_id)
    _erase_scans(tx, fetch_all(tx.connection, StoredScan, LETTER.files(letter_id)))
    if letter.kind not in PROTECTED:  # a denunciation without a name may still prompt an inspection
        redact_rows(tx, letters.c.id, [letter_id], summary=text(LANGUAGES[0], "letters.erased"))
    store.amend(tx, letter_id, eligibility=Eligibility.ANONYMOUS)
    return "letters.kept_entry"


def is_kept(connection: Connection, letter: Letter) -> bool:
    """Return whether the law keeps a letter whole.

    A letter that is filed, or that has gone to another body, is a record. So are the other
    letters that were split from the same submission, since they share their writer.
    """
    return any(
        map(_is_official_record, store.list_letters(connection, letters.c.writer == letter.writer))
    )


def erase_statement(tx: Change, reporter: int) -> list[str]:
    """Erase what one reporter of a moved report said, unless its letter is a record.

    Return the catalogue keys that explain what was kept; none if it was erased.
    """
    query = select(letters).join(statements).where(statements.c.reporter == reporter)
    if any(map(_is_official_record, fetch_all(tx.connection, Letter, query))):
        return ["letters.kept_filed"]
    erased = statements.delete().filter_by(reporter=reporter).returning(statements.c.sender)
    release_writers(tx.connection, tx.connection.scalars(erased).all())
    return []


def erase_files(tx: Change, settings: Settings, letter: Letter, prefix: str) -> None:
    """Erase the files that one sender added to another's letter, unless that is a record.

    Their files are those whose names begin with `prefix`.
    """
    if not _is_official_record(letter) and (
        files := find_by_prefix(tx.connection, settings, letter.id, prefix)
    ):
        _erase_scans(tx, files)


def _erase_scans(tx: Change, files: Sequence[StoredScan]) -> None:
    """Delete the scans' rows and their names in the log, and queue the erasure of their files."""
    redact_rows(tx, scans.c.id, [file.id for file in files], name=b"")
    for file in files:
        tx.delete(scans, file.id)
    enqueue(tx.connection, FINISH_ERASING, ErasedFiles(tuple(file.file for file in files)))


def _is_official_record(letter: Letter) -> bool:
    return bool(letter.body) or not awaits_signature(letter)
