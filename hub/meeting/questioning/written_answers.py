"""Answers in writing: owed until a day that is counted, and noted when they come."""

from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.conditions import MAX_TITLE_LENGTH, refuse_closed_session
from hub.meeting.kinds import RequestStage, Stage
from hub.meeting.people import Role
from hub.meeting.questioning.question_stages import known_question, stage_of, with_question
from hub.meeting.questioning.questions import asker_and_asked
from hub.meeting.rules.day_count import day_of, due_after, read_day
from hub.meeting.speaking.speakers import ENTRY, floor_people, out_of_queue
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.question_state import InWriting, Question, QuestionStage, WrittenAnswer

SETTLED = frozenset(
    {
        QuestionStage.WITHDRAWN,
        QuestionStage.REJECTED,
        QuestionStage.IN_WRITING,
        QuestionStage.RECEIVED,
    }
)
NOT_HEARD = frozenset({QuestionStage.SUBMITTED, QuestionStage.REGISTERED, QuestionStage.SKIPPED})


class DeferAnswer(Command, frozen=True):
    """Note that a question is answered in writing, wholly or what is left of it, and why."""

    allowed: ClassVar = ENTRY
    question: str
    why: InWriting = InWriting.VERIFICATION

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        if meeting.session.stage not in (Stage.OPEN, Stage.CLOSED):
            raise UserError("session_not_open")
        question = known_question(meeting, self.question)
        stage = stage_of(meeting, question)
        if stage is QuestionStage.ANSWERED:  # earlier versions closed sessions with open questions
            refuse_closed_session(meeting)
        if stage in SETTLED:
            raise UserError("question_settled")
        if stage is QuestionStage.ASKING:
            raise UserError("question_being_asked")
        if stage in NOT_HEARD and not words_of(meeting, question):
            raise UserError("question_empty")
        return [deferral(meeting, question.id, self.why, max(meeting.at, context.now))]


def words_of(meeting: Meeting, question: Question) -> str:
    """Return what a question says, as far as it was written down."""
    request = meeting.requests.get(question.request or "")
    return question.text or (request.text if request else "")


def deferral(meeting: Meeting, question: str, reason: InWriting, at: int) -> AnswerDeferred:
    """Return that an answer is owed in writing, with the day until which it is."""
    start, settings = day_of(meeting.hours.of(at)), meeting.settings
    days = settings.written_answer_days
    return AnswerDeferred(
        question=question,
        why=reason,
        questioned=start.isoformat(),
        days=days,
        due=due_after(start, days, settings).isoformat(),
    )


class AnswerDeferred(Event, frozen=True, kw_only=True):
    """A question is to be answered in writing; whoever still waited to ask it waits no more."""

    question: str
    why: InWriting
    questioned: str
    days: int
    due: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        question = meeting.questioning.questions[self.question]
        answer = WrittenAnswer(
            why=self.why,
            questioned=self.questioned,
            days=self.days,
            due=self.due,
            noted_at=stamp.at,
        )
        for request in meeting.requests.values():
            if request.question == self.question and request.stage is RequestStage.WAITING:
                meeting = out_of_queue(meeting, replace(request, stage=RequestStage.WRITTEN))
        return with_question(meeting, replace(question, answer=answer))

    def touches(self, meeting: Meeting) -> tuple[str, ...]:
        waiting = (who for room in meeting.rooms for who in floor_people(meeting, room))
        return tuple(dict.fromkeys((*asker_and_asked(meeting, self.question), *waiting)))


class DeliverQuestion(Command, frozen=True):
    """Note or correct the day the respondent got the Office's letter, which starts the limit."""

    allowed: ClassVar = frozenset({Role.SECRETARY, Role.CLERK})
    question: str
    day: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        question = known_question(meeting, self.question)
        answer, day = owed(question), read_day(self.day).isoformat()
        first = question.day or day_of(meeting.hours.of(question.asked_at)).isoformat()
        last = answer.received or day_of(meeting.hours.of(context.now)).isoformat()
        if not first <= day <= last:
            raise UserError("delivery_day_out_of_range")
        due = due_after(read_day(day), answer.days, meeting.settings)
        return [QuestionDelivered(question=question.id, day=day, due=due.isoformat())]


class QuestionDelivered(Event, frozen=True, kw_only=True):
    """The respondent got the Office's letter, and the answer's deadline runs from that day."""

    question: str
    day: str
    due: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        question = meeting.questioning.questions[self.question]
        answer = replace(owed(question), delivered=self.day, due=self.due)
        return with_question(meeting, replace(question, answer=answer))

    def touches(self, meeting: Meeting) -> tuple[str, ...]:
        return asker_and_asked(meeting, self.question)


class ReceiveAnswer(Command, frozen=True):
    """Note the day an answer came in writing, and its document; also when the session is over."""

    allowed: ClassVar = frozenset({Role.SECRETARY, Role.CLERK})
    question: str
    day: str
    document: str = ""

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        question = known_question(meeting, self.question)
        due = owed(question)
        if due.received:
            raise UserError("answer_received_already")
        came = read_day(self.day)
        if not read_day(due.questioned) <= came <= day_of(meeting.hours.of(context.now)):
            raise UserError("answer_day_out_of_range")
        document = self.document.strip()
        if len(document) > MAX_TITLE_LENGTH:
            raise UserError("text_too_long", most=MAX_TITLE_LENGTH)
        return [AnswerReceived(question=question.id, day=came.isoformat(), document=document)]


def owed(question: Question) -> WrittenAnswer:
    """Return the answer that is owed in writing, or raise UserError: only what is owed comes."""
    if question.answer is None:
        raise UserError("no_answer_in_writing_due")
    return question.answer


class AnswerReceived(Event, frozen=True, kw_only=True):
    """An answer owed in writing has come."""

    question: str
    day: str
    document: str = ""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        question = meeting.questioning.questions[self.question]
        answer = replace(owed(question), received=self.day, document=self.document)
        return with_question(meeting, replace(question, answer=answer))

    def touches(self, meeting: Meeting) -> tuple[str, ...]:
        return asker_and_asked(meeting, self.question)


COMMANDS = (DeferAnswer, DeliverQuestion, ReceiveAnswer)
EVENTS = (AnswerDeferred, QuestionDelivered, AnswerReceived)
