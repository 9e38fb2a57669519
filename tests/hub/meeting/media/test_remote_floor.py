"""The hub's own hand on the floor and the clock of a speaker afar."""

from hub.meeting.base import HALL, HUB_ACTOR, SECOND
from hub.meeting.kinds import RequestStage
from hub.meeting.media.remote_floor import AutoPauseClock, AutoResumeClock, ReleaseFloor
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.sittings import SuspendSitting
from hub.meeting.speaking.clocks import PauseClock, ResumeClock
from hub.meeting.speaking.floor import GiveFloor, GiveFloorTo
from hub.meeting.speaking.microphones import ApproveMicrophone, heard
from hub.meeting.state.floor_state import SpeakingTime
from hub.meeting.state.question_state import QuestionStage
from tests.hub.meeting import askings
from tests.hub.meeting.discussions import MINUTE, request, room, speech, touched
from tests.hub.meeting.sentences import CHAIR, START, Sitting85
from tests.hub.meeting.speaking.helpers import speaking


def pause(sitting: Sitting85, ago: int) -> AutoPauseClock:
    return AutoPauseClock(speech=speech(sitting).id, since=sitting.now - ago * SECOND)


def test_silent_seconds_are_given_back_once() -> None:
    sitting = speaking().after(3)
    sitting.when(HUB_ACTOR, pause(sitting, 3)).refused(HUB_ACTOR, pause(sitting, 3), "clock_stands")
    assert (speech(sitting).left, touched(sitting)) == (6 * MINUTE, {"A82", "A6", "A7"})
    sitting.after(30).when(HUB_ACTOR, AutoResumeClock(speech=speech(sitting).id))
    assert speech(sitting).ends_at == sitting.now + 6 * MINUTE
    assert speech(sitting.after(1).when(HUB_ACTOR, pause(sitting, 20))).left == 6 * MINUTE


def test_the_desks_pause_and_a_break_are_never_lifted() -> None:
    key = speech(speaking()).id
    for act in (PauseClock(speech=key), SuspendSitting(sitting="B1")):
        sitting = speaking()
        sitting.given((HUB_ACTOR, pause(sitting, 3)), (CHAIR, act))
        sitting.refused(HUB_ACTOR, AutoResumeClock(speech=key), "nothing_changed")


def test_the_desks_resume_holds_against_the_same_fault() -> None:
    sitting = speaking()
    fault = pause(sitting, 3)
    sitting.given((HUB_ACTOR, fault), (CHAIR, ResumeClock(speech=fault.speech)))
    sitting.after(9).refused(HUB_ACTOR, fault, "clock_runs").when(HUB_ACTOR, pause(sitting, 3))


def test_who_leaves_has_spoken_until_then_and_loses_the_microphone() -> None:
    sitting = speaking().given((CHAIR, ApproveMicrophone(person="A83")))
    left = ReleaseFloor(person="A82", since=sitting.now)
    sitting.after(10).when(HUB_ACTOR, left)
    assert sitting.meeting.speaking["A82"] == SpeakingTime(used=MINUTE, turns=1)
    assert (room(sitting).undoable, touched(sitting)) == (None, {"A82", "A6", "A7"})
    sitting.refused(HUB_ACTOR, left, "nothing_changed")
    sitting.when(HUB_ACTOR, ReleaseFloor(person="A83", since=START))
    assert heard(sitting.meeting, HALL) == ()


def test_who_leaves_before_a_word_has_had_no_turn_and_answered_nothing() -> None:
    sitting = speaking().when(HUB_ACTOR, ReleaseFloor(person="A82", since=START))
    assert sitting.meeting.speaking["A82"] == SpeakingTime()
    assert request(sitting, "A82").stage is RequestStage.SKIPPED
    sitting = askings.asks(askings.called(askings.questioning("A5"), "A5"), "A5")
    answer = speech(askings.answering(sitting, "A5"))
    sitting.after(9).when(HUB_ACTOR, ReleaseFloor(person=answer.person, since=START))
    assert askings.stage(sitting, "A5") is QuestionStage.ASKED


SHUT = DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự")


def test_closing_the_doors_ends_a_speech_from_afar_and_closes_microphones_there() -> None:
    sitting = speaking().given(*((CHAIR, ApproveMicrophone(person=who)) for who in ("A83", "A9")))
    sitting.when(CHAIR, SHUT)
    assert (room(sitting).speech, heard(sitting.meeting, HALL)) == (None, ("A9",))
    sitting.refused(CHAIR, GiveFloorTo(person="A82"), "speaker_shut_out")


def test_a_speaker_cut_off_by_the_doors_keeps_the_turn_and_the_unused_time() -> None:
    sitting = speaking().when(CHAIR, SHUT)
    kept = request(sitting, "A82")
    assert (kept.stage, room(sitting).undoable) == (RequestStage.WAITING, None)
    assert sitting.meeting.speaking["A82"] == SpeakingTime(used=MINUTE, turns=0)
    sitting.after(600).when(CHAIR, DecidePrivacy(sitting="B1", closed=False, reason="Xong"))
    assert speech(sitting.when(CHAIR, GiveFloor(request=kept.id))).allowed == 6 * MINUTE


def test_a_speaker_cut_off_with_no_time_left_has_had_the_turn() -> None:
    sitting = speaking().after(6 * 60).when(CHAIR, SHUT)
    assert request(sitting, "A82").stage is RequestStage.SPOKEN
    assert sitting.meeting.speaking["A82"] == SpeakingTime(used=7 * MINUTE, turns=1)


def test_a_speaker_in_the_hall_goes_on_behind_closed_doors() -> None:
    sitting = speaking().given((CHAIR, GiveFloorTo(person="A9"))).when(CHAIR, SHUT)
    assert heard(sitting.meeting, HALL) == ("A9",)
