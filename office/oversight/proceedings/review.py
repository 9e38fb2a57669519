"""Prepares a meeting's paper for comparison with its record, and applies requests to notes."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import partial

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.sitting.notes import MAX_NOTE_LENGTH
from hub.meeting.state.host_state import Note, NoteKind
from office.casework.petitions.directory import Directory
from office.kit.formats import format_days_off
from office.oversight.proceedings.corrections import PREFIX
from office.oversight.proceedings.wording import Fragment, printed_fragments
from office.papers.paperwork.answers import NEW_TASK, ChangeRequest, FieldKey
from office.papers.paperwork.drafts import RecordField
from office.papers.paperwork.facts import RecordBlock, Rule
from office.papers.paperwork.tokens import tokenize
from office.text.official.document import Block, Paragraph
from office.text.official.marks import plain_text


def paragraphs_of(fragment: Fragment) -> list[Paragraph]:
    """Split a fragment into its paragraphs, without the empty ones."""
    return [
        Paragraph(words, fragment.style) for words in fragment.text.splitlines() if words.strip()
    ]


def body_of(fragments: Sequence[Fragment]) -> list[Block]:
    """Return the printed paragraphs of a paper's fragments, which begin with its title."""
    return [
        block for fragment in printed_fragments(fragments[1:]) for block in paragraphs_of(fragment)
    ]


def record_blocks(fragments: Sequence[Fragment], notes: Iterable[Note]) -> list[RecordBlock]:
    """Return a paper's printed paragraphs, each with the rule for how far it may be changed."""
    remarks = {note.id for note in notes if note.kind is NoteKind.NOTE}

    def rule_of(fragment: Fragment) -> Rule:
        """Return how far a fragment may be changed: counts not at all, plain text freely."""
        if fragment.figures:
            return Rule.COUNT
        if fragment.note:
            return Rule.RECORD if fragment.note in remarks else Rule.TASK
        quotes_a_change = fragment.key.startswith(PREFIX) and fragment.key.count(":") > 1
        return Rule.RECORD if quotes_a_change else Rule.TEXT

    return [
        RecordBlock(block, rule_of(fragment))
        for fragment in printed_fragments(fragments[1:])
        for block in paragraphs_of(fragment)
    ]


def note_fields(notes: Iterable[Note], fragments: Iterable[Fragment]) -> list[RecordField]:
    """Return the words, body and deadline of each note. A key is `<note>:<name>`."""
    printed = {
        fragment.note: [*map(plain_text, paragraphs_of(fragment))]
        for fragment in fragments
        if fragment.note
    }
    return [field for note in notes for field in _fields_of(note, printed.get(note.id, []))]


def _fields_of(note: Note, paragraphs: list[str]) -> Iterator[RecordField]:
    """Yield a note's text, assignee and deadline as fields, if the paper prints the note."""
    if not paragraphs:
        return
    field = partial(RecordField, lines=tuple(paragraphs), required=False)
    yield field(f"{note.id}:text", "paperwork.task_text", "text", note.text, note.text)
    field = partial(field, about=note.text)
    yield field(f"{note.id}:assignee", "paperwork.task_body", "body", note.assignee, note.assignee)
    yield field(f"{note.id}:due", "paperwork.task_due", "date", note.due, format_days_off(note.due))


def requested_notes(
    notes: Sequence[Note], requests: Mapping[str, ChangeRequest], directory: Directory
) -> tuple[Note, ...]:
    """Return the notes with the requested changes made.

    A note without words is removed. A new one has an id that begins with `NEW_TASK` until the
    journal gives it one.
    """
    changed = {note.id: note for note in notes}
    for key, request in requests.items():
        id, name = FieldKey.parse(key)
        if id.startswith(NEW_TASK):
            kind, _, item = requests.get(f"{id}:text", request).place.partition(":")
            new = Note(id=id, kind=NoteKind(kind or NoteKind.CONCLUSION), text="", item=item)
            changed.setdefault(id, new)
        value = request.value
        if len(value) > MAX_NOTE_LENGTH:
            raise UserError("parts.too_long", count=len(value), limit=MAX_NOTE_LENGTH)
        if name == "assignee" and value:
            value = str(directory.body(value)["body"])
        changed[id] = replace(changed[id], **{name: value})
    return tuple(note for note in changed.values() if note.text)


def require_consistent_terms(note: Note, bodies: Iterable[str]) -> None:
    """Refuse a note whose words name another body or deadline than its fields."""
    words = note.text.casefold()
    named = [name for name in bodies if words.startswith(f"giao {name.casefold()} ")]
    deadlines = re.findall(r"(?:trước|chậm nhất) (?:ngày )?(\d[^,;]*)", words)
    days = {token.key for part in deadlines for token in tokenize(part) if token.kind == "date"}
    if (named and note.assignee not in named) or (days and note.due not in days):
        raise UserError("proceedings.terms_differ")
