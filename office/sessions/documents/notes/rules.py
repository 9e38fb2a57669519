"""Decides what an edit does to a saved note.

It may come twice, late, or from two devices at once.

An edit's writer is one load of a tablet's page, and its step counts that writer's edits. The two
form its stamp. Its base is the stamp of the note that the writer last saw.
"""

from hashlib import sha256

from msgspec import structs

from office.sessions.documents.notes.shapes import Edit, Note, Saved

WRITERS = 16  # remembered by a note; a repeated edit of an older one makes a copy at worst


def outcome(saved: Saved | None, edit: Edit) -> dict[str, Saved | None]:
    """Return the notes to write, by their ids; None deletes one.

    Nobody's words are overwritten or deleted unseen. Of two edits the later keeps the id, since
    its device may still be typing, and the earlier becomes a note of its own.
    """
    if saved is None:
        return {edit.id: _apply_edit(edit, edit.note, {})} if edit.note else {}
    if saved.steps.get(edit.writer, -1) >= edit.step:
        return {}
    seen = edit.base == saved.stamp or saved.stamp.startswith(f"{edit.writer}.")
    if edit.note is None:
        return {edit.id: None} if seen else {}
    new = _apply_edit(edit, edit.note, saved.steps)
    if seen or _includes(edit.note, saved.note):
        return {edit.id: new}
    copy = f"{saved.id.partition('~')[0][:48]}~{sha256(saved.stamp.encode()).hexdigest()[:12]}"
    return {edit.id: new, copy: structs.replace(saved, id=copy)}


def _apply_edit(edit: Edit, note: Note, steps: dict[str, int]) -> Saved:
    others = [(writer, step) for writer, step in steps.items() if writer != edit.writer]
    return Saved(edit.id, edit.stamp, dict([*others, (edit.writer, edit.step)][-WRITERS:]), note)


def _includes(new: Note, old: Note) -> bool:
    return old.text in new.text and all(stroke in new.strokes for stroke in old.strokes)
