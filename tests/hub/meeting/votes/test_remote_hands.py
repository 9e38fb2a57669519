"""A show of hands counts the hall, the remote rooms and those at home, each of them once."""

import pytest

from hub.meeting.kinds import AttendanceKind, Choice, Form
from hub.meeting.own_shapes import OwnPart
from hub.meeting.own_views import own_part
from hub.meeting.sitting.attendance import CheckIn, RecordAttendance
from hub.meeting.sitting.roll import whereabouts
from hub.meeting.state.vote_state import Counted, Tally
from hub.meeting.viewers import DESK, ViewerKind
from hub.meeting.votes.desk_counts import EnterFigures
from hub.meeting.votes.hands import CountEntered, EnterHands
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_views import vote_part
from hub.meeting.votes.vote_visibility import sight
from tests.hub.meeting.sentences import CHAIR, CLERK, SECRETARY
from tests.hub.meeting.votes.remote_hands_helpers import confirmation, hall, hand, voting
from tests.hub.meeting.votes.room_hands_helpers import PLACE, report
from tests.hub.meeting.voting import Voting


def own(world: Voting, person: str) -> OwnPart:
    mine = own_part(world.meeting, person, "hall", ViewerKind.REMOTE)
    assert isinstance(mine, OwnPart)
    return mine


def test_all_places_are_added_and_a_changed_hand_counts_once() -> None:
    world = voting()
    world.given(("A5", hand(world)))
    world.given(("A5", hand(world, Choice.ABSTAIN, world.meeting.number)))
    world.given(("R1", report(world.vote_id)), (CLERK, hall(world)))
    world.given((SECRETARY, confirmation(world)))
    assert world.vote.tally == Tally(in_favour=60, against=1, abstain=1, not_voted=1)
    world.refused("A6", hand(world), "vote_too_late")
    world.given((CHAIR, DeclareResult(vote=world.vote_id)))
    assert (own(world, "A5").past or {})[world.vote_id].choice is Choice.ABSTAIN


def test_what_comes_after_the_entry_is_added_and_has_to_be_read() -> None:
    world = voting()
    figures = {"in_favour": 58, "against": 0, "abstain": 0}
    world.given((CLERK, EnterFigures(vote=world.vote_id, figures=figures, hall_only=True)))
    for late in (("A5", hand(world)), ("R1", report(world.vote_id))):
        read = confirmation(world)
        world.given(late).refused(SECRETARY, read, "entry_out_of_date")
    world.refused(CLERK, confirmation(world), "second_person_needed")
    world.given((SECRETARY, confirmation(world)))
    assert world.vote.tally == Tally(in_favour=60, against=2, abstain=0, not_voted=1)


@pytest.mark.parametrize("who", ["A7", "A81", "A70"], ids=["hall", "room", "came later"])
def test_nobody_presses_who_is_counted_elsewhere_or_not_at_all(who: str) -> None:
    world = voting().given(("A70", CheckIn(sitting="B1")))
    world.refused(who, hand(world), "unknown_vote")
    assert not own(world, who).hand_on_device


def test_paper_is_not_marked_at_home() -> None:
    world = voting(Form.PAPER)
    world.refused("A5", hand(world), "unknown_vote")


def test_whoever_moves_is_counted_where_they_were_at_the_opening() -> None:
    come = RecordAttendance(sitting="B1", people=("A5", "A81"), kind=AttendanceKind.PRESENT)
    world = voting().given((CLERK, come))
    assert whereabouts(world.meeting, "A5") == "hall"
    assert world.refusal(CLERK, hall(world, 59), "more_than_present")["present"] == 58
    assert (own(world, "A5").hand_on_device, own(world, "R1").hands_due) == (True, 3)


def test_sums_entered_whole_hold_those_at_home_and_get_nothing_added() -> None:
    world = voting()
    whole = EnterHands(vote=world.vote_id, in_favour=62, against=0, abstain=0)
    world.given(("A5", hand(world))).refused(CLERK, whole, "home_left_out")
    world.when_entered(62, 1).refused("A6", hand(world), "vote_too_late")
    world.given(("R1", report(world.vote_id)), (SECRETARY, confirmation(world)))
    assert world.vote.tally == Tally(in_favour=62, against=1, abstain=0, not_voted=0)


def test_whoever_would_press_or_report_is_told_while_the_sums_are_entered_whole() -> None:
    def told() -> set[str]:
        return {who for who in world.meeting.people if own(world, who).hands_settled}

    world = voting().when_entered(62, 1)
    assert told() == {"A5", "A6", "R1"}
    entered = CountEntered(vote=world.vote_id, counted=Counted(in_favour=62, against=1, abstain=0))
    assert told() <= set(entered.touches(world.meeting))
    world.given((CLERK, hall(world)))
    assert told() == set()
    world.when_entered(62, 1).given((SECRETARY, confirmation(world)))
    assert told() == set()


@pytest.mark.parametrize("eyes", ViewerKind)
def test_only_the_desk_sees_who_is_missing_and_nobody_a_choice_by_name(eyes: ViewerKind) -> None:
    world = voting()
    world.given(("A5", hand(world)))
    seen = vote_part(world.meeting, world.vote_id, sight(eyes, world.vote))
    assert (seen.choices, seen.voted, seen.tally) == (None, None, None)
    afar = seen.afar and (seen.afar.in_hall, seen.afar.rooms, seen.afar.missing)
    assert afar == ((58, {PLACE: 3}, ("A6",)) if eyes in DESK else None)
