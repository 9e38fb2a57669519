"""A question that can no longer be answered aloud is owed in writing.

Resolution 114/2025 says so of questions asked in the sitting (Art. 25(1)(c), 31(1)(c)) and of
question forms (Art. 25(6)).
"""

from hub.meeting.base import Event
from hub.meeting.kinds import ItemStage, Stage
from hub.meeting.questioning.question_stages import UNANSWERED, stage_of, turns_by_question
from hub.meeting.questioning.written_answers import NOT_HEARD, deferral, words_of
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.question_state import GroupStage, InWriting, Question

ITEM_OVER = frozenset({ItemStage.FINISHED, ItemStage.DROPPED})


def left_unanswered(meeting: Meeting) -> list[Question]:
    """Return the open questions whose item or session is over.

    An interrupted item can still answer its questions, and a form can be asked under a later item.
    """
    closed = meeting.session.stage is Stage.CLOSED
    over = {item.id for item in meeting.items.values() if item.stage in ITEM_OVER}
    turns = turns_by_question(meeting)

    def is_left(question: Question) -> bool:
        stage = stage_of(meeting, question, turns)
        if stage in UNANSWERED:
            return closed or turns[question.id][-1].item in over
        return closed and stage in NOT_HEARD and bool(words_of(meeting, question))

    return list(filter(is_left, meeting.questioning.questions.values()))


def deferrals(meeting: Meeting, at: int) -> list[Event]:
    """Return the events that make those questions owed in writing."""
    return [
        deferral(meeting, question.id, _reason(meeting, question), at)
        for question in left_unanswered(meeting)
    ]


def _reason(meeting: Meeting, question: Question) -> InWriting:
    group = meeting.questioning.groups.get(question.group or "")
    chosen = group is not None and group.stage is GroupStage.ADOPTED
    return InWriting.OUT_OF_TIME if chosen else InWriting.OTHER_TOPIC
