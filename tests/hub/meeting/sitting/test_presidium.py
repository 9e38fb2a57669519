"""An outgoing chair has rights only while presiding, and the elected leaders take their seats."""

import pytest
from msgspec.structs import replace

from hub.meeting.base import HALL
from hub.meeting.desk_part import desk_part
from hub.meeting.kinds import AttendanceKind
from hub.meeting.people import Role
from hub.meeting.sitting.membership import PersonChanged
from hub.meeting.sitting.outline import outline_of
from hub.meeting.sitting.presidium import has_handed_over
from hub.meeting.sitting.rooms import (
    AppointPresiding,
    HandOverPresiding,
    PresidingHandedOver,
    TakePresiding,
)
from hub.meeting.state.election_state import Post
from hub.meeting.viewer_roles import viewer_for
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.meeting.agenda.succession_helpers import elected, handovers
from tests.hub.meeting.sentences import CHAIR, CLERK, Sitting85

VICE = Post(id="ct", name="Phó Chủ tịch HĐND tỉnh", delegates_only=True)


@pytest.mark.parametrize(
    ("actor", "command"),
    [
        (CHAIR, HandOverPresiding(to="A9")),
        (CHAIR, HandOverPresiding(to="A2")),
        ("A2", TakePresiding(reason="Chủ tọa vắng")),
    ],
)
def test_an_outgoing_chair_who_is_no_delegate_keeps_no_role(actor, command) -> None:
    hall = elected("A9").without_mandate(CHAIR).with_roles(CHAIR, Role.PRESIDIUM)
    assert hall.meeting.roles_of(CHAIR) == {Role.PRESIDIUM, Role.PRESIDING}
    assert not has_handed_over(hall.meeting, CHAIR)
    hall.ask(actor, command)
    assert has_handed_over(hall.meeting, CHAIR)
    assert hall.meeting.people[CHAIR].roles == ()
    assert Role.PRESIDIUM in hall.meeting.roles_of("A9")
    hall.refused(CHAIR, TakePresiding(reason="Quay lại"), "not_allowed")


def test_one_who_was_carried_over_into_a_stored_session_has_no_rights() -> None:
    hall = elected("A9").without_mandate("A2").with_roles("A2", Role.PRESIDIUM)
    outline = outline_of(hall.meeting)
    assert (outline.guest_chairs, outline.roles["A2"]) == (("A2",), frozenset())
    assert viewer_for("desk", hall.meeting.roles_of("A2"), hall.meeting, "A2") is None
    hall.refused("A2", TakePresiding(reason="Quay lại"), "not_allowed")


@pytest.mark.parametrize(
    ("title", "stays"),
    [
        ("Phó Chủ tịch Thường trực HĐND tỉnh", True),
        ("Phó Bí thư kiêm PCT HĐND xã", True),
        ("Tỉnh ủy viên, Phó Chủ tịch Hội đồng nhân dân", True),
        ("Bí thư, nguyên Phó Chủ tịch HĐND", False),
    ],
)
def test_a_vice_chair_stays_after_handing_over_to_the_new_chair(title, stays) -> None:
    hall = elected("A9")
    vice = replace(hall.meeting.people[CHAIR], title=title)
    hall.meeting = replace(hall.meeting, people=hall.meeting.people | {CHAIR: vice})
    hall.ask(CHAIR, HandOverPresiding(to="A9"))
    assert (Role.PRESIDIUM in hall.meeting.roles_of(CHAIR)) is stays


def test_a_vice_chair_whom_the_session_has_elected_can_be_handed_the_chair() -> None:
    hall = elected("A9", VICE)
    seated = replace(hall.meeting.people["A9"], roles=(Role.DELEGATE, Role.PRESIDIUM))
    hall.when(CHAIR, HandOverPresiding(to="A9"))
    hall.then(PersonChanged(person=seated), PresidingHandedOver(to="A9"))


def test_the_office_chooses_from_the_presidium_until_the_session_opens() -> None:
    hall = Sitting85().refused(CLERK, AppointPresiding(to="A9"), "not_in_presidium")
    hall.when(CLERK, AppointPresiding(to="A2")).then(PresidingHandedOver(to="A2"))


def annulled_while_presiding(hall, chair):
    hall.ask(CHAIR, HandOverPresiding(to=chair))
    assert not is_warned(hall)
    hall.ask(chair, AnnulVote(vote=hall.vote_id, reason="Kiểm phiếu sai"))
    return hall


def is_warned(hall):
    return desk_part(hall.meeting, HALL).ahead.chair_annulled


@pytest.mark.parametrize("is_delegate", [True, False])
@pytest.mark.parametrize(("chair", "keeps_seat"), [("A9", False), ("A2", True)])
def test_a_chair_whose_election_is_annulled_hands_back(is_delegate, chair, keeps_seat) -> None:
    hall = elected(chair)
    if not is_delegate:
        hall.without_mandate(CHAIR).with_roles(CHAIR, Role.PRESIDIUM)
    annulled_while_presiding(hall, chair)
    assert is_warned(hall)
    assert handovers(hall) == [HandOverPresiding(to=CHAIR)]
    hall.ask(chair, HandOverPresiding(to=CHAIR))
    assert hall.meeting.roles_of(CHAIR) >= {Role.PRESIDIUM, Role.PRESIDING}
    assert (Role.PRESIDIUM in hall.meeting.roles_of(chair)) is keeps_seat
    assert (is_warned(hall), handovers(hall)) == (None, [])


def test_the_chair_goes_only_to_somebody_who_is_here_and_in_office() -> None:
    hall = annulled_while_presiding(elected("A9"), "A9")
    hall.meeting = replace(hall.meeting, leavers=frozenset({CHAIR}))
    assert handovers(hall) == [HandOverPresiding(to="A2")]
    hall.refused("A9", HandOverPresiding(to=CHAIR), "not_in_presidium")
    hall.here(hall.meeting.first_presidium, AttendanceKind.ABSENT_EXCUSED)
    assert (is_warned(hall), handovers(hall)) == (True, [])


def test_an_annulment_unseats_a_leader_who_does_not_preside() -> None:
    hall = elected("A9", VICE)
    hall.ask(CHAIR, HandOverPresiding(to="A2"))
    assert Role.PRESIDIUM in hall.meeting.roles_of("A9")
    hall.ask("A2", AnnulVote(vote=hall.vote_id, reason="Kiểm phiếu sai"))
    assert hall.meeting.roles_of("A9") == {Role.DELEGATE}


@pytest.mark.parametrize(("chair", "warned"), [("A9", True), ("A2", None)])
def test_only_a_member_of_the_first_presidium_may_go_on_presiding(chair, warned) -> None:
    hall = elected(chair)
    ballot = hall.vote_id
    hall.ask(CHAIR, HandOverPresiding(to=chair))
    hall.ask(chair, AnnulVote(vote=ballot, reason="Kiểm phiếu sai"))
    hall.after(60).ask(chair, PrepareVote(title="Nghỉ giải lao"))
    vote = hall.meeting.rooms[HALL].vote
    hall.ask(chair, OpenVote(vote=vote))
    hall.ask(chair, CloseVote(vote=vote))
    hall.ask(chair, DeclareResult(vote=vote))
    assert is_warned(hall) is warned
