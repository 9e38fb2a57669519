"""Whoever presides hands over to the chair whom the council has elected."""

from hub.meeting.agenda.guidance import next_steps
from hub.meeting.base import HALL
from hub.meeting.kinds import AttendanceKind
from hub.meeting.people import Role
from hub.meeting.sitting.rooms import HandOverPresiding
from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.vote_start import PrepareVote
from tests.hub.meeting.agenda.succession_helpers import elected, handovers
from tests.hub.meeting.electing import CHIEF
from tests.hub.meeting.sentences import CHAIR


def test_an_outgoing_chair_without_a_vote_hands_over_in_one_command() -> None:
    hall = elected("A9").without_mandate(CHAIR).with_roles(CHAIR, Role.PRESIDIUM)
    assert next_steps(hall.meeting, HALL)[0].command == HandOverPresiding(to="A9")
    hall.asked(PrepareVote(title="Nghỉ giải lao")).let_open().pressed(["A2"]).closed().declared()
    assert handovers(hall) == [HandOverPresiding(to="A9")]
    hall.ask(CHAIR, HandOverPresiding(to="A9"))
    assert hall.meeting.roles_of("A9") == {Role.DELEGATE, Role.PRESIDIUM, Role.PRESIDING}
    assert handovers(hall) == []
    hall.ask("A9", HandOverPresiding(to="A2"))
    assert handovers(hall) == []


def test_a_member_of_the_presidium_is_proposed_right_after_the_ballot() -> None:
    hall = elected("A2")
    assert handovers(hall) == [HandOverPresiding(to="A2")]
    hall.ask(CHAIR, HandOverPresiding(to="A2"))
    assert hall.meeting.roles_of(CHAIR) == {Role.DELEGATE}
    assert handovers(hall) == []


def test_nobody_else_takes_the_chair_this_way() -> None:
    annulled = elected("A9")
    annulled.ask(CHAIR, AnnulVote(vote=annulled.vote_id, reason="Kiểm phiếu sai"))
    for hall in (annulled, elected("A9", CHIEF), elected("A9").without_mandate("A9")):
        assert handovers(hall) == []
        hall.refused(CHAIR, HandOverPresiding(to="A9"), "not_in_presidium")
    assert handovers(elected("A9").here(["A9"], AttendanceKind.ABSENT_EXCUSED)) == []
