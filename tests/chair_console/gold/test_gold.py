"""The gold key alone leads from the opening to the closing: all dealt with, each vote once."""

from collections import Counter
from random import Random

import pytest

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.agenda.confirmations import confirmations
from hub.meeting.agenda.progress import THE_BOARD, THE_PROGRAMME, decided_ahead
from hub.meeting.base import HALL
from hub.meeting.kinds import ItemStage, SubjectKind, VoteStage
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.drafts import drafts
from nghitruong.demo.story import demonstration_plan
from office.sessions.session.reading import read_session
from office.sessions.session.reading.commands import plan_of
from tests.chair_console.gold.detours import ASIDE, detour
from tests.chair_console.gold.key import GoldKey
from tests.chair_console.gold.programmes import random_plan
from tests.chair_console.gold.walk import Walk
from tests.office.sessions.session.reading.office_files import real

pytestmark = pytest.mark.slow


def declared(meeting: Meeting) -> list[Vote]:
    return [vote for vote in meeting.votes.values() if vote.stage is VoteStage.DECLARED]


def judge(meeting: Meeting, voted: set[str], handed_out: frozenset[str] = frozenset()) -> None:
    votes = [vote for vote in declared(meeting) if not vote.election and vote.title != ASIDE]
    votes = [vote for vote in votes if "về việc xác nhận kết quả" not in vote.title]
    votes = [
        one for one in votes if one.about != THE_PROGRAMME or (one.result and one.result.passed)
    ]
    assert Counter(item for vote in votes for item in drafts(meeting, vote)) == Counter(voted)
    of_its_item = SubjectKind.DRAFT, SubjectKind.RELIEF
    once = [
        (one.about, one.item if one.is_about(*of_its_item) else None)
        for one in votes
        if one.about and one.about.kind is not SubjectKind.PROCEDURE
    ]
    assert len(once) == len(set(once))
    assert all(one.free("p1") == 0 for one in meeting.elections.values())
    assert all(one.vote for one in confirmations(meeting))
    unfinished = {key for key, one in meeting.items.items() if one.stage is not ItemStage.FINISHED}
    assert unfinished - decided_ahead(meeting) <= handed_out


def programme_voted_on(meeting: Meeting) -> bool:
    return bool(meeting.procedure.versions)


def numbered(*numbers: int) -> set[str]:
    return {f"i{number}" for number in numbers}


@pytest.mark.parametrize("seed", range(3))
def test_the_real_session(key: GoldKey, seed: int) -> None:
    walk = Walk(plan_of(read_session(real("session.json")).plan), key, Random(seed))
    walk.to_the_end(*([detour] if seed else []))
    judge(walk.meeting, numbered(35, *range(37, 57)), frozenset(numbered(*range(14, 20))))
    assert programme_voted_on(walk.meeting)


def test_the_demonstrations_programme_in_its_order_and_each_group_on_its_own(key: GoldKey) -> None:
    plan = demonstration_plan()
    walk = Walk(plan, key, Random(0)).with_leaders().to_the_end()
    judge(walk.meeting, numbered(*range(35, 55)))
    begun = [one for one in walk.advised if isinstance(one, StartItem)]
    assert [one.item for one in begun] == [item.id for item in plan.items]
    assert [one.room for one in begun if one.room != HALL] == ["to1", "to2", "to3", "to4"]
    under = {vote.about: vote.item for vote in declared(walk.meeting)}
    assert (under[THE_PROGRAMME], under[THE_BOARD]) == ("i3", "i30")
    assert [one.item for one in walk.meeting.elections.values()] == ["i31"]


SEEDS = [*range(30), *(pytest.param(seed, marks=pytest.mark.soak) for seed in range(30, 600))]


@pytest.mark.parametrize("seed", SEEDS)
def test_any_programme_with_any_detours(key: GoldKey, seed: int) -> None:
    chance = Random(seed)
    plan, voted = random_plan(chance)
    walk = Walk(plan, key, chance)
    if seed % 2:
        walk.with_leaders()
    judge(walk.to_the_end(*([detour] if seed % 5 else [])).meeting, voted)
    # Without an item for it the adoption is only suggested: a preparatory meeting may have done it.
    if not seed % 5 or any("chương trình" in one.title.lower() for one in plan.items[:2]):
        assert programme_voted_on(walk.meeting)
    electing = [one for one in plan.items if one.title.startswith(("Bầu T", "Miễn nhiệm và"))]
    assert {one.item for one in walk.meeting.elections.values()} == {one.id for one in electing}
