"""Writes the conclusions and promises that an issued paper asks for into the meeting's journal.

The duties say how each note is to read, since they are what was signed.
"""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

import msgspec
from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.errors import UserError
from hub.meeting.base import Command
from hub.meeting.sitting.notes import RemoveNote, WriteNote
from hub.meeting.state.host_state import Note, NoteKind
from hub.meeting.state.meeting import Meeting
from office.casework.tasks import store
from office.casework.tasks.giving.sources import passages_of
from office.casework.tasks.review.marks import citation_of
from office.casework.tasks.tables import tasks
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.oversight.ledger.tables import FROM_HEARING, promises
from office.oversight.proceedings.corrections import note_of
from office.oversight.proceedings.drafts import subject_of
from office.oversight.proceedings.tables import Duty, duties, editions
from office.oversight.proceedings.wording import Fragment, promiser
from office.papers.paperwork.answers import NEW_TASK, ChangeRequest, FieldKey
from office.papers.paperwork.journal_updates import JournalRecord, Step
from office.papers.paperwork.store import Edition


class Terms(NamedTuple):
    """What a paper prints of a note. All are empty for one that is removed."""

    text: str = ""
    assignee: str = ""
    due: str = ""


def by_note(requests: Mapping[str, ChangeRequest]) -> dict[str, dict[str, ChangeRequest]]:
    grouped: dict[str, dict[str, ChangeRequest]] = {}
    for key, request in requests.items():
        id, name = FieldKey.parse(key)
        grouped.setdefault(id, {})[name] = request
    return grouped


def _signed_notes(connection: Connection, paper: int) -> dict[str, Note]:
    """Return the conclusions and promises as an edition states them, by note id."""
    signed = fetch_all(
        connection, Duty, select(duties).filter_by(paper=paper).order_by(duties.c.id)
    )
    notes = (
        Note(
            id=note_of(duty.subject),
            kind=NoteKind.PROMISE if FROM_HEARING in duty.subject else NoteKind.CONCLUSION,
            text=duty.text,
            item=duty.item,
            assignee=duty.assignee,
            due=str(duty.due or ""),
        )
        for duty in signed
    )
    return {note.id: note for note in notes}


def _terms(meeting: Meeting, note: Note | None) -> Terms:
    if note is None:
        return Terms()
    assignee = promiser(meeting, note) if note.kind is NoteKind.PROMISE else note.assignee
    return Terms(note.text, assignee, note.due)


def _steps(
    connection: Connection,
    edition: Edition,
    requests: Mapping[str, ChangeRequest],
    meeting: Meeting,
) -> Iterator[Step]:
    """Yield the commands that bring the journal's notes in line with a signed edition."""
    signed = _signed_notes(connection, edition.id)
    written = _written_ids(signed, meeting)
    for id, asked in by_note(requests).items():
        command: Command | None = None
        if not id.startswith(NEW_TASK):
            command = _command_for(meeting, meeting.notes.get(id), signed.get(id), asked)
        elif (new := signed.get(id)) and id not in written:
            command = WriteNote(kind=new.kind, item=new.item, **_terms(meeting, new)._asdict())
        if command:
            yield Step([*asked.values()][-1].by, command)


def _command_for(
    meeting: Meeting, note: Note | None, signed: Note | None, asked: Mapping[str, ChangeRequest]
) -> Command | None:
    """Return the command that makes a note read as signed, or None if it already does.

    Raise `UserError` if somebody has changed the note in another way meanwhile.
    """
    current, wanted = _terms(meeting, note), _terms(meeting, signed)
    if current == wanted:
        return None
    if note is None:
        raise UserError("paperwork.request_overtaken")
    for name, now, value in zip(Terms._fields, current, wanted, strict=True):
        if name in asked:
            replace(asked[name], value=value).require_unchanged(now)
        elif signed and now != value:
            raise UserError("paperwork.request_overtaken")
    if signed is None:
        return RemoveNote(note=note.id, version=note.version)
    return WriteNote(
        text=wanted.text,
        kind=note.kind,
        item=note.item,
        speaker=note.speaker,
        assignee=wanted.assignee if "assignee" in asked else note.assignee,
        due=wanted.due,
        note=note.id,
        version=note.version,
    )


def _written_ids(signed: Mapping[str, Note], meeting: Meeting) -> dict[str, str]:
    """Map the provisional id of each new note to its id in the journal, if it has one yet.

    An equal note that a clerk typed into the journal counts too.
    """
    unsigned = [note for note in meeting.notes.values() if note.id not in signed]
    ids: dict[str, str] = {}
    for new in (note for note in signed.values() if note.id.startswith(NEW_TASK)):
        for note in unsigned:
            is_same = (note.kind, note.item) == (new.kind, new.item)
            if is_same and _terms(meeting, note) == _terms(meeting, new):
                ids[new.id] = note.id
                unsigned.remove(note)
                break
    return ids


def _replace_provisional_ids(tx: Change, edition: Edition, meeting: Meeting) -> None:
    """Give the new notes their ids from the journal, in the edition's duties and lines."""
    assert edition.session
    signed = _signed_notes(tx.connection, edition.id)
    ids = _written_ids(signed, meeting)
    for old, new in ids.items():
        note = signed[old]
        old_subject = subject_of(edition.session, note)
        _rename_duty(tx, old_subject, subject_of(edition.session, replace(note, id=new)))
    stored = tx.connection.execute(select(editions.c.lines).filter_by(paper=edition.id))
    lines = msgspec.convert(stored.scalar_one(), list[Fragment])
    for old, new in ids.items():
        lines = [
            replace(line, key=line.key.replace(old, new), note=line.note.replace(old, new))
            for line in lines
        ]
    update = editions.update().filter_by(paper=edition.id)
    tx.connection.execute(update.values(lines=msgspec.to_builtins(lines)))


def _rename_duty(tx: Change, old: str, new: str) -> None:
    """Change the subject of a duty, and of the promise and the tasks that come from it."""
    connection = tx.connection
    connection.execute(duties.update().filter_by(subject=old).values(subject=new))
    promise = promises.update().filter_by(id=old.removeprefix("promise:"))
    if connection.execute(promise.values(id=new.removeprefix("promise:"))).rowcount:
        tx.touch(promises)
    for passage in passages_of(connection, new, None):
        for task in connection.scalars(select(tasks.c.id).filter_by(subject=old)).all():
            store.amend(tx, task, subject=new, **citation_of(passage))


NOTES = JournalRecord("notes", _steps, ("NoteWritten", "NoteRemoved"), _replace_provisional_ids)
