"""A speaker gives the floor back, for good or for later."""

import pytest

from hub.meeting import views
from hub.meeting.base import HALL, SECOND
from hub.meeting.kinds import RequestStage
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.speaking.floor import EndSpeech, GiveFloorTo
from hub.meeting.speaking.floor_return import PostponeSpeech, YieldFloor
from hub.meeting.speaking.speakers import WithdrawRequest
from hub.meeting.speaking.undo import Undo
from hub.meeting.state.floor_state import SpeakingTime
from hub.meeting.state.question_state import QuestionStage
from hub.meeting.viewers import ViewerKind
from tests.hub.meeting import askings
from tests.hub.meeting.discussions import (
    MINUTE,
    ORDER,
    ItemBegun,
    ask,
    discussion,
    queue,
    request,
    room,
    speech,
    touched,
)
from tests.hub.meeting.sentences import CHAIR, SECRETARY, Sitting85
from tests.hub.meeting.speaking.helpers import call, speaking


def postpone(sitting: Sitting85) -> Sitting85:
    return sitting.when(speech(sitting).person, PostponeSpeech(speech=speech(sitting).id))


def test_only_the_speaker_yields_and_the_turn_counts() -> None:
    sitting = speaking()
    done = YieldFloor(room="remote1", speech=speech(sitting).id)
    sitting.refused("A6", done, "not_allowed").when("A82", done).refused("A82", done, "speech_over")
    assert sitting.meeting.speaking["A82"] == SpeakingTime(used=MINUTE, turns=1)


def test_a_postponed_speech_goes_on_after_the_next_with_its_rest_and_is_one_turn() -> None:
    sitting = postpone(speaking())
    assert (queue(sitting), touched(sitting)) == (("A6", "A82", "A7"), {"A6", "A82", "A7"})
    call(call(sitting, "A6"), "A82")
    assert (speech(sitting).allowed, speech(sitting).attempt) == (6 * MINUTE, 1)
    sitting.after(60).when(CHAIR, EndSpeech(speech=speech(sitting).id))
    assert sitting.meeting.speaking["A82"] == SpeakingTime(used=2 * MINUTE, turns=1)


def test_nobody_postpones_another_picks_a_successor_or_gains_time() -> None:
    sitting = speaking()
    now = speech(sitting)
    for who in ("A6", SECRETARY):
        sitting.refused(who, PostponeSpeech(speech=now.id), "not_allowed")
    sitting.refused(
        "A82", PostponeSpeech(speech=now.id, call=request(sitting, "A7").id), "not_allowed"
    )
    sitting.refused(CHAIR, PostponeSpeech(speech=now.id, call=now.request), "has_the_floor")
    sitting.after(360).refused("A82", PostponeSpeech(speech=now.id), "speech_time_up")


@pytest.mark.parametrize("successor", [None, "A6"])
def test_one_undo_takes_back_the_postponement_and_the_call(successor: str | None) -> None:
    sitting = speaking()
    called = successor and request(sitting, successor).id
    sitting.when(CHAIR, PostponeSpeech(speech=speech(sitting).id, call=called))
    assert (room(sitting).speech and speech(sitting).person) == successor
    sitting.after(5).when(CHAIR, Undo(number=sitting.meeting.number))
    assert (speech(sitting).person, speech(sitting).ends_at) == ("A82", sitting.now + 6 * MINUTE)
    assert (queue(sitting), sitting.meeting.speaking["A82"]) == (("A6", "A7"), SpeakingTime())


def test_no_undo_brings_back_who_has_withdrawn_since() -> None:
    sitting = postpone(speaking())
    undo = Undo(number=sitting.meeting.number)
    sitting.given(("A82", WithdrawRequest(request=request(sitting, "A82").id)))
    sitting.refused(CHAIR, undo, "undo_overtaken")


def test_a_postponed_point_of_order_gives_the_floor_back_and_stays_first() -> None:
    sitting = postpone(call(speaking().given(ask("A9", ORDER)), "A9").after(9))
    assert (speech(sitting).person, speech(sitting).ends_at) == ("A82", sitting.now + 6 * MINUTE)
    assert queue(postpone(sitting)) == ("A9", "A6", "A82", "A7")


@pytest.mark.parametrize(
    ("eyes", "left"), [(ViewerKind.DESK, 6 * MINUTE), (ViewerKind.OBSERVER, None)]
)
def test_the_queue_tells_no_outsider_of_time_in_private(eyes: ViewerKind, left: int | None) -> None:
    sitting = discussion("A6").given((CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="x")))
    postpone(call(sitting, "A6").after(60))
    sitting.given((CHAIR, DecidePrivacy(sitting="B1", closed=False, reason="x")))
    floor = views.part_json("floor", views.ViewContext(sitting.meeting, HALL, eyes))
    assert isinstance(floor, dict)
    assert [one.get("time_left") for one in floor["queue"].values()] == [left]


def test_nobody_waits_twice_or_under_another_item() -> None:
    sitting = postpone(discussion("A6").given((CHAIR, GiveFloorTo(person="A6"))))
    assert (queue(sitting), request(sitting, "A6").stage) == (("A6",), RequestStage.SKIPPED)
    assert queue(postpone(speaking().given_event(ItemBegun(item="3")))) == ()


def test_a_postponed_question_is_not_asked_and_a_postponed_answer_not_given() -> None:
    sitting = postpone(call(askings.called(askings.questioning("A5"), "A5"), "A5"))
    assert askings.stage(sitting, "A5") is QuestionStage.REGISTERED
    whole = speech(askings.answering(askings.asks(sitting, "A5"), "A5")).allowed
    postpone(sitting.after(20))
    assert (askings.stage(sitting, "A5"), queue(sitting)) == (QuestionStage.ASKED, ())
    assert speech(askings.answering(sitting, "A5")).allowed == whole - 20 * SECOND
    assert askings.stage(askings.ends(sitting), "A5") is QuestionStage.ANSWERED
