"""An issued paper is corrected by a new edition, which says what it replaces and what changed."""

from collections.abc import Iterator, Sequence

import msgspec
from sqlalchemy import Connection, func, select

from hub.meeting.state.host_state import Note
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.oversight.ledger.tables import FROM_HEARING
from office.oversight.proceedings.papers import MeetingEdition
from office.oversight.proceedings.tables import Duty, duties, editions
from office.oversight.proceedings.wording import Fragment, say
from office.papers.outgoing.operations import State, amend
from office.papers.outgoing.tables import outgoing
from office.text.official.document import Style
from office.text.official.texts import dated

PREFIX = "replaces:"  # of the keys of the lines made here
_ISSUED = (
    select(outgoing.c.id).join(editions).where(outgoing.c.state == State.ISSUED).correlate(None)
)
_IN_FORCE = _ISSUED.with_only_columns(func.max(outgoing.c.id)).group_by(
    outgoing.c.session, editions.c.kind, editions.c.item
)
CORRECTED = _ISSUED.where(outgoing.c.id.not_in(_IN_FORCE))


def fragments_of(edition: MeetingEdition) -> list[Fragment]:
    """Return an edition's fragments as they were submitted, its title first."""
    return msgspec.convert(edition.lines, list[Fragment])


def note_of(subject: str) -> str:
    return subject.replace(FROM_HEARING, ":").split(":", 2)[2]


def replacement_fragments(edition: MeetingEdition) -> list[Fragment]:
    """Return the fragments that name the edition which a paper replaces.

    The clerk may delete the fragment on an annulled edition, which perhaps nobody received.
    """
    key = f"{PREFIX}{edition.id}"
    values = {**_citation(edition), "body": edition.body}
    if edition.state == State.ANNULLED:
        return [Fragment(key, say("replaces", **values))]
    return [
        Fragment(f"{key}:heading", say("correction"), Style.PART, figures=True),
        Fragment(f"{key}:corrected", say("corrects", **values), figures=True),
    ]


def changed_duties(
    connection: Connection,
    edition: MeetingEdition,
    notes: Sequence[Note],
    fragments: Sequence[Fragment],
) -> Iterator[Fragment]:
    """Yield a fragment that quotes each conclusion or promise which differs from an edition's."""
    issued = fetch_all(connection, Duty, select(duties).filter_by(paper=edition.id))
    before = {
        note_of(duty.subject): (duty.text, duty.assignee, str(duty.due or "")) for duty in issued
    }
    after = {note.id: (note.text, note.assignee, note.due) for note in notes}
    old = {fragment.note: fragment for fragment in fragments_of(edition) if fragment.note}
    new = {fragment.note: fragment for fragment in fragments if fragment.note}
    for note, fragment in (old | new).items():
        was, now = _quote(old.get(note)), _quote(new.get(note))
        if before.get(note) != after.get(note) and was != now:
            change = "reworded" if was and now else "added" if now else "removed"
            words = say(f"duty_{change}", old=was, new=now)
            # The old words are erased with their own item, should that become secret.
            yield Fragment(f"{PREFIX}{edition.id}:{note}", words, item=old.get(note, fragment).item)


def remark_replacements(tx: Change, history: Sequence[MeetingEdition]) -> None:
    """Note in the register, beside each replaced edition, which edition is now in force."""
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


def _citation(edition: MeetingEdition) -> dict[str, str]:
    assert edition.day  # only numbered editions are cited
    kind = say(f"kind_{edition.paper_kind}").capitalize()
    return {"kind": kind, "number": edition.notation, "day": dated(edition.day)}


def _quote(fragment: Fragment | None) -> str:
    """Return a fragment's words without its dash, line breaks and full stop."""
    return " ".join(fragment.text.removeprefix("- ").split()).rstrip(".") if fragment else ""
