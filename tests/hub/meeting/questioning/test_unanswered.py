"""However questioning ends, each question that was put is answered, withdrawn or owed."""

import pytest

from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.agenda.programme import DropItem
from hub.meeting.base import HALL, Command
from hub.meeting.questioning.question_requests import AskAgain
from hub.meeting.questioning.questions import AskInWriting, WithdrawQuestion
from hub.meeting.questioning.written_answers import DeferAnswer
from hub.meeting.sitting.membership import EndMandate
from hub.meeting.sitting.sittings import CloseSession, CloseSitting, SessionClosed
from hub.meeting.speaking.floor import GiveFloor
from hub.meeting.speaking.undo import Undo
from tests.hub.meeting.askings import (
    FARMING,
    QUESTIONING,
    answers,
    asks,
    called,
    question,
    questioning,
    stage,
)
from tests.hub.meeting.discussions import request, room
from tests.hub.meeting.sentences import CHAIR, CLERK, Sitting85

ASKERS = ("A10", "A11", "A12", "A13", "A14")
FINISH = FinishItem(item=QUESTIONING)


def stages(sitting: Sitting85) -> list[str]:
    return [stage(sitting, who) for who in ASKERS]


def in_mid_round() -> Sitting85:
    sitting = called(questioning(*ASKERS), *ASKERS)
    for who in ASKERS[:3]:
        asks(sitting, who)
    answers(answers(sitting, "A10"), "A11")
    sitting.ask("A11", AskAgain(question=question(sitting, "A11").id))
    sitting.ask(CHAIR, GiveFloor(request=request(sitting, "A13").id))
    assert stages(sitting) == ["answered", "follow_up", "asked", "asking", "registered"]
    return sitting.after(20)


@pytest.mark.parametrize(
    "commands",
    [
        [FINISH],
        [StartItem(item="2")],
        [CloseSitting(sitting="B1")],
        [StartItem(item="2", leave_waiting=True), DropItem(item=QUESTIONING, reason="Hết giờ")],
        [CloseSitting(sitting="B1", leave_waiting=True), CloseSession()],
    ],
)
def test_what_was_asked_and_not_answered_is_owed(commands: list[Command]) -> None:
    sitting = in_mid_round()
    for command in commands:
        assert stage(sitting, "A12") == "asked"
        sitting.ask(CHAIR, command)
    assert stages(sitting) == ["answered", *["in_writing"] * 3, "registered"]
    owed = question(sitting, "A12").answer
    assert owed is not None
    assert (owed.why, owed.days) == ("out_of_time", 20)


def test_it_is_owed_although_the_asker_has_left_office() -> None:
    sitting = in_mid_round().given((CLERK, EndMandate(person="A12", reason="Chuyển công tác")))
    assert stage(sitting.when(CHAIR, FINISH), "A12") == "in_writing"


@pytest.mark.parametrize("command", [FINISH, StartItem(item="2")])
def test_undo_opens_the_questions_again(command: Command) -> None:
    sitting = in_mid_round()
    before = stages(sitting), room(sitting).queue, sitting.meeting.questioning
    sitting.ask(CHAIR, command)
    sitting.after(2).ask(CHAIR, Undo(number=sitting.meeting.steps_back[HALL].number))
    assert (stages(sitting), room(sitting).queue, sitting.meeting.questioning) == before


def test_a_form_is_owed_when_the_session_closes_unless_withdrawn() -> None:
    form = AskInWriting(to=FARMING, topic="Kè sông", text="Bao giờ xong?")
    sitting = questioning().given(("A10", form), ("A11", form), (CHAIR, CloseSitting(sitting="B1")))
    sitting.ask("A11", WithdrawQuestion(question=question(sitting, "A11").id))
    assert sitting.ask(CHAIR, CloseSession())[1:] == [SessionClosed()]
    owed = question(sitting, "A10").answer
    assert owed is not None
    assert (owed.why, stage(sitting, "A11")) == ("other_topic", "withdrawn")


def test_the_office_can_follow_up_what_an_earlier_version_left_open() -> None:
    sitting = in_mid_round().given_event(SessionClosed())
    sitting.refused(CLERK, DeferAnswer(question=question(sitting, "A10").id), "session_closed")
    sitting.ask(CLERK, DeferAnswer(question=question(sitting, "A12").id))
    assert stage(sitting, "A12") == "in_writing"
