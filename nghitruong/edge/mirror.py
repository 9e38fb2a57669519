"""What one place shows, as a full hub told it, and the screens before it.

The frames are passed on as they came and merged as a screen merges them, so that whoever comes
later sees the same. What does not follow on is not shown: the whole is read first.
"""

import struct
from collections import deque
from collections.abc import Callable, Iterator
from functools import partial
from typing import TYPE_CHECKING, Any

import msgspec

from hub import wire
from hub.meeting.merge import diff, merge
from hub.meeting.views import Json, parts_for
from hub.screens import Screen, ScreenSet
from hub.wire import frame

if TYPE_CHECKING:
    from hub.feed import FeedMessage, FeedStream

MOST_KEPT = 256
_patch_of = msgspec.json.Decoder(wire.Patch).decode


UNREADABLE = (msgspec.DecodeError, struct.error, IndexError)


class Mirror(ScreenSet):
    """One place: its parts, merged, and all screens that look at it."""

    def __init__(self, place: FeedStream, greeting: Callable[[int], bytes] = lambda _: b"") -> None:
        super().__init__()
        self.place = place
        self._greeting = greeting  # what follows every snapshot, by its number
        self.number = 0
        self.known = False  # there is something to show
        self.behind = True  # something was lost: the whole is to be read
        self._names = frozenset(parts_for(place.eyes))
        self._parts: dict[str, Json] = {}
        self._numbers: dict[str, int] = {}
        self._term, self._count = 0, -1
        self._kept: deque[FeedMessage] = deque(maxlen=MOST_KEPT)  # told after what is missing
        self._texts: dict[str, msgspec.Raw] = {}  # encoded once: many may come at once

    def part(self, name: str) -> dict[str, Any]:
        """Return a part as it is now."""
        result = self._parts.get(name)
        return result if isinstance(result, dict) else {}

    def stands_at(self, term: int, count: int) -> bool:
        """Take note of how much was told; say whether all of it is here."""
        if term < self._term:
            self._term, self._count = 0, -1  # whoever feeds now goes by another clock
        self.behind = (self._term, self._count) != (term, count)
        return not self.behind

    def take(self, feed_message: FeedMessage) -> None:
        """Show what was told; what comes too early waits until the whole was read."""
        if feed_message.term < self._term or (
            feed_message.term == self._term and feed_message.count <= self._count
        ):
            return
        if feed_message.parts is not None:
            self._replace(feed_message, feed_message.parts)
            self._take_kept()
        elif (feed_message.term, feed_message.count) == (self._term, self._count + 1):
            self._go_on(feed_message)
        else:
            self._kept.append(feed_message)
            self.behind = True

    def _take_kept(self) -> None:
        kept, self._kept = self._kept, deque(maxlen=MOST_KEPT)
        for feed_message in kept:
            self.take(feed_message)

    def _go_on(self, feed_message: FeedMessage) -> None:
        """Merge what was told and pass it on; a part that these eyes may not see falls."""
        texts = list(texts_in(feed_message.frames))
        patches = [_patch_of(text) for text in texts]
        for patch in patches:
            if patch.part in self._names:
                self._parts[patch.part] = merge(self._parts[patch.part], patch.patch)
                self._numbers[patch.part] = patch.upto
        self._stand(feed_message)
        if self._names.issuperset(patch.part for patch in patches):
            self.publish(feed_message.frames)
        else:
            known = (
                t for t, patch in zip(texts, patches, strict=True) if patch.part in self._names
            )
            self.publish(b"".join(map(frame, known)))

    def _replace(self, feed_message: FeedMessage, given: dict[str, Json]) -> None:
        """Take the whole in; screens are told what differs from what they have.

        What does not differ is told with nothing in it: the next patch begins at this number.
        """
        was, at = self.number, self._numbers
        parts = {name: given.get(name, {}) for name in self._names}
        patches = {name: diff(self._parts.get(name, {}), part) for name, part in parts.items()}
        self._parts, self._numbers = parts, dict.fromkeys(parts, feed_message.number)
        self._stand(feed_message)
        if (
            not self.known
            or feed_message.number < was
            or (feed_message.number == was and any(patches.values()))
        ):
            self._show_anew()
        elif later := [name for name in parts if at[name] < feed_message.number]:
            texts = (wire.encode_patch(n, at[n], feed_message.number, patches[n]) for n in later)
            self.publish(b"".join(map(frame, texts)))
        self.known = True

    def _stand(self, feed_message: FeedMessage) -> None:
        self._term, self._count, self.number = (
            feed_message.term,
            feed_message.count,
            feed_message.number,
        )
        self._texts = {}

    def _show_anew(self) -> None:
        """Send everybody a snapshot: what is known now does not go on from what they hold."""
        for screen in list(self.screens.values()):
            if screen.live:
                self.refresh(screen)
            else:
                screen.missed = True

    def register(self, screen: Screen) -> None:
        """Take a screen in and send its snapshot."""
        screen.connection.on_lost = partial(self.unregister, screen)
        self.screens[screen.key] = screen
        self.refresh(screen)

    def unregister(self, screen: Screen) -> None:
        """Let a screen go."""
        if self.screens.pop(screen.key, None):
            self.invalidate()

    def pause(self, screen: Screen) -> None:
        """Write nothing more to a screen that does not read as fast as the room goes on."""
        screen.live = False
        self.invalidate()

    def resume(self, screen: Screen) -> None:
        """Go on with a screen that reads again: with one snapshot, if it missed anything."""
        if screen.missed:
            self.refresh(screen)
        elif screen.key in self.screens:
            screen.live = True
            self.invalidate()

    def refresh(self, screen: Screen) -> None:
        """Send one screen everything there is to see, as it is now; the screen is live again."""
        if screen.key not in self.screens:
            return  # lost meanwhile
        screen.live, screen.missed = True, False
        self.invalidate()
        if not self._texts:
            self._texts = {name: wire.encode_part(part) for name, part in self._parts.items()}
        screen.send_snapshot(self.number, self._texts)
        if greeting := self._greeting(self.number):
            screen.connection.pipe.write(greeting)


def texts_in(frames: bytes) -> Iterator[bytes]:
    """Return the texts of whole frames that follow one another, as `frame` makes them."""
    start = 0
    while start < len(frames):
        length, start = frames[start + 1], start + 2
        if length > 125:
            wide = "!H" if length == 126 else "!Q"
            (length,) = struct.unpack_from(wide, frames, start)
            start += struct.calcsize(wide)
        yield frames[start : start + length]
        start += length
