"""The usual steps on an item in a body's meeting, once it has been presented."""

from collections.abc import Iterator

from hub.meeting.agenda.progress import CEREMONIES
from hub.meeting.agenda.purposes import asks_for_vote
from hub.meeting.agenda.steps import Place, Step
from hub.meeting.kinds import ItemKind, RequestStage, StepKind, VoteStage
from hub.meeting.people import Role
from hub.meeting.sitting.attendance import ATTENDING
from hub.meeting.sitting.notes import notes_on
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.state.host_state import Host, MeetingPurpose, NoteKind
from hub.meeting.state.vote_state import THE_DRAFT
from hub.meeting.votes.vote_start import PrepareVote

GUESTS = frozenset({Role.INVITEE, Role.BEHALF})


def body_steps(at: Place, host: Host) -> Iterator[Step]:
    """Yield the discussion, the chair's conclusion, and a vote only where one is needed."""
    if host.instant or at.item.kind in CEREMONIES:
        return
    voted = any(
        vote.item == at.item.id and vote.stage is VoteStage.DECLARED and vote.is_standalone
        for vote in at.meeting.votes.values()
    )
    if not notes_on(at.meeting, at.item.id, NoteKind.CONCLUSION):
        if at.item.kind is ItemKind.QUESTIONING:
            yield from _questioning(at)
        elif not voted:
            yield from _discussion(at, host)
        yield Step(StepKind.CONCLUDE, at.item.id)
    to_adopt = at.item.kind is ItemKind.VOTE or asks_for_vote(at.item.title)
    if not voted and (host.rules.always_votes or to_adopt):
        command = PrepareVote(room=at.room, title=at.item.title, item=at.item.id, about=THE_DRAFT)
        yield Step(StepKind.VOTE, at.item.id, command)


def _questioning(at: Place) -> Iterator[Step]:
    """The rounds of questions and answers lead on from here, as in the council's session."""
    if not _speakers(at):
        yield Step(StepKind.DISCUSS, at.item.id, OpenRegistration(room=at.room))


def _discussion(at: Place, host: Host) -> Iterator[Step]:
    """At a hearing the members ask first, and the invited body answers them."""
    people = at.meeting.people
    roll = at.meeting.attendance[at.meeting.sitting or ""]
    speakers = _speakers(at)
    members_heard = any(people[key].mandate for key in speakers)
    # Small meetings seldom check their guests in, so only a recorded absence counts.
    guests = {
        key
        for key, person in people.items()
        if GUESTS & set(person.roles) and (key not in roll or roll[key].kind in ATTENDING)
    }
    hearing = host.purpose is MeetingPurpose.HEARING
    guests_first = host.rules.guests_first and not hearing
    guests_wait = guests and guests.isdisjoint(speakers)
    if guests_wait and guests_first and not at.meeting.rooms[at.room].registration:
        yield Step(StepKind.HEAR_GUESTS, at.item.id)
    if not members_heard:
        yield Step(StepKind.HEAR_MEMBERS, at.item.id, OpenRegistration(room=at.room))
    answered = speakers and speakers[-1] in guests
    if hearing and guests and not answered:
        yield Step(StepKind.EXPLAIN, at.item.id)
    elif guests_wait and not guests_first:
        yield Step(StepKind.HEAR_GUESTS, at.item.id)


def _speakers(at: Place) -> list[str]:
    """Return who had the floor on this item or is quoted in its notes, in the journal's order."""
    turns = [
        (request.asked_at, request.person)
        for request in at.meeting.requests.values()
        if request.item == at.item.id and request.stage is RequestStage.SPOKEN
    ]
    notes = (note for note in at.meeting.notes.values() if note.item == at.item.id)
    turns += [(note.at, note.speaker) for note in notes if note.speaker]
    return [person for _, person in sorted(turns, key=lambda turn: turn[0])]
