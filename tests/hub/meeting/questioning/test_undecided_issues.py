"""A questioning item that starts before the council has decided on its issues."""

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.agenda.guidance import next_steps
from hub.meeting.base import HALL, SECOND
from hub.meeting.questioning.question_groups import AdoptGroups, ProposeGroup
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.speaking.floor import GiveFloor
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.speakers import AskToSpeak
from tests.hub.meeting.askings import FINANCE, QUESTIONING, ends, group, listed, question, stage
from tests.hub.meeting.discussions import room
from tests.hub.meeting.sentences import CHAIR, CLERK


def test_the_decision_is_offered_and_early_registrations_become_questions() -> None:
    sitting = listed().given(
        (CHAIR, OpenSitting(sitting="B1")), (CHAIR, StartItem(item=QUESTIONING))
    )
    assert next_steps(sitting.meeting, HALL)[0].kind == "discuss"
    sitting.given(
        (CLERK, ProposeGroup(title="Sạt lở", respondents=(FINANCE,), item=QUESTIONING)),
        (CHAIR, OpenRegistration()),
        *((who, AskToSpeak()) for who in ("A10", "B1", FINANCE, "A11")),
    )
    assert next_steps(sitting.meeting, HALL)[0].kind == "decide_issues"
    queue = room(sitting).queue

    sitting.ask(CHAIR, AdoptGroups(groups=(group(sitting),), decision="Giơ tay"))

    assert (next_steps(sitting.meeting, HALL), room(sitting).queue) == ([], queue)
    # A substitute cannot question, and nobody questions themselves.
    kinds = [sitting.meeting.requests[key].kind for key in queue]
    assert kinds == ["question", "discussion", "discussion", "question"]
    speech = room(sitting.when(CHAIR, GiveFloor(request=queue[0]))).speech
    assert speech is not None
    assert speech.allowed == 60 * SECOND
    assert (stage(ends(sitting), "A10"), question(sitting, "A10").to) == ("asked", FINANCE)
