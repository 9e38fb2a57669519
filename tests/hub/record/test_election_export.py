"""An election leaves the house as one object: its posts, names, rounds and results."""

import msgspec

from hub.meeting.personnel.elections import (
    PlanElection,
)
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.votes.vote_results import AnnulVote
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.record.election_export_helpers import BORN, GONE, POSTS, Rounds, played


def test_posts_names_rounds_and_results_are_there_for_those_who_work_with_it() -> None:
    [one] = played().told().elections
    assert [(post.name, post.seats) for post in one.posts] == [(p.name, p.seats) for p in POSTS]
    names = {each.id: each.name for each in one.candidates}
    assert list(names.values()) == ["An", "Bình", GONE, "Chi"]
    assert [each.withdrawn for each in one.candidates] == ["", "", "Xin rút", ""]
    assert {each.born for each in one.candidates} == {BORN}
    ends = [[(names[key], end) for key, end in (each.outcomes or {}).items()]
            for each in one.rounds]  # fmt: skip
    assert ends == [
        [("An", "elected"), ("Bình", "not_reached"), ("Chi", "elected")],
        [("Bình", "elected")],
    ]
    assert [each.posts for each in one.rounds] == [("pct", "tb"), ("pct",)]
    assert [names[key] for key in one.elected] == ["An", "Chi", "Bình"]
    assert one.closed_by is not None
    assert one.planned_at < one.candidates[0].nominated_at < (one.closed_at or "")


def test_the_public_learns_the_closed_list_without_dates_of_birth_or_names_taken_back() -> None:
    made = played().told(public=True)
    [one] = made.elections
    assert [each.name for each in one.candidates] == ["An", "Bình", "Chi"]
    assert len(one.elected) == 3
    said = msgspec.json.encode(made).decode()
    assert BORN not in said
    assert GONE not in said


def test_an_open_list_and_a_ballot_that_is_not_declared_are_not_for_the_public() -> None:
    play = Rounds()
    play.ask(CLERK, PlanElection(title="Bầu", posts=POSTS))
    assert play.told(public=True).elections == ()
    assert len(play.told().elections) == 1
    play = Rounds()
    play.ask(CLERK, play.board())
    running = play.listed().opened("pct", "tb")
    assert [one.rounds for one in running.told(public=True).elections] == [()]
    [inside] = running.told().elections
    assert [one.outcomes for one in inside.rounds] == [None]
    assert inside.elected == ()


def test_a_round_that_was_annulled_elects_nobody() -> None:
    play = Rounds()
    play.ask(CLERK, play.board())
    play.listed().opened("pct", "tb").counted(50, 20, 60)
    play.ask(CHAIR, AnnulVote(vote=play.vote, reason="Phiếu in sai"))
    for public in (False, True):
        [one] = play.told(public=public).elections
        assert [each.outcomes for each in one.rounds] == [None]
        assert one.elected == ()


def test_nothing_of_a_list_that_was_made_in_private_is_public() -> None:
    play = Rounds()
    play.ask(CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự"))
    play.listed()
    assert play.told(public=True).elections == ()
    assert len(play.told().elections) == 1
