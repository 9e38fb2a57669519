"""What `test_any_sitting.py` shares with other tests."""

import random

from hub.feed import FeedMessage, FeedStream, decode_message, encode, feed_streams
from hub.meeting.views import as_json
from hub.screens import Screen, ScreenGroup
from nghitruong.edge.mirror import Mirror
from tests.hub.everything_helpers import Glass, House, difference

LOST, FRESH, AGAIN = 0.2, 0.05, 0.01  # of what is told; whole read in vain; a feeder begins anew


class Wire:
    """What lies between a full hub and an edge: it loses much, and changes the feeder at times."""

    def __init__(self, app: House, place: FeedStream, chance: random.Random) -> None:
        self.chance = chance
        self.lost = 0
        self.mirror = Mirror(place)
        self._number = app.meeting.number
        self._term, self._count = 1, 0
        self._gallery: ScreenGroup = app.audience.tap(place.eyes, place.room, self)
        self._pass(self.whole())
        key = f"edge {place}"
        self.screen = Screen(key, "", place.eyes, place.eyes, place.room, Glass(), 0)
        self.mirror.register(self.screen)

    def on_frames(self, number: int, data: bytes) -> None:
        """Carry what the screens of the full hub were told, or lose it."""
        self._number, self._count = number, self._count + 1
        if self.chance.random() < LOST:
            self.lost += 1
        else:
            self._pass(FeedMessage(self._term, self._count, number, frames=data))
        if self.chance.random() < AGAIN:
            self._term, self._count = self._term + 1, 0

    def on_reset(self, number: int) -> None:
        """Carry the whole."""
        raise AssertionError(number)

    def whole(self) -> FeedMessage:
        """Return what lies beside the feed."""
        parts = {name: as_json(part) for name, part in self._gallery.snapshot().items()}
        return FeedMessage(self._term, self._count, self._number, parts=parts)

    def catch_up(self) -> None:
        """Beat: what was lost is read."""
        if not self.mirror.stands_at(self._term, self._count) or self.chance.random() < FRESH:
            self._pass(self.whole())
        assert self.mirror.stands_at(self._term, self._count)

    def _pass(self, told: FeedMessage) -> None:
        self.mirror.take(decode_message(encode(told)))


class EdgeHouse(House):
    """A meeting with an edge behind it."""

    def __init__(self, chance: random.Random) -> None:
        super().__init__(chance)
        self.wires = [
            Wire(self, place, chance) for place in feed_streams(1, ("hall", "to-1", "remote1"))
        ]

    def looks(self) -> None:
        """Compare what the screens of the edge have merged with what they should show."""
        super().looks()
        for wire in self.wires:
            wire.catch_up()
            glass = wire.screen.connection
            assert isinstance(glass, Glass)
            fresh = self.fresh(wire.screen) | {"own": {}}
            assert difference(glass.parts, fresh, wire.screen) == ""
