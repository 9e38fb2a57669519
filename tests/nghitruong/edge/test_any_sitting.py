"""Whatever is done, and whatever is lost on the way, an edge shows what it should."""

import random
from collections import Counter

import pytest

from tests.hub.everything_helpers import live_through
from tests.hub.meeting.anybody import Crowd
from tests.nghitruong.edge.helpers import EdgeHouse

pytestmark = pytest.mark.slow

RUNS = 2


@pytest.mark.no_cover
@pytest.mark.timeout(100)
async def test_whatever_is_lost_on_the_way_an_edge_shows_what_it_should() -> None:
    lost = 0
    for seed in range(RUNS):
        chance = random.Random(seed)
        house, crowd = EdgeHouse(chance), Crowd(chance, Counter())
        live_through(house, crowd, chance)
        lost += sum(wire.lost for wire in house.wires)
    assert lost > RUNS * 20
