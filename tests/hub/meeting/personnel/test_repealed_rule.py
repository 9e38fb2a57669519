"""Ballots that were prepared under Resolution 85/2014 stay as declared, and are pointed out."""

import pytest
from msgspec.structs import replace

from hub.meeting.kinds import Form
from hub.meeting.personnel.consequences import CONFIDENCE_VOTE, RATING
from hub.meeting.personnel.sheet_results import misjudged
from hub.meeting.personnel.sheet_setup import PrepareConfidenceVote, PrepareRating
from hub.meeting.personnel.sheet_views import sheet_result
from hub.meeting.rules.rule_book import ChangeRules
from hub.meeting.rules.thresholds import rules_of
from hub.meeting.votes.vote_start import RepeatVote
from tests.hub.meeting.personnel.ratings import (
    REPEALED,
    Personnel,
    office_holders,
    prepared_under_repealed_rule,
)
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.meeting.voting import PRESENT_80


def stored(command):
    world = Personnel().here(PRESENT_80)
    world.vote_id = world.meeting.next_id
    with prepared_under_repealed_rule():
        world.ask(CLERK, command(title="Tín nhiệm", persons=office_holders(1), form=Form.SECRET))
    return world.let_open()


@pytest.mark.parametrize(
    ("command", "marks", "declared", "lawful"),
    [
        (PrepareRating, "l" * 35 + "h" * 35, "none", []),
        (PrepareRating, "l" * 36 + "h" * 34, "none", ["may_resign_else_confidence_vote"]),
        (PrepareRating, "l" * 47 + "h" * 23, "may_resign_else_confidence_vote", ["dismissal"]),
        (PrepareConfidenceVote, "n" * 43 + "c" * 27, "may_resign_else_dismissal", ["dismissal"]),
    ],
)
def test_seventy_ballots_of_eighty_five_delegates(command, marks, declared, lawful):
    world = stored(command).gave(*zip(PRESENT_80, marks, strict=False)).closed().opened_box()
    assert misjudged(world.vote) == []
    vote = world.declared().vote
    assert vote.sheet_result.outcomes == (declared,)
    assert [limit.needed for limit in sheet_result(vote).limits] == [43, 57]
    assert [outcome for _, outcome in misjudged(vote)] == lawful


def test_a_repeat_follows_the_law():
    world = stored(PrepareConfidenceVote).annulled()
    world.when(CLERK, RepeatVote(vote=world.vote_id))
    again = world.meeting.votes[str(world.meeting.number)]
    assert again.limits == CONFIDENCE_VOTE.rules
    assert (again.sheet.invalid_scope, again.sheet.base) == ("line", "returned")


def test_a_councils_own_versions_count_ballots_and_decide_no_other_vote():
    own = replace(REPEALED[1], citation="Quy chế")
    retired = replace(REPEALED[0], id="confidence_vote_may_resign")
    world = Personnel().here(PRESENT_80)
    world.ask(CHAIR, ChangeRules(rules=(own, retired), reason="Quy chế"))
    assert world.rated(1).vote.limits[1] == replace(RATING.dismissal, citation="Quy chế")
    assert retired not in rules_of(world.meeting)
