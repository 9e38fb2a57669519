"""An oracle for closed times: every word and id that came up in one, and who must not learn it.

It knows no part and no field of a view, so it holds for those that are added later as well.
"""

import re
from collections.abc import Iterator

import msgspec

from hub.meeting.base import Event
from hub.meeting.kinds import SubjectKind
from hub.meeting.state.meeting import Meeting, Room
from hub.meeting.state.vote_state import Vote
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes.vote_start import VotePrepared
from tests.hub.meeting.anybody import WORDS
from tests.hub.meeting.secrecy import is_shut_out

SAID = re.compile(rf"(?:{'|'.join(WORDS)}) \d+")
IDS = re.compile(r'(?<!"was":)(?<!"now":)(?<!"number":)"(\d\d+)"')
WHY = re.compile(r'"(?:reason|withdrawn|dropped|decision)":"[^"]*"')
HOLDING = ("VoteOpened", "VoteClosed", "ResultDeclared", "SheetDeclared", "VoteAnnulled")


def traces(thing: object, *, why: bool = True) -> set[str]:
    """Return the words that random people have said, and the ids, anywhere in a thing."""
    text = msgspec.json.encode(thing).decode()
    text = text if why else WHY.sub("", text)
    return {*SAID.findall(text), *IDS.findall(text)}


class Confidences:
    """Hears every event, and says of anything that is shown what it betrays."""

    def __init__(self) -> None:
        self.kept: dict[ViewerKind, set[str]] = {eyes: set() for eyes in ViewerKind}
        self.votes: dict[ViewerKind, set[str]] = {eyes: set() for eyes in ViewerKind}  # never told
        self._heard: set[str] = set()

    def hear(self, event: Event, before: Meeting, after: Meeting) -> None:
        """Keep what is new in an event from those outside; let the others know what it takes up."""
        new = {word for word in traces(event) - self._heard if SAID.match(word)}
        self._heard |= new
        taken_up = traces(list(_taken_up(event, after)), why=False) | _present(after)
        standing = traces(_standing(after))
        for eyes, kept in self.kept.items():
            if is_shut_out(before, eyes) or is_shut_out(after, eyes):
                kept |= {*new, str(after.number)} - standing
                if type(event).__name__ in HOLDING:
                    self.votes[eyes].add(getattr(event, "vote", ""))
            if not is_shut_out(after, eyes):
                kept -= taken_up | self._declared(eyes, event, after)

    def _declared(self, eyes: ViewerKind, event: Event, after: Meeting) -> set[str]:
        """Return the proof of a vote held and declared before these eyes, whenever counted."""
        vote = getattr(event, "vote", "")
        declared = type(event).__name__ in ("ResultDeclared", "SheetDeclared")
        return (
            traces(after.votes[vote].proof) if declared and vote not in self.votes[eyes] else set()
        )

    def betrayed(self, eyes: ViewerKind, shown: object) -> set[str]:
        """Return what these eyes would learn of closed times from what they are shown."""
        secrets = self.kept[eyes] | self.votes[eyes]
        return secrets and secrets & traces(shown)


def _standing(meeting: Meeting) -> list[object]:
    """Return what is no business of a sitting: who attends, where and when, and by which rules."""
    names = [one.name for one in meeting.people.values()]
    places = [room.name for room in meeting.rooms.values()]
    holders = meeting.questioning.office_holders
    excuses = {one.reason for roll in meeting.attendance.values() for one in roll.values()}
    convened = meeting.session, meeting.sittings
    return [names, places, excuses, holders, convened, meeting.citations, meeting.rules]


def _present(meeting: Meeting) -> set[str]:
    """Return the ids by which somebody speaks or waits now, as everybody in the hall can see."""
    rooms = meeting.rooms.values()
    speeches = [one for room in rooms for one in (room.speech, room.interrupted) if one]
    waiting = {key for room in rooms for key in room.queue}
    return waiting | {key for one in speeches for key in (one.id, one.request)}


def _taken_up(event: Event, meeting: Meeting) -> Iterator[object]:
    room, name = meeting.rooms[getattr(event, "room", "hall")], type(event).__name__
    if name in ("ItemStarted", "FloorGiven"):
        yield from _under_way(meeting, room)
    if name == "ItemStarted":
        elections = meeting.elections.values()
        yield [(one.id, one.title, one.posts) for one in elections if one.item == room.item]
    if name == "VoteOpened":
        yield from _put_to_the_vote(meeting, meeting.votes[getattr(event, "vote", "")])
    if isinstance(event, VotePrepared) and event.about and event.about.kind == "procedure":
        yield event.about  # it refers to nothing: whatever stands here was typed just now
    if name == "SceneShown":
        yield meeting.procedure.summaries.get(room.scene.summary or "")


def _under_way(meeting: Meeting, room: Room) -> Iterator[object]:
    asked = meeting.questioning
    yield meeting.items.get(room.item or "")
    yield [one for one in asked.groups.values() if one.item == room.item]
    if room.speech and (question := meeting.requests[room.speech.request].question):
        yield asked.questions[question]
        yield [one.id for one in asked.rounds.values() if one.item == room.item]


def _put_to_the_vote(meeting: Meeting, vote: Vote) -> Iterator[object]:
    procedure, about = meeting.procedure, vote.about
    yield vote, meeting.items.get(vote.item or "")
    if vote.sheet:  # why somebody is left off is part of the ballot, not the reason for an act
        yield [one.reason for one in vote.sheet.excluded]
    if election := meeting.elections.get(vote.election or ""):
        yield election.title, election.posts
        yield [one for one in election.candidates.values() if not one.withdrawn]
    if about is None:
        return
    yield procedure.amendments.get(about.of)
    if about.kind is SubjectKind.AGENDA and about.of:
        yield procedure.proposals[about.of], procedure.proposals[about.of].reason
    if series := procedure.series.get(about.of):
        parts = [one for one in series.parts.values() if about.part in ("", one.id)]
        yield series.title, parts, [meeting.items.get(one.item or "") for one in parts]
