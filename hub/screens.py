"""Connected screens, grouped by viewer kind and room, and the parts last sent to them.

Groups that see a part alike share one computed, diffed and encoded copy. That is safe because a
part depends only on the meeting and on the visibility key from `hub/meeting/views.py`.
"""

from collections.abc import Callable, Hashable, Mapping

from msgspec import Raw

from hub import wire
from hub.compression import compressed_snapshot
from hub.connection import ScreenConnection, Tap
from hub.digests import matching_parts
from hub.meeting import views
from hub.meeting.memo import identical
from hub.meeting.merge import diff
from hub.meeting.own_views import EMPTY_PART
from hub.meeting.shape import Shape
from hub.meeting.state.meeting import Meeting
from hub.meeting.viewers import ViewerKind

OWN_PART = "own"
NO_DIGESTS = frozenset[str]()


class Screen:
    """A connected screen: its viewer, its room and the last personal part sent to it."""

    __slots__ = (
        "address",
        "at_hub",
        "close_reason",
        "compresses",
        "connection",
        "current_viewer",
        "digests",
        "dismiss",
        "health",
        "key",
        "kind",
        "live",
        "missed",
        "name",
        "own",
        "own_number",
        "person",
        "room",
        "since",
        "viewer",
    )

    def __init__(
        self,
        key: str,
        person: str,
        kind: str,
        viewer: ViewerKind,
        room: str,
        connection: ScreenConnection,
        since: int,
    ) -> None:
        self.key = key
        self.person = person
        self.kind = kind
        self.viewer = viewer
        self.room = room
        self.connection = connection
        self.since = since
        self.current_viewer: Callable[[Meeting], ViewerKind | None] = lambda _: viewer
        self.dismiss: Callable[[str], None] = lambda _: None
        self.own: Shape = EMPTY_PART
        self.own_number = 0
        self.live = True  # False while paused; only the fan-out changes it
        self.missed = False  # an update was skipped while paused
        self.compresses = False  # it asked for compressed snapshots
        self.digests = NO_DIGESTS  # of the parts it came with, until its first snapshot
        self.address = ""
        self.name = ""  # of the paired display, or of the person who is signed in
        self.at_hub = False  # on the hub's own machine
        self.health: wire.Signal | None = None  # its latest health report
        self.close_reason = ""  # why the hub closed it

    def send_snapshot(self, number: int, shared: Mapping[str, Raw]) -> None:
        """Send the own part, and the shared parts that the screen does not hold already."""
        kept = matching_parts(shared, self.digests)
        self.digests = NO_DIGESTS
        missing = {name: text for name, text in shared.items() if name not in kept}
        if self.compresses:
            frames = compressed_snapshot(number, missing, self.own, kept)
        else:
            frames = [
                wire.frame(wire.encode_snapshot(number, {**missing, OWN_PART: self.own}, kept))
            ]
        # One write each, because TLS delivers nothing of a write's record until all has come.
        for frame in frames:
            self.connection.pipe.write(frame)


class ScreenSet:
    """Screens that receive the same bytes."""

    def __init__(self) -> None:
        self.screens: dict[str, Screen] = {}
        self._writers: list[Callable[[bytes], None]] | None = None

    def publish(self, data: bytes) -> None:
        """Write frames to every live screen, and mark the paused ones as needing a snapshot."""
        if len(self._live_writers()) < len(self.screens):
            for screen in self.screens.values():
                screen.missed = not screen.live
        self.write(data)

    def write(self, data: bytes) -> None:
        """Write the same frames to every live screen."""
        for write in self._live_writers():
            write(data)

    def invalidate(self) -> None:
        """Clear the cached writers after a screen joined, left, paused or resumed."""
        self._writers = None

    def _live_writers(self) -> list[Callable[[bytes], None]]:
        """Return the live screens' write methods, cached to keep the write loop tight."""
        if self._writers is None:
            self._writers = [
                screen.connection.pipe.write for screen in self.screens.values() if screen.live
            ]
        return self._writers


class CachedPart:
    """A computed part and the event number it was computed at."""

    __slots__ = ("_text", "number", "part")

    def __init__(self, part: Shape, number: int) -> None:
        self.part = part
        self.number = number
        self._text: Raw | None = None

    @property
    def text(self) -> Raw:
        """The part's JSON, encoded once for all snapshots."""
        if self._text is None:
            self._text = wire.encode_part(self.part)
        return self._text


class PartCache:
    """Caches the parts and patches of one meeting state, for all groups."""

    def __init__(self, meeting: Meeting) -> None:
        self.meeting = meeting
        self._parts: dict[tuple[str, Hashable], CachedPart] = {}
        self._patches: dict[
            tuple[CachedPart, CachedPart], bytes
        ] = {}  # keyed by identity: groups share parts

    def part(self, name: str, context: views.ViewContext) -> CachedPart:
        """Return a part as this viewer sees it."""
        key = name, views.visibility_key(name, context)
        if key not in self._parts:
            self._parts[key] = CachedPart(
                views.build_part(name, self.meeting, key[1]), self.meeting.number
            )
        return self._parts[key]

    def patch_frame(self, name: str, before: CachedPart, after: CachedPart) -> bytes:
        """Return the patch frame from `before` to `after`; empty if they are equal."""
        key = before, after
        if key not in self._patches:
            patch = diff(before.part, after.part)
            text = patch and wire.encode_patch(name, before.number, after.number, patch)
            self._patches[key] = wire.frame(text) if text else b""
        return self._patches[key]


class ScreenGroup(ScreenSet):
    """The screens of one viewer kind in one room, and the parts last sent to them."""

    tap: Tap | None = None  # forwards the group's frames to edge hubs

    def __init__(self, context: views.ViewContext, cache: PartCache) -> None:
        super().__init__()
        self.names = views.parts_for(context.viewer)
        self._inputs: dict[str, tuple[object, ...]] = {}
        self._parts: dict[str, CachedPart] = {}
        self.reset(context, cache)

    def reset(self, context: views.ViewContext, cache: PartCache) -> None:
        """Recompute every part."""
        self.meeting = context.meeting  # the state that the parts show
        for name in self.names:
            self._inputs[name] = views.reads(name, context)
            self._parts[name] = cache.part(name, context)

    def changes(self, context: views.ViewContext, cache: PartCache) -> bytes:
        """Return patch frames for the parts that changed, and remember those as sent."""
        if context.meeting is self.meeting:  # as for each screen of a hall that connects
            return b""
        self.meeting = context.meeting
        return b"".join(self._patch(name, context, cache) for name in self.names)

    def _patch(self, name: str, context: views.ViewContext, cache: PartCache) -> bytes:
        inputs = views.reads(name, context)
        if identical(self._inputs[name], inputs):
            return b""
        self._inputs[name] = inputs
        current = cache.part(name, context)
        frame = cache.patch_frame(name, self._parts[name], current)
        if frame:
            self._parts[name] = current
        return frame

    def snapshot(self) -> dict[str, Shape]:
        """Return every part as last sent."""
        return {name: cached.part for name, cached in self._parts.items()}

    def texts(self) -> dict[str, Raw]:
        """Return every part as last sent, encoded as JSON."""
        return {name: cached.text for name, cached in self._parts.items()}
