"""Masks or replaces the texts in every row that refers to a writer, in whichever module.

A row's past is its earlier versions in the change log.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from functools import cache, partial
from typing import Any

from sqlalchemy import ColumnElement, Connection, RowMapping, Table, select

from hub.catalogue import LANGUAGES, text
from office.casework.letters import papers
from office.casework.letters.identity import TEXTS
from office.casework.letters.papers import StepWithPaper
from office.casework.letters.rules import PROTECTED
from office.casework.letters.store import family, list_letters
from office.casework.letters.tables import Letter, Look, letters, looks, steps, writers
from office.kit.changes import Change, history
from office.kit.council.workspace import call_in_workspace
from office.kit.database.migrate import load_metadata
from office.kit.database.records import fetch_all
from office.kit.derived_columns import derived_values
from office.kit.redaction import redact_rows, redact_texts
from office.papers.outgoing.tables import deliveries, outgoing
from office.papers.paperwork.store import erase_texts, rewrite_text
from office.text.privacy.redaction import Writer, mask_writer


def is_denouncer(connection: Connection, writer: int) -> bool:
    """Return whether a letter or visit of theirs, or a letter linked to one, is a denunciation."""
    for table, row in _rows_of(connection, writer):
        if table is letters:
            kinds = [letter.kind for letter in family(connection, row["id"])]
        else:
            kinds = [row.get("kind", "")]
        if not PROTECTED.isdisjoint(kinds):
            return True
    return False


def strike_writer(tx: Change, id: int, writer: Writer) -> None:
    """Mask a corrected name or number in what was typed before it was known, and in its past."""
    for table, row in _rows_and_steps(tx.connection, id):
        _strike_row(tx, table, row, writer)
    _mask_edits(tx, letters.c.writer == id, partial(mask_writer, writer))


def mask_stored_texts(tx: Change, id: int, writer: Writer) -> set[str]:
    """Mask every part of a protected name in the stored texts, their past and the search index.

    Return the texts that changed, as they were.
    """
    originals = set()

    @cache
    def mask(original: str) -> str:
        masked = mask_writer(writer, original, protected=True)
        if masked != original:
            originals.add(original)
        return masked

    for table, row in _rows_and_steps(tx.connection, id):
        redact_texts(tx, table, row["id"], (*TEXTS, "point"), mask)
    for table, entry in _paper_rows(tx.connection, letters.c.writer == id):
        redact_texts(tx, table, entry, ("reason", "note", "name", "remark"), mask)
    _mask_edits(tx, letters.c.writer == id, mask)
    for look in fetch_all(tx.connection, Look, select(looks).filter_by(writer=id)):
        tx.connection.execute(looks.update().filter_by(id=look.id).values(reason=mask(look.reason)))
    return originals


def proposed_lines(
    letter: Letter, course: Sequence[StepWithPaper], step: StepWithPaper
) -> set[str]:
    """Return the lines of a paper that the program proposes, without final punctuation.

    They must never be masked: everybody knows their wording, so a mask in one would show which word
    is part of the secret name.
    """
    first, code = papers.first_of(course, step), letter.code
    words = [papers.proposed_title(first, code), papers.unnamed_writer(code)]
    words += papers.recipients_of(first.act, code, first.body)
    for protected in (True, False):
        words += papers.words_for(letter, course, step, named=not protected, protected=protected)
    return {line.rstrip("./") for line in "\n".join(words).splitlines()}


def erase_edits(tx: Change, letter: int) -> set[str]:
    """Reset a letter's papers to their proposed words, and return the lines that were typed."""
    typed: set[str] = set()

    def note(line: str) -> str:
        typed.add(line)
        return line

    _mask_edits(tx, letters.c.id == letter, note)
    ids = tx.connection.scalars(select(steps.c.id).filter_by(letter=letter))
    erase_texts(tx, [papers.subject_of(id) for id in ids])
    return typed


