"""An issued paper is corrected by a new edition, which says what it replaces and what changed."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import msgspec
from sqlalchemy import Connection, Row, select

from hub.meeting.state.host_state import Note
from office.kit.changes import Change
from office.official.texts import dated
from office.outgoing.operations import State, amend
from office.proceedings.tables import duties
from office.proceedings.wording import Line, say

PREFIX = "replaces:"  # of the keys of the lines made here


def lines_of(edition: Row[Any]) -> list[Line]:
    return msgspec.convert(edition.lines, list[Line])


def replacement_line(edition: Row[Any]) -> Line:
    """Name the replaced edition. The clerk may omit an annulled one, which perhaps nobody got."""
    stands = edition.state == State.ISSUED
    words = say("corrects" if stands else "replaces", **_citation(edition), body=edition.body)
    return Line(f"{PREFIX}{edition.id}", words, figures=stands)


def changed_duties(
    connection: Connection, edition: Row[Any], notes: Mapping[str, Note], lines: Sequence[Line]
) -> Iterator[Line]:
    """Quote each conclusion or promise that differs from an edition's. `notes` are by subject."""
    rows = connection.execute(select(duties).filter_by(paper=edition.id))
    terms = {row.subject: (row.text, row.assignee, str(row.due or "")) for row in rows}
    unchanged = {
        note.id
        for subject, note in notes.items()
        if terms.get(subject) == (note.text, note.assignee, note.due)
    }
    old = {line.note: line for line in lines_of(edition) if line.note}
    new = {line.note: line for line in lines if line.note}
    for note, line in (old | new).items():
        was, now = _quote(old.get(note)), _quote(new.get(note))
        if note not in unchanged and was != now:
            change = "reworded" if was and now else "added" if now else "removed"
            words = say(f"duty_{change}", old=was, new=now)
            # The old words are erased with their own item, should that become secret.
            yield Line(f"{PREFIX}{edition.id}:{note}", words, item=old.get(note, line).item)


def remark_replacements(tx: Change, history: Sequence[Row[Any]]) -> None:
    """Have the register's remarks name the edition in force beside those that it replaces."""
    numbered = [edition for edition in history if edition.notation]
    remarks = {edition.id: say("replaced_by", **_citation(edition)) for edition in numbered}
    current = max((edition.id for edition in numbered if edition.state == State.ISSUED), default=0)
    for edition in numbered:
        note = edition.note
        for remark in remarks.values():
            note = note.replace(remark, "").strip()
        if edition.id < current:
            note = f"{note} {remarks[current]}".strip()
        if note != edition.note:
            amend(tx, edition, note=note)


def _citation(edition: Row[Any]) -> dict[str, str]:
    kind = say(f"kind_{edition.paper_kind}").capitalize()
    return {"kind": kind, "number": edition.notation, "day": dated(edition.day)}


def _quote(line: Line | None) -> str:
    return " ".join(line.text.removeprefix("- ").split()).rstrip(".") if line else ""
