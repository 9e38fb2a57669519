"""The next item, a prepared vote and a break are taken back without a reason, and leave no mark."""

import pytest

from hub.meeting import views
from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.base import HALL, SECOND, Command
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import SuspendSitting
from hub.meeting.speaking.floor import GiveFloor, GiveFloorTo
from hub.meeting.speaking.floor_shapes import undo_shape
from hub.meeting.speaking.microphones import CutMicrophone, heard
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.speakers import AskToSpeak
from hub.meeting.speaking.undo import Undo
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes.vote_start import OpenVote, PrepareVote, RepeatVote
from hub.record.export import export
from tests.hub.golden.questioning import Written
from tests.hub.meeting.pieces import opened
from tests.hub.meeting.sentences import CHAIR, SECRETARY, Sitting85, plan
from tests.hub.meeting.voting import PRESENT_80, Voting
from tests.hub.record.question_export_helpers import proven

STEPS = (
    StartItem(item="3"),
    FinishItem(item="2"),
    PrepareVote(title="Nghị quyết", item="2"),
    SuspendSitting(sitting="B1"),
)


def discussing() -> Voting:
    world = Voting().here(PRESENT_80)
    world.given((CHAIR, StartItem(item="2")), (CHAIR, OpenRegistration()))
    world.given(("A5", AskToSpeak()), ("A6", AskToSpeak()))
    return world.given((CHAIR, GiveFloor(request=world.meeting.rooms[HALL].queue[0]))).after(60)


def undo(world: Sitting85) -> Undo:
    offered = undo_shape(world.meeting, HALL)
    assert offered is not None
    return Undo(number=offered.number)


def seen(world: Sitting85) -> list[views.Json]:
    look = views.ViewContext(world.meeting, HALL, ViewerKind.FLOOR)
    return [views.part_json(name, look) for name in ("session", "floor", "vote", "votes", "scene")]


@pytest.mark.parametrize("step", STEPS, ids=lambda step: type(step).__name__)
def test_all_is_as_before_and_a_second_press_does_nothing(step: Command) -> None:
    world = discussing()
    before = seen(world)
    back = undo(world.given((CHAIR, step)))
    world.refused(SECRETARY, back, "not_allowed").when(CHAIR, back)
    assert seen(world) == before
    assert [world.meeting.items[key].stage for key in "23"] == ["under_way", "planned"]
    assert "A6" in world.events[-1].touches(world.meeting)
    assert undo_shape(world.meeting, HALL) is None
    world.refused(CHAIR, back, "nothing_to_undo")


def test_the_speaker_loses_no_time_by_it() -> None:
    world = discussing()
    ends = seen(world)[1]["speech"]["ends_at"]
    world.given((CHAIR, StartItem(item="3"))).after(4).when(CHAIR, undo(world))
    assert seen(world)[1]["speech"]["ends_at"] == ends + 4 * SECOND


def test_what_was_built_on_or_is_too_long_ago_stands() -> None:
    world = discussing().given((CHAIR, StartItem(item="3")))
    back = undo(world)
    world.after(11).refused(CHAIR, back, "undo_too_late")
    world.given((CHAIR, GiveFloorTo(person="I1"))).refused(CHAIR, back, "nothing_to_undo")
    back = undo(world.given((SECRETARY, PrepareVote(title="Nghị quyết"))))
    world.given((CHAIR, OpenVote(vote=str(back.number)))).refused(CHAIR, back, "nothing_to_undo")


def test_a_call_is_still_taken_back_by_its_number_after_a_vote_was_prepared() -> None:
    world = discussing().given((CHAIR, GiveFloorTo(person="I1")))
    call = undo(world)
    world.given((SECRETARY, PrepareVote(title="Nghị quyết"))).when(CHAIR, call)
    assert seen(world)[1]["speech"]["person"] == "A5"
    assert seen(world)[2]["stage"] == "prepared"


def test_a_repeat_that_is_taken_back_leaves_the_result_standing() -> None:
    world = Voting().here(PRESENT_80)
    world.vote_id = world.meeting.next_id
    world.given((CHAIR, PrepareVote(title="Nghị quyết")), (CHAIR, OpenVote(vote=world.vote_id)))
    before = seen(world.closed().declared())
    world.given((SECRETARY, RepeatVote(vote=world.vote_id))).when(SECRETARY, undo(world))
    assert seen(world) == before


def test_the_record_is_proven_and_tells_no_beginning_that_was_taken_back() -> None:
    world = Written(plan()).given((CHAIR, OpenSitting(sitting="B1")), (CHAIR, StartItem(item="2")))
    for step in STEPS:
        world.after(20).given((CHAIR, step)).after(2).when(CHAIR, undo(world))
    _, second, third, _ = export(*proven(world), public=False).agenda
    assert (second.finished_at, third.started_at, third.history) == (None, None, ())


def test_going_back_to_an_item_leaves_its_speaker_cut() -> None:
    world = opened().given((CHAIR, StartItem(item="1")), (CHAIR, GiveFloorTo(person=SECRETARY)))
    world.given((CHAIR, CutMicrophone(person=SECRETARY)), (CHAIR, StartItem(item="2")))
    world.given((CHAIR, Undo(number=world.meeting.number)))
    assert world.meeting.rooms["hall"].speech is not None
    assert heard(world.meeting, "hall") == ()
