"""A screen that resumes shows what a fresh one shows, whatever happened while it was away."""

import json
import random
import subprocess
from collections import Counter
from pathlib import Path

import pytest
from msgspec.structs import replace

from hub import wire
from hub.digests import digest, matching_parts, parse_digests
from hub.fanout import Fanout
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.viewers import ViewerKind
from hub.screens import Screen
from nghitruong.edge.mirror import texts_in
from tests.hub.client.helpers import NODE
from tests.hub.everything_helpers import LOOKERS, Glass, live_through
from tests.hub.forked import ForkedHub
from tests.hub.joining_helpers import Newcomer
from tests.hub.meeting.anybody import Crowd
from tests.hub.meeting.sentences import CHAIR
from tests.hub.served import a_hub
from tests.nghitruong.edge.helpers import EdgeHouse

SCRIPT = Path(__file__).with_name("resuming_screens.ts")


class Stores:
    """The process that holds all screens' stores."""

    def __init__(self, process):
        self._process = process

    def tell(self, *order):
        print(json.dumps(order), file=self._process.stdin, flush=True)

    def ask(self, *order):
        self.tell(*order)
        return json.loads(self._process.stdout.readline())


@pytest.fixture
def stores():
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with subprocess.Popen([NODE, SCRIPT], encoding="utf-8", **pipes) as process:
        yield Stores(process)


class Line(Glass):
    """Passes a socket's messages to one screen's store."""

    def __init__(self, stores, name):
        super().__init__()
        self.stores, self.name = stores, name

    def write(self, data):
        is_binary = data.startswith(b"\x82")
        for message in texts_in(data):
            order = ("binary", message.hex()) if is_binary else ("text", message.decode())
            self.stores.tell(self.name, *order)


class RestlessHouse(EdgeHouse):
    """Screens leave, and return as the same viewer or another, to any hub or edge."""

    def __init__(self, chance, stores, seen):
        super().__init__(chance)
        self.chance, self.stores, self.seen = chance, stores, seen
        self.lookers = dict(zip("abc", chance.sample(LOOKERS, 3), strict=True))
        self.connected = {}
        self.earlier = self.meeting

    def happened(self, actor, at, events):
        super().happened(actor, at, events)
        name = self.chance.choice("abc")
        if self.chance.random() < 0.4:
            return
        if name in self.connected:
            self.audience.unregister(self.connected.pop(name))
        else:
            self.come_back(name)

    def come_back(self, name):
        way = self.chance.choice(("same", "same", "rights", "other hub", "restored", "edge"))
        self.seen[way] += 1
        self.seen["closed"] += bool(self.meeting.privacy.veils)
        if way == "rights":
            self.lookers[name] = self.chance.choice(LOOKERS)
        looker, hub = self.lookers[name], self.audience
        if way == "other hub":
            hub = Fanout(self.meeting)
        elif way == "restored":  # the same number now stands for another state
            hub = Fanout(replace(self.earlier, number=self.meeting.number))
            self.earlier = self.meeting
        elif way == "edge":
            hub = self.chance.choice(self.wires).mirror
            looker = (hub.place.eyes, "", hub.place.room)
        have = parse_digests(self.stores.ask(name, "digests"))
        resumed = self.join(hub, name, looker, have)
        came_at = self.stores.ask(name, "shown")["own"][0]
        hub.unregister(self.join(hub, "fresh", looker, frozenset()))  # sends any waiting update
        fresh = self.stores.ask("fresh", "shown")
        for key, (number, part) in self.stores.ask(name, "shown").items():
            assert part == fresh[key][1], (way, key)
            assert number in {came_at, fresh[key][0]}, (way, key)
        self.seen["before an update"] += came_at < fresh["own"][0]
        if hub is self.audience:
            self.connected[name] = resumed
        else:
            hub.unregister(resumed)

    def join(self, hub, name, looker, have):
        viewer, person, room = looker
        screen = Screen(name, person, "tablet", viewer, room, Line(self.stores, name), 0)
        screen.compresses, screen.digests = self.chance.random() < 0.5, have
        hub.register(screen)
        return screen

    def looks(self):
        """After any patches, the hub recognises every part of a connected screen."""
        super().looks()
        for name, screen in self.connected.items():
            parts = {key: part for key, part in self.fresh(screen).items() if part}
            parts.pop("own", None)
            expected = {digest(key, json.dumps(part).encode()) for key, part in parts.items()}
            assert parse_digests(self.stores.ask(name, "digests")) == expected
            self.seen["recognised"] += 1


@pytest.mark.slow
async def test_a_resumed_screen_equals_a_fresh_one(stores):
    seen = Counter()
    for seed in range(12):  # screens keep their parts from one meeting to the next
        chance = random.Random(seed)
        live_through(RestlessHouse(chance, stores, seen), Crowd(chance, Counter()), chance)
        if seed and min(seen.values()) > 5:
            break
    assert len(seen) == 8
    assert min(seen.values()) > 5, seen


@pytest.mark.slow
def test_hub_and_screen_agree_on_the_digest_of_awkward_values(stores):
    part = {
        "b": [1.0, 0.25, -7, 2**52],
        "10": 'Nghệ "An"\\\n\x01\x7f\u2028😀',
        "9": {},
        "__proto__": 1,
    }
    stores.tell("a", "text", wire.encode_snapshot(1, {"floor": part, "own": {"a": 1}}).decode())
    assert stores.ask("a", "digests") == digest("floor", json.dumps(part).encode())


def test_the_protocols_example_is_true():
    example = digest("floor", b'{"waiting": 1, "order": ["7"]}')
    assert (
        f"gives `{example}`"
        in Path(wire.__file__).with_name("protocol").joinpath("guide.md").read_text()
    )


@pytest.mark.parametrize("have", ["", "...", "é\0", "x." * 10_000])
def test_malformed_digests_match_nothing(have):
    assert matching_parts({"floor": wire.encode_part({})}, parse_digests(have)) == ()


def digests_of(parts):
    return ".".join(digest(name, json.dumps(part).encode()) for name, part in parts.items())


@pytest.mark.parametrize("compresses", [False, True])
async def test_only_the_first_snapshot_is_shortened_and_never_by_the_own_part(compresses):
    house = EdgeHouse(random.Random(0))
    screen = Screen("new", "A5", "tablet", ViewerKind.FLOOR, "hall", Newcomer(), 0)
    whole = house.fresh(screen)
    screen.compresses, screen.digests = compresses, parse_digests(digests_of(whole))
    house.audience.register(screen)
    assert screen.connection.parts == {"own": whole["own"]}
    house.audience.refresh(screen)
    assert screen.connection.parts == whole


async def test_a_served_hub_sends_only_what_changed(tmp_path):
    with a_hub(tmp_path, ForkedHub) as hub:
        hub.prepare()
        async with hub.start().screen("A7") as tablet:
            have = digests_of(tablet.parts)
        async with hub.screen(CHAIR, "desk") as desk:
            await desk.ask(OpenSitting(sitting="B1"))
        async with hub.screen("A7", have=have) as tablet:
            assert tablet.parts["session"]["stage"] == "open"
            assert "own" in tablet.parts
            assert "people" not in tablet.parts
