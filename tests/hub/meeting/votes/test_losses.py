"""A loss of events is recorded with the votes that it touched, and the chair goes on from it."""

from copy import copy

import pytest

from hub.errors import UserError
from hub.meeting import views
from hub.meeting.base import HALL, HUB_ACTOR, CommandContext
from hub.meeting.kinds import AttendanceKind, Form, VoteStage
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.step import decide
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.loss_assessment import Evidence, assess_loss
from hub.meeting.votes.losses import (
    ANNULMENT_REASON,
    AcceptLoss,
    BoxDiscarded,
    LossAccepted,
)
from hub.meeting.votes.secret_ballots import BoxLost, RecordCount
from hub.meeting.votes.vote_end import CloseVote, ContinueVote, MarkInterrupted, VoteClosed
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult, VoteAnnulled
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.meeting.voting import AGAINST, FOR, PRESENT_80, TITLE, Voting

EARLY, LATE = PRESENT_80[:10], PRESENT_80[10:50]


def opened(form=Form.NAMED, **fields):
    return Voting().here(PRESENT_80).opened(form, **{"seconds": 600, **fields})


def evidence_of(stored, known, *, restores=False, certain=True, rebuilt=True):
    return Evidence(
        stored=stored.meeting,
        known=known.meeting if rebuilt else None,
        last=known.meeting.number,
        until=known.meeting.at,
        restores=restores,
        certain=certain,
    )


def lose(stored, known, damaged=(), **evidence):
    """Record the loss of what `known` has beyond `stored`, and return the sitting that goes on."""
    command = assess_loss(evidence_of(stored, known, **evidence), damaged)
    sitting = copy(known if evidence.get("restores") else stored)
    sitting.now = max(stored.now, known.now)
    return sitting.after(20).when(HUB_ACTOR, command)


def shown(sitting):
    context = views.ViewContext(sitting.meeting, HALL, ViewerKind.DESK)
    return views.part_json("desk", context).get("loss")


def told(sitting):
    """Return the people whose tablets say that their ballot was lost."""
    own = {who: views.own_json(sitting.meeting, who, HALL, ViewerKind.FLOOR) for who in PRESENT_80}
    return tuple(who for who, part in own.items() if part.get("ballot_lost"))


def accept(sitting, **fields):
    return sitting.when(CHAIR, AcceptLoss(number=shown(sitting)["number"], **fields))


def counted(voting):
    count = RecordCount(vote=voting.vote_id, in_favour=50, against=0, abstain=0, proof="f00d")
    return voting.closed().given((HUB_ACTOR, count))


def test_a_result_that_was_put_back_stands_and_is_reported():
    stored = opened().pressed(EARLY)
    sitting = lose(stored, copy(stored).pressed(LATE).closed().declared(), restores=True)
    assert sitting.vote.stage is VoteStage.DECLARED
    assert shown(sitting)["restored"]
    [vote] = shown(sitting)["votes"]
    assert (vote["effect"], vote["passed"], vote["ballots"]) == ("restored", True, 0)
    assert told(sitting) == ()
    accept(sitting).then(LossAccepted())
    assert shown(sitting) is None
    sitting.refused(CHAIR, AcceptLoss(number=1), "nothing_changed")


def test_a_result_that_is_gone_holds_its_vote_until_the_chair_annuls_it():
    stored = opened().pressed(EARLY)
    sitting = lose(stored, copy(stored).pressed(LATE).closed().declared())
    assert shown(sitting)["votes"] == (
        {
            "effect": "held",
            "vote": sitting.vote_id,
            "title": TITLE,
            "stage": "declared",
            "passed": True,
            "ballots": 40,
            "may_continue": False,
        },
    )
    assert (sitting.vote.closes_at, told(sitting)) == (None, LATE)
    sitting.refused(LATE[0], CastBallot(vote=sitting.vote_id, choice=FOR), "vote_interrupted")
    for command in (ContinueVote, CloseVote, DeclareResult):
        sitting.refused(CHAIR, command(vote=sitting.vote_id), "vote_held")
    accept(sitting).then(
        LossAccepted(), VoteAnnulled(vote=sitting.vote_id, reason=ANNULMENT_REASON)
    )
    assert told(sitting) == ()


def test_an_open_vote_goes_on_and_each_voter_is_told_until_they_vote_again():
    stored = opened().pressed(EARLY)
    sitting = lose(stored, copy(stored).pressed(["A1", "A20", "A21"], AGAINST))
    accept(sitting)
    assert sitting.vote.closes_at is not None
    assert told(sitting) == ("A1", "A20", "A21")
    assert told(sitting.pressed(["A1", "A20"])) == ("A21",)
    assert told(sitting.closed().declared()) == ()


def test_the_chair_may_annul_a_vote_that_could_go_on():
    stored = opened()
    sitting = lose(stored, copy(stored).pressed(EARLY))
    assert accept(copy(sitting), annul=True).vote.stage is VoteStage.ANNULLED
    sitting.when(CHAIR, AnnulVote(vote=sitting.vote_id, reason="Làm lại"))
    assert shown(sitting)["votes"][0]["effect"] == "missing"
    accept(sitting).then(LossAccepted())


def test_a_vote_that_had_closed_with_the_same_ballots_is_closed_and_never_reopened():
    stored = opened().pressed(EARLY + LATE)
    sitting = accept(lose(stored, copy(stored).closed().declared()))
    sitting.then(LossAccepted(), VoteClosed(vote=sitting.vote_id, by="hand"))
    assert sitting.declared().vote.result.passed


