"""Takes a sender out of the papers that have no number. A numbered paper is a record, and stays.

Its PDF and Word file cannot be masked, so they are deleted, and its author submits it again.
"""

import html
import re
from collections.abc import Callable, Collection, Iterable
from io import BytesIO
from zipfile import BadZipFile, ZipFile

from sqlalchemy import ColumnElement, Connection, or_, select

from hub.errors import UserError
from hub.settings import Settings
from office.casework.letters.tables import steps as letter_steps
from office.casework.petitions.rules import LETTER_PAPER
from office.casework.petitions.sending.tables import choices, lines
from office.kit.changes import Change
from office.kit.files.content import read_stored_file
from office.kit.jobs import enqueue
from office.kit.jobs.args import FilesArgs
from office.kit.redaction import redact_rows
from office.papers.outgoing.operations import IN_BOOK, give_back
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.drafts import say
from office.papers.paperwork.secrecy import files_of
from office.papers.paperwork.store import (
    UNNUMBERED,
    Edition,
    last_editions,
    load_editions,
    rewrite_text,
    with_corrections,
)
from office.papers.paperwork.tables import texts
from office.public.submissions.retention import FINISH

NOT_IN_BOOK = outgoing.c.state.not_in(IN_BOOK)


def subjects_about(
    connection: Connection, petitions: Collection[int], tasks: Collection[int]
) -> list[str]:
    transfers = select(lines.c.transfer).where(lines.c.petition.in_(petitions))
    subjects = set(
        connection.scalars(select(outgoing.c.subject).where(outgoing.c.id.in_(transfers)))
    )
    drafts = connection.execute(select(*choices.c["id", "petitions"])).all() if petitions else ()
    subjects.update(
        f"{LETTER_PAPER}:{id}" for id, named in drafts if not set(named).isdisjoint(petitions)
    )
    for column in (texts.c.subject, outgoing.c.subject) if tasks else ():
        urging = or_(*(column.startswith(f"escalation:{id}:") for id in tasks))
        subjects.update(connection.scalars(select(column).where(urging)))
    return with_corrections(connection, sorted(subjects))


def papers_of(
    connection: Connection, subjects: Collection[str], letters: Collection[int]
) -> set[int]:
    """Return the ids of all editions of these subjects, and of these letters' papers."""
    of_letters = select(letter_steps.c.paper).where(letter_steps.c.letter.in_(letters))
    ours = outgoing.c.subject.in_(subjects) | outgoing.c.id.in_(of_letters)
    return set(connection.scalars(select(outgoing.c.id).where(ours)))


def mask_drafts(
    connection: Connection, subjects: Collection[str], mask: Callable[[str], str]
) -> None:
    """Mask what was typed into these papers, unless it is the text of a numbered edition."""
    last = last_editions(connection, subjects)
    for subject in subjects:
        if subject not in last or last[subject].state not in IN_BOOK:
            rewrite_text(connection, subject, mask)


def erase_editions(
    tx: Change,
    settings: Settings,
    own: Collection[int],
    mask: Callable[[str], str],
    copies: Iterable[str],
    since: int,
) -> bool:
    """Delete the files of the editions without a number that hold a sender, and take them back.

    The matter's `own` editions hold them if `mask` changes a line. Any other that was submitted
    `since` does if it quotes one of the texts in `copies`. Return whether there was any.
    """
    quoted = [_bare(copy) for copy in copies]

    def holds_sender(edition: Edition) -> bool:
        paragraphs = _paragraphs(settings, edition)
        if paragraphs is None:
            return edition.id in own
        whole = _bare(" ".join(paragraphs))
        if any(copy in whole for copy in quoted):
            return True
        return edition.id in own and any(mask(line) != line for line in paragraphs)

    has_file = outgoing.c.pdf.is_not(None) | outgoing.c.docx.is_not(None)
    possible: ColumnElement[bool] = outgoing.c.id.in_(own)
    if quoted:
        possible |= outgoing.c.submitted_at >= since
    found = [*filter(holds_sender, load_editions(tx.connection, NOT_IN_BOOK, has_file, possible))]
    if not found:
        return False
    ids = [edition.id for edition in found]
    enqueue(tx.connection, FINISH, FilesArgs(files_of(tx.connection, ids)))
    redact_rows(tx, outgoing.c.id, ids, pdf=None, docx=None)
    for edition in found:
        if edition.state in UNNUMBERED:
            give_back(tx, edition.id, say("citizen_inbox.why_returned"))
    return True


def _paragraphs(settings: Settings, edition: Edition) -> list[str] | None:
    """Return the paragraphs of an edition's Word file, or None if it has none that can be read."""
    if not edition.docx:
        return None
    try:
        with ZipFile(BytesIO(read_stored_file(settings, edition.docx))) as archive:
            body = archive.read("word/document.xml").decode()
    except UserError, BadZipFile, KeyError:
        return None
    broken = re.sub(r"</w:p>|<w:br\b[^>]*>", "\n", body)
    return html.unescape(re.sub(r"<[^>]*>", "", broken)).replace("\xa0", " ").splitlines()


def _bare(words: str) -> str:
    """Return a text without case and punctuation, which typesetting may change."""
    return " ".join(re.findall(r"\w+", words.casefold()))
