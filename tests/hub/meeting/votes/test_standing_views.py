"""Screens are told which results count beside a vote, and when a halted vote cannot pass."""

import pytest

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import HALL
from hub.meeting.kinds import AttendanceKind, Form, SubjectKind
from hub.meeting.rules.setting_table import ChangeSettings
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.hall import scene_part
from hub.meeting.state.vote_state import Subject
from hub.meeting.viewers import ViewerKind
from hub.meeting.views import ViewContext, part_json
from hub.meeting.votes.standing_views import standing_shapes
from hub.meeting.votes.vote_progress import halt_shape
from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.vote_shapes import StandingShape
from hub.meeting.votes.vote_start import PrepareVote, RepeatVote
from tests.hub.meeting.sentences import CLERK
from tests.hub.meeting.votes.effective_results_helpers import ON_FEES, WHY, Council
from tests.hub.meeting.voting import AGAINST, FOR


@pytest.mark.parametrize("private", [False, True])
def test_the_wall_gets_the_result_that_stands_again(private):
    hall = Council()
    hall.do(StartItem(item="fees"))
    if private:
        hall.do(DecidePrivacy(sitting="B1", closed=True, reason="Kín"))
    first, at = hall.decide(ON_FEES), hall.now
    hall.do(AnnulVote(vote=hall.decide(ON_FEES, passed=False, reason=WHY), reason=WHY))
    figures = {} if private else {"passed": True, "in_favour": 4, "base": 6}
    assert scene_part(hall.meeting, HALL).standing == {first: StandingShape(at=at, **figures)}


def test_the_wall_names_a_result_that_is_not_on_the_item_under_way():
    hall = Council()
    first = hall.decide(ON_FEES)
    hall.do(StartItem(item="roads"))
    hall.do(AnnulVote(vote=hall.decide(ON_FEES, reason=WHY), reason=WHY))
    assert scene_part(hall.meeting, HALL).standing[first].title == ON_FEES.title


def test_a_repeated_list_says_which_result_is_on_which_draft():
    hall = Council()
    common, alone = hall.listed(), hall.decide(ON_FEES, reason=WHY)
    hall.vote_id = hall.do(RepeatVote(vote=common))
    items = {key: one.items for key, one in standing_shapes(hall.meeting, hall.vote).items()}
    assert items == {alone: ("fees",), common: ("roads",)}


@pytest.mark.parametrize(
    ("vote", "at_most"),
    [
        (lambda hall: hall.opened(), 3),
        (lambda hall: hall.opened().pressed(("A4",), AGAINST), 3),
        (lambda hall: hall.opened().pressed(("A4",), FOR), None),
        (lambda hall: hall.opened(Form.SECRET).dropped(("A4",)), None),
        (lambda hall: hall.opened(Form.HANDS), None),
    ],
)
def test_a_halted_vote_cannot_pass_if_too_few_of_its_voters_remain(vote, at_most):
    hall = Council()
    hall.do(ChangeSettings(changes={"secret_electronic": True}, reason=WHY))
    vote(hall)
    hall.ask(CLERK, RecordAttendance(sitting="B1", people=("A4",), kind=AttendanceKind.LEFT_EARLY))
    assert halt_shape(hall.here(("A5",)).meeting, hall.vote, desk=True).at_most == at_most


def test_the_wall_names_an_earlier_result_that_is_annulled_until_something_new_begins():
    hall = Council()
    hall.do(StartItem(item="fees"))
    first = hall.decide(ON_FEES)
    hall.do(StartItem(item="roads"))
    hall.decide(PrepareVote(title="Đặt tên đường", item="roads"))
    assert scene_part(hall.meeting, HALL).kind == "result"
    hall.do(AnnulVote(vote=first, reason=WHY))
    scene, told = scene_part(hall.meeting, HALL), hall.meeting
    assert (scene.kind, scene.annulled, scene.annulled_title) == ("item", True, ON_FEES.title)
    assert scene.annulled_item == "fees"
    for command in (StartItem(item="several"), PrepareVote(title="Giải lao")):
        hall.meeting = told
        hall.do(command)
        assert not scene_part(hall.meeting, HALL).annulled


def test_the_wall_gives_no_item_for_an_annulled_vote_on_procedure():
    hall = Council()
    hall.do(StartItem(item="fees"))
    aside = PrepareVote(title="Giải lao", item="fees", about=Subject(kind=SubjectKind.PROCEDURE))
    hall.do(AnnulVote(vote=hall.decide(aside), reason=WHY))
    scene = scene_part(hall.meeting, HALL)
    assert (scene.annulled_title, scene.annulled_item) == ("Giải lao", None)


@pytest.mark.parametrize("shut_out", [True, False])
def test_the_wall_does_not_name_an_annulled_result_of_a_closed_sitting(shut_out):
    hall = Council()
    if not shut_out:
        hall.do(ChangeSettings(changes={"closed_stops_public": False}, reason=WHY))
    hall.do(StartItem(item="fees"), DecidePrivacy(sitting="B1", closed=True, reason="Kín"))
    private = hall.decide(PrepareVote(title="Khu vực phòng thủ", item="fees"))
    hall.do(DecidePrivacy(sitting="B1", closed=False, reason="Xong"), StartItem(item="roads"))
    hall.decide(PrepareVote(title="Đặt tên đường", item="roads"))
    wall = part_json("scene", ViewContext(hall.meeting, HALL, ViewerKind.HALL))
    hall.do(AnnulVote(vote=private, reason=WHY))
    assert part_json("scene", ViewContext(hall.meeting, HALL, ViewerKind.HALL)) == wall
