"""The report of a session's questioning: what was asked, answered, is owed, and was promised."""

from datetime import date

from msgspec import Struct
from msgspec.structs import replace

from hub.meeting.kinds import RequestKind, RequestStage
from hub.meeting.questioning.question_stages import stage_of, times_asked, turns_by_question
from hub.meeting.questioning.written_answers import words_of
from hub.meeting.state.meeting import Meeting, Request
from hub.meeting.state.question_state import GroupStage, Promise, Question, QuestionStage

UNSAID = frozenset({QuestionStage.WITHDRAWN, QuestionStage.REJECTED})


class ReportedQuestion(Struct, frozen=True, kw_only=True):
    """One question: its words, how far it has come, and by whom it was answered aloud."""

    question: Question
    text: str
    stage: QuestionStage
    asked: int
    answered_by: tuple[str, ...]
    overdue: bool = False

    @property
    def aloud(self) -> bool:
        """Whether the one who was asked has answered it in the sitting."""
        return self.question.to in self.answered_by


class Figures(Struct, frozen=True, kw_only=True):
    """The sums of a report; `overdue` are among those owed."""

    groups: int
    forms: int
    asked: int
    aloud: int
    received: int
    owed: int
    overdue: int
    promises: int


class Report(Struct, frozen=True, kw_only=True):
    """Everything of a session's questioning that is followed up.

    The promises stand in the order of their due days, those without one last.
    """

    figures: Figures
    lines: tuple[ReportedQuestion, ...]
    promises: tuple[Promise, ...]


def report(meeting: Meeting, today: date, whole: Meeting | None = None) -> Report:
    """Return what was asked, answered, is owed as of today, and was promised.

    If `meeting` is the public part of `whole`, each question still shows how it really ended.
    """
    whole = whole or meeting
    turns = turns_by_question(whole)
    lines = tuple(
        replace(
            _line(whole, whole.questioning.questions[key], turns, today),
            question=question,
            text=words_of(meeting, question),
        )
        for key, question in meeting.questioning.questions.items()
    )
    promises = standing_promises(meeting)
    groups = meeting.questioning.groups.values()
    figures = Figures(
        groups=sum(group.stage is GroupStage.ADOPTED for group in groups),
        forms=sum(line.question.form and line.stage not in UNSAID for line in lines),
        asked=sum(line.asked > 0 for line in lines),
        aloud=sum(line.aloud for line in lines),
        received=sum(line.stage is QuestionStage.RECEIVED for line in lines),
        owed=sum(line.stage is QuestionStage.IN_WRITING for line in lines),
        overdue=sum(line.overdue for line in lines),
        promises=len(promises),
    )
    return Report(figures=figures, lines=lines, promises=promises)


def standing_promises(meeting: Meeting) -> tuple[Promise, ...]:
    """Return the promises that were not withdrawn, the soonest due first."""
    promises = (
        promise for promise in meeting.questioning.promises.values() if not promise.withdrawn
    )
    return tuple(
        sorted(promises, key=lambda promise: (promise.wording.due or "9999", promise.said_at))
    )


def _line(
    meeting: Meeting, question: Question, turns: dict[str, list[Request]], today: date
) -> ReportedQuestion:
    about = turns.get(question.id, [])
    stage = stage_of(meeting, question, turns)
    answers = (request for request in about if request.kind is RequestKind.ANSWER)
    spoken = (request.person for request in answers if request.stage is RequestStage.SPOKEN)
    owed = question.answer.due if question.answer and not question.answer.received else ""
    return ReportedQuestion(
        question=question,
        text=words_of(meeting, question),
        stage=stage,
        asked=times_asked(about),
        answered_by=tuple(dict.fromkeys(spoken)),
        overdue=bool(owed) and owed < today.isoformat(),
    )