def _mask_edits(tx: Change, which: ColumnElement[bool], mask: Callable[[str], str]) -> None:
    """Mask what was typed into some letters' papers, also into their entries in the register."""

    def mask_if_typed(proposed: set[str], line: str) -> str:
        return line if line.rstrip("./") in proposed else mask(line)

    def mask_each(proposed: set[str], names: Any) -> Any:
        return [mask_if_typed(proposed, name) for name in names]

    for letter in list_letters(tx.connection, which):
        course = papers.load_course(tx.connection, letter)
        for step in course:
            if not step.paper:
                continue
            proposed = call_in_workspace(letter.workspace, proposed_lines, letter, course, step)
            rewrite_text(
                tx.connection, papers.subject_of(step.id), partial(mask_if_typed, proposed)
            )
            redact_texts(tx, outgoing, step.paper, ("title",), partial(mask_if_typed, proposed))
            redact_texts(tx, outgoing, step.paper, ("recipients",), partial(mask_each, proposed))


def replace_summaries(tx: Change, letter: Letter, summary: str) -> set[str]:
    """Put one summary in a letter, its visit and their past. Return the texts that it replaced."""
    originals: set[str] = set()
    for table, row in _rows_of(tx.connection, letter.writer):
        if table is not letters or row["id"] == letter.id:
            originals |= replace_texts(tx, table, row["id"], ("summary", "subject"), summary)
    return originals


def replace_notes(tx: Change, letter: Letter) -> set[str]:
    """Take the remarks out of a letter's steps, papers and visit. Return them."""
    originals: set[str] = set()
    for table, row in _rows_and_steps(tx.connection, letter.writer):
        if row.get("letter") == letter.id:
            originals |= replace_texts(tx, table, row["id"], ("text", "reason"), sealed_note())
    for table, id in _paper_rows(tx.connection, letters.c.id == letter.id):
        originals |= replace_texts(tx, table, id, ("reason", "remark"), sealed_note())
    return originals


def replace_texts(
    tx: Change, table: Table, id: int, names: Collection[str], replacement: str
) -> set[str]:
    """Put one text in the filled columns of a row and of its past. Return what they said."""
    originals = set()

    def replace(original: str) -> str:
        originals.add(original)
        return replacement

    redact_texts(tx, table, id, names, replace)
    return originals - {replacement}


def sealed_note() -> str:
    return text(LANGUAGES[0], "letters.sealed_note")


def _rows_and_steps(connection: Connection, writer: int) -> list[tuple[Table, RowMapping]]:
    query = select(steps).join(letters).where(letters.c.writer == writer)
    taken = connection.execute(query).mappings().all()
    return [*_rows_of(connection, writer), *((steps, step) for step in taken)]


def _paper_rows(connection: Connection, which: ColumnElement[bool]) -> list[tuple[Table, int]]:
    query = select(steps.c.paper).join(letters).where(which, steps.c.paper.is_not(None))
    ids = connection.scalars(query).all()
    sent = connection.scalars(select(deliveries.c.id).where(deliveries.c.outgoing.in_(ids)))
    return [*((outgoing, id) for id in ids), *((deliveries, id) for id in sent)]


def _rows_of(connection: Connection, writer: int) -> Iterator[tuple[Table, RowMapping]]:
    for table in load_metadata().tables.values():
        for key in table.foreign_keys:
            if key.references(writers) and key.parent.name == "writer" and table is not looks:
                result = connection.execute(select(table).where(key.parent == writer)).mappings()
                yield from ((table, row) for row in result.all())


def _strike_row(tx: Change, table: Table, row: RowMapping, writer: Writer) -> None:
    """Mask a writer in those text columns of a row that name them now or ever did."""
    past = [
        revision.after for revision in history(tx.connection, table, row["id"]) if revision.after
    ]
    texts = (
        column.name
        for column in table.c
        if isinstance(row[column.name], str) and "derive" not in column.info
    )
    masked = {
        name: mask_writer(writer, row[name])
        for name in texts
        if name != "signer"
        and any(mask_writer(writer, value) != value for value in _past_values(past, name))
    }
    if masked:
        redact_rows(tx, table.c.id, [row["id"]], **masked)
        if keys := derived_values(table, {**row, **masked}):
            tx.update(table, row["id"], **keys)


def _past_values(past: list[dict[str, object]], name: str) -> set[str]:
    return {str(entry.get(name) or "") for entry in past}
