"""Answering: the chair calls an office-holder to answer, question by question."""

from collections.abc import Iterable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import HALL, Command, CommandContext, Event, Stamp
from hub.meeting.conditions import refuse_joined_room
from hub.meeting.kinds import RequestKind, RequestStage
from hub.meeting.questioning.question_groups import known_group
from hub.meeting.questioning.question_requests import item_questioned
from hub.meeting.questioning.question_stages import (
    ASKS,
    SPEAKING,
    called_in,
    groups_on,
    known_question,
    stage_of,
    times_asked,
    turns_by_question,
    with_questioning,
)
from hub.meeting.sitting.session import CHAIR
from hub.meeting.speaking.floor import HEARD, FloorGiven, give
from hub.meeting.state.meeting import Meeting, Request
from hub.meeting.state.question_state import Called, Question, QuestionStage

# A question form of a group can be answered though nobody asked it aloud.
ANSWERABLE = SPEAKING | {
    QuestionStage.SUBMITTED,
    QuestionStage.ASKED,
    QuestionStage.ANSWERED,
    QuestionStage.FOLLOW_UP,
}


class CallRespondent(Command, frozen=True):
    """Call an office-holder to answer for a group of issues dealt with on the item under way."""

    allowed: ClassVar = CHAIR
    group: str
    person: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        group = known_group(meeting, self.group)
        if group not in groups_on(meeting, item_questioned(meeting, self.room)):
            raise UserError("issue_group_not_on_item")
        if self.person not in group.respondents:
            raise UserError("not_respondent")
        if called_in(meeting, self.room) == Called(group=self.group, person=self.person):
            raise UserError("nothing_changed")
        return [RespondentCalled(room=self.room, group=self.group, person=self.person)]


class RespondentCalled(Event, frozen=True, kw_only=True):
    """An office-holder answers for a group of issues from now on."""

    room: str = HALL
    group: str
    person: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        now = Called(group=self.group, person=self.person)
        return with_questioning(meeting, called={**meeting.questioning.called, self.room: now})

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


class GiveAnswer(Command, frozen=True):
    """Call the one who was asked, or somebody else who is invited, to answer one question.

    The person questioned answers in person: what others say is heard beside it and settles nothing.
    """

    allowed: ClassVar = CHAIR
    question: str
    person: str | None = None

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_joined_room(meeting, self.room)
        item = item_questioned(meeting, self.room)
        question = known_question(meeting, self.question)
        person = self.person or question.to
        if person not in meeting.people:
            raise UserError("unknown_person")
        if not HEARD & set(meeting.people[person].roles):
            raise UserError("never_heard")
        if question.group not in {group.id for group in groups_on(meeting, item)}:
            raise UserError("issue_group_not_on_item")
        turns = turns_by_question(meeting)
        if stage_of(meeting, question, turns) not in ANSWERABLE:
            raise UserError("question_not_asked")
        refuse_answering(meeting, self.room, question, person)
        attempt = asking_answered(turns.get(question.id, ()))
        given = give(meeting, self.room, person, RequestKind.ANSWER, None)
        left = time_kept(turns.get(question.id, ()), person, attempt)
        return [about(event, question.id, attempt, left) for event in given]


def time_kept(turns: Iterable[Request], person: str, attempt: int) -> int | None:
    """Return what is left of somebody's answer to this asking, if they have postponed it."""
    requests = [
        request for request in turns if (request.person, request.attempt) == (person, attempt)
    ]
    return (
        requests[-1].time_left
        if requests and requests[-1].stage is RequestStage.WITHDRAWN
        else None
    )


def refuse_answering(meeting: Meeting, room: str, question: Question, person: str) -> None:
    """Raise UserError when the person answers this very question just now."""
    speech = meeting.rooms[room].speech
    if speech is None or speech.person != person:
        return
    if meeting.requests[speech.request].question == question.id:
        raise UserError("has_the_floor")


def asking_answered(turns: Iterable[Request]) -> int:
    """Return which asking of a question is answered next: whoever still asks is thanked first."""
    turns = tuple(turns)
    asking = any(
        request.kind in ASKS and request.stage is RequestStage.SPEAKING for request in turns
    )
    return max(1, times_asked(turns) + asking)


def about(event: Event, question: str, attempt: int, left: int | None) -> Event:
    """Return the event, and if it gives the floor, that it does so for a question."""
    if not isinstance(event, FloorGiven):
        return event
    return replace(event, question=question, attempt=attempt, allowed=left or event.allowed)


COMMANDS = (CallRespondent, GiveAnswer)
EVENTS = (RespondentCalled,)
