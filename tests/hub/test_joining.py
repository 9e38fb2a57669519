"""Whenever a screen joins a hub or an edge, its snapshot comes first, compressed if it asks."""

import random
from collections import Counter

from hub import wire
from hub.compression import compressed_snapshot
from hub.screens import NO_DIGESTS, Screen
from tests.hub.everything_helpers import LOOKERS, live_through
from tests.hub.joining_helpers import OUTDATED, Newcomer, inflated
from tests.hub.meeting.anybody import Crowd
from tests.nghitruong.edge.helpers import EdgeHouse


class BusyDoor(EdgeHouse):
    """Screens are replaced by new ones, above all while a paced update is waiting."""

    def __init__(self, chance):
        super().__init__(chance)
        self.chance = chance
        self.joins_before_an_update = 0

    def happened(self, actor, at, events):
        super().happened(actor, at, events)
        is_waiting = all(event.paced for event in events)
        if is_waiting or self.chance.random() < 0.2:
            self.joins_before_an_update += is_waiting
            at_edge, index = self.chance.choice(self.wires), self.chance.randrange(len(LOOKERS))
            at_edge.screen = self.replace(at_edge.screen, at_edge.mirror)
            self.screens[index] = self.replace(self.screens[index], self.audience)

    def replace(self, old, publisher):
        new = Screen(f"{old.key}+", old.person, old.kind, old.viewer, old.room, Newcomer(), 0)
        new.compresses = self.chance.random() < 0.5
        new.digests = self.chance.choice((NO_DIGESTS, OUTDATED))
        publisher.register(new)
        publisher.unregister(old)
        return new


async def test_screens_that_join_at_random_moments_miss_nothing():
    joins = 0
    for seed in range(8):  # how many ballots a seed plays changes with the rules
        house = BusyDoor(chance := random.Random(seed))
        live_through(house, Crowd(chance, Counter()), chance)
        joins += house.joins_before_an_update
        if seed and joins > 5:
            break
    assert joins > 5


def test_a_snapshots_size_does_not_depend_on_what_the_own_part_says():
    shared = {"vote": {"tally": {"against": 3}}}
    owns = [
        {"choice": "against", "note": "a" * 70_000},
        {"choice": "abstain", "note": "xy" * 35_000},
    ]
    snapshots = [compressed_snapshot(7, shared, own) for own in owns]
    assert [*map(len, snapshots[0])] == [*map(len, snapshots[1])]
    assert inflated(snapshots[0]) == wire.encode_snapshot(7, shared | {"own": owns[0]})
