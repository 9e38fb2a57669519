"""What screens know of a vote beside its figures: my ballot, its round, its clock, its privacy."""

from typing import Any

from hub.meeting import views
from hub.meeting.base import HALL, HUB_ACTOR, SECOND
from hub.meeting.kinds import Form
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes.past_ballots import own_past
from hub.meeting.votes.vote_end import ContinueVote, MarkInterrupted
from tests.hub.meeting.electing import CHIEF, DEPUTY, Electing
from tests.hub.meeting.helpers import OPEN, SHUT
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.meeting.voting import AGAINST, PRESENT_80, Voting


def past(hall: Voting, who: str, eyes: ViewerKind = ViewerKind.FLOOR) -> Any:
    return views.own_json(hall.meeting, who, HALL, eyes).get("past")


def shown(hall: Voting, part: str = "vote") -> dict[str, Any]:
    return views.part_json(part, views.ViewContext(hall.meeting, HALL, ViewerKind.FLOOR))


def test_my_last_choice_stays_and_silence_is_told_from_absence() -> None:
    hall = Voting().here(PRESENT_80).opened().pressed(["A5"]).after(3).pressed(["A5"], AGAINST)
    mine = {"cast": True, "choice": "against", "at": hall.now, "changed": True}
    vote = hall.closed().declared().vote_id
    hall.prepared().annulled().opened(Form.HANDS).annulled().opened()
    assert past(hall, "A5") == {vote: mine}
    assert past(hall, "A6") == {vote: {"cast": False}}
    assert past(hall, "A85") is past(hall, CLERK) is None


def test_of_a_secret_ballot_only_that_it_was_cast() -> None:
    hall = Voting().here(PRESENT_80).opened(Form.SECRET).dropped(["A5"]).closed().counted(1)
    assert past(hall.declared(), "A5") == {hall.vote_id: {"cast": True}}


def test_a_running_vote_makes_nobodys_past_anew() -> None:
    hall = Voting().here(PRESENT_80).opened().closed().declared()
    before = own_past(hall.meeting, "A5")
    assert before
    assert own_past(hall.opened().pressed(["A5"]).closed().meeting, "A5") is before


def test_a_vote_of_a_closed_sitting_keeps_its_mark_and_stays_inside() -> None:
    hall = Voting().here(PRESENT_80)
    public = hall.opened().closed().declared().vote_id
    assert "private" not in shown(hall.given(SHUT))
    assert shown(hall.prepared())["private"]
    assert shown(hall.opened())["private"]
    hall.pressed(["A5"]).closed().declared().given(OPEN)
    marks = {key: one.get("private") for key, one in shown(hall, "votes")["votes"].items()}
    assert marks == {public: None, hall.vote_id: True}
    assert [*past(hall, "A5", ViewerKind.REMOTE)] == [public]


def test_the_clock_stands_at_what_was_left_at_each_interruption() -> None:
    hall = Voting(vote_continue=30).here(PRESENT_80).opened(seconds=60)
    away = HUB_ACTOR, MarkInterrupted(vote=hall.vote_id)
    assert shown(hall.after(10).pressed(["A5"]).after(100).given(away))["left"] == 50 * SECOND
    assert "left" not in shown(hall.given((CHAIR, ContinueVote(vote=hall.vote_id))))
    assert shown(hall.after(4).pressed(["A6"]).given(away))["left"] == 26 * SECOND


def test_only_a_declared_ballot_on_the_same_post_was_a_round() -> None:
    hall = Electing().planned(CHIEF, DEPUTY).named("ct", "Dũng").named("pct", "An", "Bình").listed()
    first = hall.round("pct").result(yx=60).vote_id
    hall.round("pct").annulled().round("ct", "pct")
    posts = shown(hall)["sheet"]["parts"]
    assert [(one.get("round"), one["seats"]) for one in posts] == [(None, 1), (2, 1)]
    assert "round" not in shown(hall, "votes")["votes"][first]["sheet"]["parts"][0]
