"""What an act of the desk brings before the room: by nothing else a closed matter becomes known.

An item that is begun or spoken on, a question that is put, whatever an opened vote is about, and
what is put on the wall. Whoever is let in again has to read these to take part.
"""

from collections.abc import Iterator

from hub.meeting.agenda.agenda import ItemStarted
from hub.meeting.base import Event
from hub.meeting.kinds import SubjectKind
from hub.meeting.questioning.question_stages import groups_on, latest_round
from hub.meeting.sitting.hall import SceneShown
from hub.meeting.sitting.summaries import SummarySent
from hub.meeting.speaking.floor import FloorGiven
from hub.meeting.state.meeting import Meeting, Room
from hub.meeting.state.privacy_state import Matter
from hub.meeting.state.vote_state import Subject, Vote
from hub.meeting.votes.drafts import OF_A_SERIES, deciding
from hub.meeting.votes.vote_start import VoteOpened
from hub.meeting.votes.vote_subjects import of_candidates


def aired_by(event: Event, before: Meeting, after: Meeting) -> Iterator[Matter]:
    """Yield the matters that an event brings before whoever is there."""
    match event:
        case ItemStarted():
            yield from _of_item(after, event.item)
            elections = after.elections.values()
            yield from (
                ("election", election.id) for election in elections if election.item == event.item
            )
        case FloorGiven():
            yield from _of_floor(after, after.rooms[event.room])
        case VoteOpened():
            yield "vote", event.vote
            yield from matters_of(after, after.votes[event.vote])
        case SceneShown():
            yield "words", event.scene.text
            yield "summary", event.scene.summary or ""
        case SummarySent():
            sent, earlier = after.procedure.summaries, before.procedure.summaries
            yield from (("summary", key) for key in sent if sent[key] is not earlier.get(key))


def matters_of(meeting: Meeting, vote: Vote) -> Iterator[Matter]:
    """Yield what one has to know to take part in a vote."""
    if vote.item:
        yield "item", vote.item
    if vote.election and vote.sheet:
        yield "election", vote.election
        yield from (("candidate", line.candidate or "") for line in vote.sheet.lines)
    if vote.about and vote.about.of:
        yield from _of_subject(meeting, vote.about)


def _of_subject(meeting: Meeting, about: Subject) -> Iterator[Matter]:
    if about.kind is SubjectKind.CONFIRMATION:
        return  # its title says who was elected; the other candidates need not be known
    if about == of_candidates(about.of) and about.of in meeting.elections:
        yield "election", about.of
        named = meeting.elections[about.of].candidates.values()
        yield from (("candidate", candidate.id) for candidate in named if not candidate.withdrawn)
    if about.kind not in OF_A_SERIES:
        yield about.kind.value, about.of
        return
    series = meeting.procedure.series[about.of]
    yield "series", series.id
    for part in series.parts.values():
        if deciding(series, part) == about:
            yield f"part of {series.id}", part.id
            yield "item", part.item or ""


def _of_item(meeting: Meeting, item: str) -> Iterator[Matter]:
    yield "item", item
    yield from (("issues", group.id) for group in groups_on(meeting, item))


def _of_floor(meeting: Meeting, room: Room) -> Iterator[Matter]:
    yield from _of_item(meeting, room.item or "")
    request = meeting.requests[room.speech.request if room.speech else ""]
    yield "request", request.id
    if request.question:
        now = latest_round(meeting, room.id)
        yield "question", request.question
        yield "round", now.id if now else ""
