"""What an event costs, counted in parts rebuilt, writes and bytes, early and late in a session."""

import random
from collections import Counter

import pytest
from msgspec.structs import replace

from hub import fanout
from hub.meeting import memo, views
from hub.meeting.agenda import agenda, progress
from hub.meeting.agenda.agenda import FinishItem, ReopenItem, StartItem
from hub.meeting.base import HALL, CommandContext
from hub.meeting.kinds import Choice, ItemKind, SceneKind
from hub.meeting.sitting.hall import ShowScene
from hub.meeting.state.meeting import Item
from hub.meeting.step import apply_event, decide
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes import effective_results, vote_shapes
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_results import DeclareResult
from hub.screens import Screen
from tests.hub.everything_helpers import Glass, House, live_through
from tests.hub.meeting.anybody import Crowd
from tests.hub.meeting.sentences import CHAIR
from tests.hub.meeting.voting import PRESENT_80, Voting

VIEWERS = {CHAIR: ViewerKind.DESK, "W1": ViewerKind.HALL, "W2": ViewerKind.HALL}
VIEWERS |= dict.fromkeys(("A5", "A6", "A7"), ViewerKind.FLOOR)
COUNTED = (
    (fanout, "own_part"),
    (agenda, "ItemShape"),
    (vote_shapes, "PastVoteShape"),
    (effective_results, "matters_by_vote"),
    (progress, "purposes_of"),
)


class Meter(Glass):
    writes = ()

    def write(self, data):
        self.writes += (len(data),)
        super().write(data)


@pytest.fixture(params=[2, 40], ids=["first day", "last day"])
def world(request):
    world = Voting().here(PRESENT_80)
    items = {
        f"I{n}": Item(id=f"I{n}", title=f"Mục {n}", kind=ItemKind.REPORT, minutes=5, sitting="B1")
        for n in range(request.param + 1)
    }
    world.meeting = replace(world.meeting, items=items, agenda=tuple(items))
    for item in list(items)[1:]:
        world.given((CHAIR, StartItem(item=item))).opened().pressed(["A5"]).closed().declared()
    return world.given((CHAIR, FinishItem(item=item)))


def cost(world, who, command):
    """Return what a command has built, by name, and the size of each screen's writes."""
    publisher, built = fanout.Fanout(world.meeting), Counter()
    meters = {person: Meter() for person in VIEWERS}
    for person, meter in meters.items():
        publisher.register(Screen(person, person, "", VIEWERS[person], HALL, meter, 0))
        meter.writes = ()
    at, events = decide(world.meeting, CommandContext(who, world.now), command)
    for event in events:
        world.meeting = apply_event(world.meeting, event, world.stamp(at, who))

    def counting(build, name=""):
        def counted(*arguments, **fields):
            built[name or arguments[0]] += 1
            return build(*arguments, **fields)

        return counted

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(views, "build_part", counting(views.build_part))
        for module, name in COUNTED:
            patch.setattr(module, name, counting(getattr(module, name), name))
        publisher.publish(world.meeting, events)
        publisher._flush()
    return built, {person: meter.writes for person, meter in meters.items()}


def assert_one_write_each(writes, most, **exceptions):
    for person, sizes in writes.items():
        assert len(sizes) == 1, person
        assert sizes[0] <= exceptions.get(person, most), (person, writes)


async def test_a_ballot(world):
    world.opened().pressed(PRESENT_80[10:])
    built, writes = cost(world, "A5", CastBallot(vote=world.vote_id, choice=Choice.FOR))
    assert built == {"vote": 2, "scene": 1, "own_part": 1}  # the desk sees more of a vote
    assert_one_write_each(writes, 300, A5=460)


async def test_a_notice(world):
    built, writes = cost(world, CHAIR, ShowScene(kind=SceneKind.NOTICE, text="Giải lao"))
    assert built == {"scene": 1, "desk": 1}  # the desk offers to undo it
    assert_one_write_each(writes, 130, **{CHAIR: 260})


async def test_an_item_rebuilds_neither_the_other_items_nor_the_results(world):
    for command in StartItem(item="I0"), FinishItem(item="I0"), ReopenItem(item="I0", reason="x"):
        built, _ = cost(world, CHAIR, command)
        assert built["ItemShape"] == 1
        assert not built.keys() & {"votes", "PastVoteShape", "matters_by_vote", "purposes_of"}


async def test_a_result_builds_one_past_vote_for_each_kind_of_viewer(world):
    world.given((CHAIR, StartItem(item="I0"))).opened(item="I0").pressed(PRESENT_80).closed()
    built, _ = cost(world, CHAIR, DeclareResult(vote=world.vote_id))
    assert built["PastVoteShape"] == 3


class UncachedHouse(House):
    """Compares the screens with views for which every entry and result is computed anew."""

    def fresh(self, screen):
        def compute_all(cache, pieces):
            return {key: cache._compute(piece) for key, piece in pieces.items()}

        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(memo.MemoizedMap, "of", compute_all)
            patch.setattr(memo, "RESULTS_KEPT", 0)
            patch.setattr(effective_results, "_vote_subjects", lambda meeting: meeting)
            return super().fresh(screen)


@pytest.mark.slow
@pytest.mark.no_cover
async def test_what_is_reused_equals_what_would_be_built():
    chance = random.Random(3)
    house = UncachedHouse(chance)
    live_through(house, Crowd(chance, Counter()), chance)
    assert house.screens[0].connection.parts["votes"]["order"]