def test_a_closed_vote_whose_declaration_is_gone_can_be_declared_again():
    stored = opened().pressed(EARLY + LATE).closed()
    sitting = accept(lose(stored, copy(stored).declared())).then(LossAccepted())
    assert sitting.declared().vote.result.passed


def test_a_lost_annulment_is_repeated_unless_the_result_was_declared():
    stored = opened().pressed(EARLY)
    annul = CHAIR, AnnulVote(vote=stored.vote_id, reason="Nhầm")
    assert accept(lose(stored, copy(stored).given(annul))).vote.stage is VoteStage.ANNULLED
    stored.closed().declared()
    [vote] = shown(lose(stored, copy(stored).given(annul)))["votes"]
    assert (vote["effect"], vote["stage"]) == ("missing", "annulled")


def test_a_vote_that_is_gone_whole_is_not_taken_for_the_one_that_has_its_id():
    stored = Voting().here(PRESENT_80)
    known = copy(stored).opened().pressed(LATE).closed().declared().prepared()
    sitting = lose(stored.after(5).opened(), known)
    [vote] = shown(sitting)["votes"]
    assert (vote["effect"], vote["passed"], "vote" in vote) == ("missing", False, False)
    assert sitting.vote.interrupted_at is None
    assert told(sitting) == LATE
    assert told(accept(sitting)) == ()


def test_an_unknown_loss_holds_the_open_vote_and_no_later_one():
    stored = opened().pressed(EARLY)
    known = copy(stored).pressed(LATE)
    sitting = lose(stored, known, rebuilt=False, certain=False)
    assert not shown(sitting)["certain"]
    assert shown(sitting)["votes"][0]["effect"] == "held"
    assert "stage" not in shown(sitting)["votes"][0]
    stored.after(60).closed().declared().opened()
    assert shown(lose(stored, known, rebuilt=False, certain=False))["votes"] == ()


def test_a_vote_without_a_clock_gets_none():
    stored = Voting().here(PRESENT_80).opened(Form.PAPER)
    sitting = accept(lose(stored, stored, restores=True, certain=False))
    assert (sitting.vote.interrupted_at, sitting.vote.closes_at) == (None, None)


def test_a_vote_that_has_lost_its_quorum_stays_halted():
    stored = opened()
    known = copy(stored).pressed(EARLY)
    absent = RecordAttendance(sitting="B1", people=PRESENT_80[20:], kind=AttendanceKind.LEFT_EARLY)
    sitting = accept(lose(stored.given((CLERK, absent)), known)).then(LossAccepted())
    assert sitting.vote.halt is not None


@pytest.mark.parametrize("restores", [False, True])
@pytest.mark.parametrize("finish", [lambda voting: voting, Voting.closed, counted])
def test_an_undeclared_secret_box_that_lost_ballots_is_annulled(finish, restores):
    stored = opened(Form.SECRET).dropped(EARLY)
    damaged = [stored.vote_id] if restores else []
    sitting = lose(stored, finish(copy(stored).dropped(LATE)), damaged, restores=restores)
    assert sitting.events[1:] == [BoxDiscarded(vote=stored.vote_id), BoxLost(vote=stored.vote_id)]
    assert list(sitting.events[1].touches(sitting.meeting)) == []
    assert (shown(sitting)["votes"][0]["effect"], told(sitting)) == ("annulled", LATE)


def test_a_declared_secret_result_is_restored_without_its_box():
    stored = opened(Form.SECRET).dropped(EARLY)
    known = counted(copy(stored).dropped(LATE)).declared()
    sitting = lose(stored, known, [stored.vote_id], restores=True)
    assert (sitting.vote.stage, sitting.vote.box_discarded) == (VoteStage.DECLARED, True)


def test_a_secret_box_that_lost_nothing_stays_open_unless_that_is_uncertain():
    stored = opened(Form.SECRET).dropped(EARLY)
    assert lose(stored, stored, restores=True).vote.stage is VoteStage.OPEN
    assert lose(stored, stored, restores=True, certain=False).vote.box_lost


def test_a_vote_in_a_closed_sitting_leaves_no_title_in_the_loss():
    closing = CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự")
    opening = CHAIR, DecidePrivacy(sitting="B1", closed=False, reason="Xong")
    stored = Voting().here(PRESENT_80).given(closing).opened()
    known = copy(stored).pressed(LATE).closed().declared().given(opening)
    sitting = lose(stored, known, restores=True)
    assert sitting.meeting.losses[0].loss.votes[0].title == ""
    assert shown(sitting)["votes"][0]["title"] == TITLE


def test_the_chair_accepts_only_what_the_desk_has_shown_and_only_in_the_hall():
    stored = opened()
    first = lose(stored, copy(stored).pressed(EARLY))
    second = lose(first, copy(stored).pressed(EARLY + LATE).closed())
    second.refused(CHAIR, AcceptLoss(number=shown(first)["number"]), "changed_meanwhile")
    second.refused(HUB_ACTOR, MarkInterrupted(vote=stored.vote_id), "vote_interrupted")
    with pytest.raises(UserError, match="only_in_hall"):
        AcceptLoss(number=1, room="to-1").decide(second.meeting, CommandContext(CHAIR, 0))
    with pytest.raises(UserError, match="not_allowed"):
        decide(second.meeting, CommandContext(CLERK, 0), AcceptLoss(number=1))
    assert accept(second).vote.stage is VoteStage.ANNULLED


def test_a_second_hub_records_a_loss_only_if_it_knows_more():
    stored = opened()
    known = copy(stored).pressed(EARLY)
    recorded = lose(stored, known)
    assert evidence_of(recorded, known).is_recorded
    assert not evidence_of(recorded, copy(known).pressed(LATE)).is_recorded
