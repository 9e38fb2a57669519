"""Those who were cut off, or whose room never reported, are counted apart from who declined."""

import pytest

from hub.meeting.base import HUB_ACTOR
from hub.meeting.kinds import AttendanceKind, Choice, Form
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.state.host_state import Threshold
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.corrections import ConfirmCorrection, EnterCorrection
from hub.meeting.votes.past_ballots import own_past
from hub.meeting.votes.unreached import could_decide
from hub.meeting.votes.vote_end import CloseVote, CloseVoteByClock
from hub.meeting.votes.vote_shapes import VotePart
from hub.meeting.votes.vote_start import OpenVote
from hub.meeting.votes.vote_views import past_votes, vote_part
from hub.meeting.votes.vote_visibility import sight
from tests.hub.meeting.electing import DEPUTY, Electing
from tests.hub.meeting.hosted import body, hosted, meet
from tests.hub.meeting.personnel.ratings import Personnel
from tests.hub.meeting.sentences import CHAIR, CLERK, SECRETARY
from tests.hub.meeting.sitting.hosted_helpers import prepare
from tests.hub.meeting.votes.remote_hands_helpers import confirmation, hall, hand, voting
from tests.hub.meeting.votes.room_hands_helpers import report
from tests.hub.meeting.voting import FOR, PRESENT_80, Voting


def seen(world: Voting, eyes: ViewerKind = ViewerKind.DESK) -> VotePart:
    return vote_part(world.meeting, world.vote_id, sight(eyes, world.vote))


def named(in_favour: int) -> Voting:
    """Return an open named vote of 80; it needs 43."""
    return Voting().here(PRESENT_80).opened().pressed(PRESENT_80[:in_favour])


def test_only_who_is_on_the_roll_still_present_and_without_a_ballot_was_cut_off() -> None:
    left = RecordAttendance(sitting="B1", people=("A78",), kind=AttendanceKind.LEFT_EARLY)
    world = named(42).given((CLERK, left)).cut_off(["A1", "A78", "A79", "A80", "A85"]).closed()
    vote = seen(world)
    assert (vote.tally.not_voted, vote.unreached) == (38, {"cut_off": 2})
    assert vote.unreached_people == {"A79": "cut_off", "A80": "cut_off"}


def test_the_clock_notes_them_too_and_a_later_return_changes_nothing() -> None:
    world = named(42).cut_off(["A80"]).after(600)
    world.given((HUB_ACTOR, CloseVoteByClock(vote=world.vote_id))).cut_off([]).declared()
    public = seen(world, ViewerKind.PUBLIC)
    assert (public.unreached, public.unreached_people) == ({"cut_off": 1}, None)
    assert past_votes(world.meeting, ViewerKind.HALL).votes[world.vote_id].unreached == {
        "cut_off": 1
    }
    own = [own_past(world.meeting, who)[world.vote_id].cut_off for who in ("A79", "A80")]
    assert own == [None, True]


@pytest.mark.parametrize(("in_favour", "decide"), [(40, None), (41, True), (42, True), (43, None)])
def test_they_could_decide_only_what_failed_by_no_more_than_their_number(
    in_favour: int, decide: bool | None
) -> None:
    world = named(in_favour).cut_off(["A79", "A80"]).closed()
    assert seen(world).unreached_decide is decide
    assert seen(world, ViewerKind.HALL).unreached_decide is None
    assert seen(world.declared()).unreached_decide is None


def test_a_spoken_choice_takes_somebody_out_of_the_count() -> None:
    world = named(41).cut_off(["A80"]).closed()
    entered = world.meeting.next_id
    world.ask(CLERK, EnterCorrection(vote=world.vote_id, person="A80", choice=FOR, reason="Mạng"))
    world.ask(SECRETARY, ConfirmCorrection(vote=world.vote_id, correction=entered))
    assert seen(world).unreached is None


def test_a_hub_that_does_not_know_says_of_nobody_that_they_declined() -> None:
    world = named(42).cut_off(None).closed()
    assert (seen(world).unreached, seen(world).unreached_decide) == ({"maybe_cut_off": 38}, True)
    assert own_past(world.declared().meeting, "A80")[world.vote_id].cut_off is None


def secret(voters: tuple[str, ...]) -> Voting:
    world = Voting().here(PRESENT_80).opened(Form.SECRET).dropped(voters)
    return world.cut_off(["A1", "A2"]).closed().counted(len(voters))


