"""Notes, conclusions and promises, written during a body's meeting or after it."""

from collections.abc import Iterable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.conditions import has_begun, require_text
from hub.meeting.people import Role
from hub.meeting.sitting.membership import known_person
from hub.meeting.sitting.session_changes import DAY, check_time
from hub.meeting.state.host_state import Note, NoteKind
from hub.meeting.state.meeting import Meeting

NOTE_TAKERS = frozenset({Role.PRESIDING, Role.SECRETARY, Role.CLERK})
MAX_NOTE_LENGTH = 4000
MAX_NOTES = 500


class WriteNote(Command, frozen=True):
    """Add a note, or rewrite the one named by `note`. A `version` guards against lost changes."""

    allowed: ClassVar = NOTE_TAKERS
    text: str
    kind: NoteKind = NoteKind.NOTE
    item: str = ""
    speaker: str = ""
    assignee: str = ""
    due: str = ""
    note: str = ""
    version: int = 0

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        if meeting.host is None:
            raise UserError("only_for_bodies")
        if not has_begun(meeting):
            raise UserError("session_not_open")
        if self.note:
            _check_version(meeting, self.note, self.version)
        elif len(meeting.notes) >= MAX_NOTES:
            raise UserError("too_many_notes", most=MAX_NOTES)
        if self.item and self.item not in meeting.items:
            raise UserError("unknown_item")
        if self.speaker:
            known_person(meeting, self.speaker)
        if self.due:
            check_time(self.due, (DAY,))
        note = Note(
            id=self.note or meeting.next_id,
            kind=self.kind,
            text=require_text(self.text, "note_needed", MAX_NOTE_LENGTH),
            item=self.item,
            speaker=self.speaker,
            assignee=self.assignee.strip() and require_text(self.assignee, "name_needed"),
            due=self.due,
        )
        return [NoteWritten(note=note)]


class RemoveNote(Command, frozen=True):
    """Take a note out of the record. The journal keeps its text."""

    allowed: ClassVar = NOTE_TAKERS
    note: str
    version: int = 0

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        _check_version(meeting, self.note, self.version)
        return [NoteRemoved(note=self.note)]


def _check_version(meeting: Meeting, note: str, version: int) -> None:
    if note not in meeting.notes or version not in (0, meeting.notes[note].version):
        raise UserError("changed_meanwhile")


def notes_on(meeting: Meeting, item: str, kind: NoteKind) -> list[Note]:
    """Return an item's notes of one kind, the oldest first."""
    return [note for note in meeting.notes.values() if note.item == item and note.kind is kind]


class NoteWritten(Event, frozen=True):
    """A note was added or rewritten. It keeps its place and its first time."""

    note: Note

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        at = meeting.notes.get(self.note.id, stamp).at
        note = replace(self.note, author=stamp.actor, at=at, version=stamp.number)
        return replace(meeting, notes={**meeting.notes, note.id: note})

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


class NoteRemoved(Event, frozen=True):
    """A note is no longer part of the record."""

    note: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        notes = {key: note for key, note in meeting.notes.items() if key != self.note}
        return replace(meeting, notes=notes)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


COMMANDS = (WriteNote, RemoveNote)
EVENTS = (NoteWritten, NoteRemoved)
