"""Whatever part of an election is annulled, and whenever, the advice leads through it again."""

from random import Random

import pytest
from msgspec.structs import replace

from hub.meeting.base import HALL
from hub.meeting.kinds import ItemKind, VoteStage
from hub.meeting.sitting.rooms import HandOverPresiding
from hub.meeting.state.meeting import Item
from hub.meeting.votes.effective_results import is_adopted
from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.votes import declared_votes
from tests.chair_console.gold.first_sessions_helpers import OUTGOING
from tests.chair_console.gold.walk import Walk
from tests.hub.meeting.sentences import people, plan

pytestmark = pytest.mark.slow

ITEMS = (
    Item(id="election", title="Bầu Ủy viên UBND", kind=ItemKind.PERSONNEL, sitting="B1"),
    Item(id="end", title="Bế mạc", kind=ItemKind.CLOSING, sitting="B1"),
)


@pytest.mark.parametrize("moment", ["ballot prepared", "closing"])
@pytest.mark.parametrize("kept", range(3), ids=["list", "committee", "round"])
def test_the_seats_are_filled_on_a_standing_list_and_committee(key, kept, moment):
    walk, annulled = Walk(plan(items=ITEMS, sittings=plan().sittings[:1]), key, Random(0)), []

    def annul_once(_):
        hall = walk.meeting.rooms[HALL]
        vote = walk.meeting.votes.get(hall.vote)
        prepared = vote and vote.election and vote.stage is VoteStage.PREPARED
        if not annulled and (hall.item == "end" if moment == "closing" else prepared):
            annulled.extend(one.id for one in reversed(declared_votes(walk.meeting)[kept:]))
            for one in annulled:
                walk.ask(walk.chair, AnnulVote(vote=one, reason="Nhầm"))

    meeting = walk.to_the_end(annul_once, most=100).meeting
    [election] = meeting.elections.values()
    assert {meeting.votes[one].stage for one in annulled} == {VoteStage.ANNULLED}
    assert len(election.elected) == 2
    assert is_adopted(meeting, election.closed_by)
    rounds = [one for one in declared_votes(meeting) if one.election]
    assert len(rounds[0].sheet.lines) == 2
    assert all(is_adopted(meeting, one.committee.vote) for one in rounds)


@pytest.mark.parametrize("moment", ["election", "end"])
def test_a_chair_whose_election_is_annulled_hands_back_until_elected_again(key, moment):
    items = (replace(ITEMS[0], title="Bầu Chủ tịch HĐND xã"), ITEMS[1])
    first = plan(items=items, sittings=plan().sittings[:1], people=(*people(), OUTGOING))
    walk, warnings = Walk(replace(first, presiding=OUTGOING.id), key, Random(0)), []

    def annul_once(_):
        hall = walk.meeting.rooms[HALL]
        if not warnings and hall.presiding != OUTGOING.id and hall.item == moment:
            for vote in reversed(declared_votes(walk.meeting)[-2:]):  # resolution, then ballot
                walk.ask(hall.presiding, AnnulVote(vote=vote.id, reason="Nhầm"))
            warnings.append(key.says(walk.meeting, HALL, walk.now)["bold"])

    walk.to_the_end(annul_once, most=100)
    assert warnings == [["desk.chair_annulled"]]
    chairs = [one.to for one in walk.advised if isinstance(one, HandOverPresiding)]
    assert chairs == ["A20", OUTGOING.id, "A20"]
