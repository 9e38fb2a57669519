"""What the ballots of a written decision decide."""

from contextlib import nullcontext

import pytest
from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.meeting.kinds import Choice
from hub.meeting.state.host_state import BodyRules, Threshold
from office.decisions.opinions.decisions.rules import (
    Ballot,
    Stage,
    count,
    counted_ballots,
    rule_label,
)
from tests.office.decisions.opinions.decisions.helpers import CASTING, PLAIN, decision_of

CHOICES = {"+": Choice.FOR, "-": Choice.AGAINST, "0": Choice.ABSTAIN, ".": None}
TWO_THIRDS = BodyRules(majority=Threshold.TWO_THIRDS, casting_vote=True)


def result_of(marks, rules=PLAIN):
    """One mark for each member, the head first. A dot is a ballot that was struck out."""
    history = [
        Ballot(id=place, decision=7, person=str(place), choice=CHOICES[mark])
        for place, mark in enumerate(marks)
    ]
    return count(decision_of(len(marks), rules), counted_ballots(history))


@pytest.mark.parametrize(
    ("marks", "rules", "passed", "tie_broken"),
    [
        ("+++..", PLAIN, True, False),
        ("++...", CASTING, False, False),  # all who answered agree, but they are too few
        ("++--", PLAIN, False, False),
        ("++--", CASTING, True, True),
        ("-++-", CASTING, False, False),
        ("++-.", CASTING, False, False),
        ("++-0", CASTING, False, False),
        ("++--.", CASTING, False, False),  # the head cannot carry less than half
        ("++--", TWO_THIRDS, False, False),
        ("+++--", TWO_THIRDS, False, False),
        ("++++..", TWO_THIRDS, True, False),
    ],
)
def test_the_bodys_rule_counts_all_members(marks, rules, passed, tie_broken):
    result = result_of(marks, rules)
    assert (result.passed, result.tie_broken) == (passed, tie_broken)
    figures = result.in_favour, result.against, result.abstain, result.silent
    assert figures == tuple(map(marks.count, "+-0."))


def test_the_rule_is_named():
    labels = [rule_label(decision_of(3, rules).body) for rules in (PLAIN, CASTING, TWO_THIRDS)]
    assert labels == ["bodies.share_majority", "bodies.rule_casting", "bodies.share_two_thirds"]


def test_voting_ends_at_the_deadline_and_a_clock_put_back_reopens_no_result():
    sent = decision_of(1)
    declared = replace(sent, result=result_of("+"))
    assert [sent.stage(9), sent.stage(10), declared.stage(2)] == ["open", "closed", "declared"]
    ended = [replace(one, annulled_at=3).stage(4) for one in (sent, declared)]
    assert ended == ["withdrawn", "annulled"]
    with pytest.raises(UserError) as refused:
        sent.require(10, Stage.OPEN)
    assert refused.value.reason == "decisions.is_closed"


def test_only_an_adopted_wording_becomes_a_resolution():
    worded = replace(decision_of(1), wording="Điều 1.")
    assert list(worded.papers(result_of("+"))) == ["written_result", "written_resolution"]
    assert list(worded.papers(result_of("-"))) == ["written_result"]
    assert list(decision_of(1).papers(result_of("+"))) == ["written_result"]
    assert worded.papers(None) == {}


@pytest.mark.parametrize(
    ("received", "now", "refusal"),
    [
        (None, 599, ""),
        (None, 600, "needed"),
        (540, 9000, ""),
        (600, 9000, "late"),
        (300, 299, "ahead"),
        (120, 9000, ""),  # the minute of the sending
        (60, 9000, "early"),
    ],
)
def test_a_paper_ballot_must_have_come_while_voting_was_open(received, now, refusal):
    decision = replace(decision_of(1), sent_at=150 * SECOND, deadline=600 * SECOND)
    with pytest.raises(UserError, match=f"received_{refusal}") if refusal else nullcontext():
        decision.require_in_time(received and received * SECOND, now * SECOND)


def test_a_receipt_covers_the_time_of_receipt_and_older_codes_stay():
    ballot = Ballot(id=1, decision=7, person="0", choice=Choice.FOR, entered_by="VP01", at=5)
    assert ballot.receipt == "232A-F311-CA12"
    assert replace(ballot, received_at=4).receipt != ballot.receipt


@pytest.mark.parametrize(("counted", "total", "passed"), [(True, 4, False), (False, 3, True)])
def test_a_suspended_member_counts_as_the_council_has_said(counted, total, passed):
    decision = decision_of(3)
    body = replace(decision.body, suspended=("9",), suspended_in_total=counted)
    ballots = {id: Ballot(id=1, decision=7, person=id, choice=Choice.FOR) for id in "01"}
    result = count(replace(decision, body=body), ballots)
    assert (result.total, result.passed, result.silent) == (total, passed, 1)