@pytest.mark.parametrize("eyes", set(ViewerKind) - {ViewerKind.CLERK})
def test_a_secret_ballot_looks_the_same_whether_or_not_those_cut_off_had_voted(
    eyes: ViewerKind,
) -> None:
    had_voted, had_not = secret(PRESENT_80[:42]), secret(PRESENT_80[2:44])
    assert seen(had_voted, eyes) == seen(had_not, eyes)
    assert seen(had_voted.declared(), eyes) == seen(had_not.declared(), eyes)
    assert seen(had_not, eyes).unreached == {"maybe_cut_off": 2}


@pytest.mark.parametrize(("cast", "unreached"), [(79, {"maybe_cut_off": 1}), (80, None)])
def test_no_more_are_counted_apart_than_ballots_are_missing(cast: int, unreached: object) -> None:
    vote = seen(secret(PRESENT_80[:cast]), ViewerKind.CLERK)
    assert (vote.unreached, vote.unreached_people) == (unreached, None)


def test_a_silent_room_and_a_lost_device_at_home_are_counted_apart_from_the_hall() -> None:
    world = voting().cut_off(["A6", "A7"])
    world.given((CLERK, hall(world, 39))).given((SECRETARY, confirmation(world)))
    vote = seen(world)
    assert (vote.tally.not_voted, vote.unreached) == (24, {"cut_off": 1, "unreported": 3})
    assert vote.unreached_decide


def test_a_room_may_report_after_the_close() -> None:
    world = voting()
    world.given(("A5", hand(world))).cut_off(["A5"]).closed().cut_off(["A6"])
    world.given(("R1", report(world.vote_id)), (CLERK, hall(world)))
    assert seen(world.given((SECRETARY, confirmation(world)))).unreached is None


def test_sums_of_all_places_leave_nobody_out() -> None:
    world = voting().cut_off(["A6"]).when_entered(42)
    assert seen(world.given((SECRETARY, confirmation(world)))).unreached is None


@pytest.mark.parametrize(
    ("marks", "decide"),
    [
        ({"yyx": 60, "yxy": 18}, None),
        ({"yyx": 41, "yxx": 37}, True),  # the second could reach 43
        ({"yyx": 28, "yxy": 26, "xyy": 24}, True),  # all three have a majority; 52 against 50
        ({"yyx": 33, "yxy": 27, "xyy": 18}, None),  # 51 against 45
    ],
)
def test_in_an_election_they_could_give_a_majority_or_change_the_order(
    marks: dict[str, int], decide: bool | None
) -> None:
    world = Electing().planned(DEPUTY).named("pct", "An", "Bình", "Chi").listed().round("pct")
    sheets = [letters for letters, count in marks.items() for _ in range(count)]
    world.gave(*zip(PRESENT_80, sheets, strict=False)).cut_off(["A79", "A80"]).closed()
    vote = seen(world.opened_box())
    assert (vote.unreached, vote.unreached_decide) == ({"maybe_cut_off": 2}, decide)


@pytest.mark.parametrize(("low", "decide"), [(30, None), (35, True), (36, True), (44, None)])
def test_in_a_rating_they_could_move_a_share_across_its_threshold(
    low: int, decide: bool | None
) -> None:
    world = Personnel().here(PRESENT_80).rated(1)
    world.gave(*zip(PRESENT_80, "l" * low + "h" * (70 - low), strict=False))
    world.cut_off(["A79", "A80"]).closed().opened_box()
    assert seen(world).unreached_decide is decide


@pytest.mark.parametrize(
    ("ballots", "lost", "decide"),
    [
        ({"A2": "for", "A3": "against", "A4": "against"}, "A1", True),
        ({"A1": "against", "A2": "for", "A3": "against"}, "A4", False),
    ],
)
def test_a_head_who_was_cut_off_could_have_broken_a_tie(
    ballots: dict[str, str], lost: str, decide: bool
) -> None:
    room = meet(hosted(body(1, 4, quorum=Threshold.NONE, casting_vote=True)), 4)
    vote = prepare(room)
    room.ask(CHAIR, OpenVote(vote=vote))
    room.given(*((who, CastBallot(vote=vote, choice=Choice(it))) for who, it in ballots.items()))
    room.cut_off([lost]).ask(CHAIR, CloseVote(vote=vote))
    assert could_decide(room.meeting, room.meeting.votes[vote]) is decide
