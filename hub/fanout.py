"""Send a meeting's changes to all connected screens.

Screens with the same viewer kind and room form a group. Each part is computed, diffed and encoded
once, and the same bytes go to every screen that sees it. A screen that cannot keep up is paused,
and gets one snapshot when it reads again.

A patch names the journal numbers that it spans (`after`, `upto`), so that a screen can find a gap
and ask for a snapshot. Bursts of ballots are sent 20 times a second, or five times while others
await their acknowledgement. Everything else is sent at once.
"""

import asyncio
from collections import deque
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from time import monotonic

from hub import wire
from hub.connection import Tap
from hub.meeting import views
from hub.meeting.base import Event
from hub.meeting.merge import diff
from hub.meeting.own_views import own_part
from hub.meeting.speaking.availability import passed_over
from hub.meeting.state.meeting import Meeting
from hub.meeting.viewers import ViewerKind
from hub.metrics import AT_ONCE, PACED, HubMetrics
from hub.screens import OWN_PART, PartCache, Screen, ScreenGroup

PACE_SECONDS = 0.05  # a burst of presses causes at most 20 updates a second
RETURN_SECONDS = 1.0  # for so long, each screen that returns slows the pace
MAX_SLOWDOWN = 6
YIELD_SECONDS = 0.005
MAX_YIELDS = 30  # so that a steady stream of commands cannot keep the screens waiting


class Fanout:
    """Keeps this hub's screens of one meeting up to date.

    While `is_committing()`, a paced update waits a little: it would delay the acknowledgements.
    """

    def __init__(
        self,
        meeting: Meeting,
        metrics: HubMetrics | None = None,
        is_committing: Callable[[], bool] = lambda: False,
    ) -> None:
        self._is_committing = is_committing
        self._meeting = meeting
        self._metrics = metrics or HubMetrics()
        self._committed_at = 0.0  # commit time of the oldest unsent event
        self._groups: dict[tuple[ViewerKind, str], ScreenGroup] = {}
        self._screens: dict[str, Screen] = {}
        self._stale_people: dict[str, None] = {}  # people whose own part may have changed
        self._timer: asyncio.TimerHandle | None = None
        self._returns = deque[float](maxlen=MAX_SLOWDOWN)  # when the last screens returned

    def __len__(self) -> int:
        return len(self._screens)

    @property
    def screens(self) -> Iterable[Screen]:
        """The connected screens."""
        return self._screens.values()

    def register(self, screen: Screen) -> None:
        """Add a screen and send it a snapshot of the committed state, without yielding.

        A returning screen gets the state of the last update, and the rest with the next. Otherwise
        each return of a hall would cost an update to all.
        """
        if screen.digests:
            self._returns.append(monotonic())
        else:
            self._flush()  # to the others: this screen must get no patch before its snapshot
        screen.connection.on_lost = partial(self.unregister, screen)
        self._screens[screen.key] = screen
        self._group_of(screen).screens[screen.key] = screen
        self._send_snapshot(screen)

    def unregister(self, screen: Screen) -> None:
        """Remove a screen, and its group if that is now empty."""
        self._screens.pop(screen.key, None)
        key = (screen.viewer, screen.room)
        group = self._groups.get(key)
        if group and group.screens.pop(screen.key, None):
            group.invalidate()
            self._drop_if_empty(key)

    def tap(self, viewer: ViewerKind, room: str, tap: Tap) -> ScreenGroup:
        """Copy all further frames of a group to `tap`, and return the group."""
        self._flush()
        group = self._get_or_create_group(viewer, room)
        group.tap = tap
        return group

    def untap(self, viewer: ViewerKind, room: str) -> None:
        """Remove a group's tap, and the group if it has no screens."""
        self._groups[viewer, room].tap = None
        self._drop_if_empty((viewer, room))

    def pause(self, screen: Screen) -> None:
        """Stop writing to a screen that reads too slowly."""
        screen.live = False
        if screen.key in self._screens:
            self._group_of(screen).invalidate()

    def resume(self, screen: Screen) -> None:
        """Resume a paused screen, with a snapshot if it missed anything."""
        if screen.missed:
            self.refresh(screen)
        elif screen.key in self._screens:
            screen.live = True
            self._group_of(screen).invalidate()

    def refresh(self, screen: Screen) -> None:
        """Send a screen a snapshot and mark it live."""
        if screen.key not in self._screens:
            return  # disconnected meanwhile
        self._flush()  # bring the group's cached parts up to date
        self._send_snapshot(screen)

    def _send_snapshot(self, screen: Screen) -> None:
        screen.live = True
        screen.missed = False
        group = self._group_of(screen)
        group.invalidate()
        screen.own = own_part(group.meeting, screen.person, screen.room, screen.viewer)
        screen.own_number = group.meeting.number
        screen.send_snapshot(group.meeting.number, group.texts())

    def publish(self, meeting: Meeting, events: Sequence[Event], committed_at: float = 0.0) -> None:
        """Send the changes caused by `events`. Paced events wait for the next update."""
        if meeting.privacy.airings is not self._meeting.privacy.airings:
            self._stale_people.update(dict.fromkeys(meeting.people))  # anybody may now see more
        if passed_over(meeting) != passed_over(self._meeting):
            # A queue position changes when somebody ahead leaves, is excluded or returns.
            waiting = (key for room in meeting.rooms.values() for key in room.queue)
            self._stale_people.update(
                dict.fromkeys(meeting.requests[key].person for key in waiting)
            )
        self._meeting = meeting
        self._committed_at = self._committed_at or committed_at
        for event in events:
            self._stale_people.update(dict.fromkeys(event.touches(meeting)))
        if not all(event.paced for event in events):
            self._flush()
        elif self._timer is None:  # deferred, so that fan-out delays no acknowledgement
            loop = asyncio.get_running_loop()
            self._timer = loop.call_later(self._pace(), self._flush_paced, MAX_YIELDS)

    def _pace(self) -> float:
        """Return the wait for the next update. While a hall returns, it needs the Wi-Fi more."""
        since = monotonic() - RETURN_SECONDS
        return PACE_SECONDS * max(1, sum(at > since for at in self._returns))

    def _flush_paced(self, yields: int) -> None:
        if yields and self._is_committing():
            loop = asyncio.get_running_loop()
            self._timer = loop.call_later(YIELD_SECONDS, self._flush_paced, yields - 1)
        else:
            self._flush()

    def reset(self, meeting: Meeting) -> None:
        """Send all screens a snapshot, because `meeting` does not continue from their state."""
        self._meeting = meeting
        self._stale_people.clear()
        cache = PartCache(meeting)
        for (viewer, room), group in self._groups.items():
            group.reset(views.ViewContext(meeting, room, viewer), cache)
            if group.tap is not None:
                group.tap.on_reset(meeting.number)
        for screen in list(self._screens.values()):
            if screen.live:
                self.refresh(screen)
            else:
                screen.missed = True

    def broadcast(self, data: bytes, viewers: frozenset[ViewerKind] | None = None) -> None:
        """Write frames to every live screen, or only to the given viewer kinds."""
        for (viewer, _), group in self._groups.items():
            if viewers is None or viewer in viewers:
                group.write(data)

    def _flush(self) -> None:
        mode = AT_ONCE
        sent = False
        if self._timer is not None:
            mode = PACED
            self._timer.cancel()
            self._timer = None
        stale_people, self._stale_people = self._stale_people, {}
        cache = PartCache(self._meeting)
        for (viewer, room), group in self._groups.items():
            frames = group.changes(views.ViewContext(self._meeting, room, viewer), cache)
            if stale_people:
                self._send_with_own_patches(group, frames, stale_people)
            elif frames:
                group.publish(frames)
            if frames:
                sent = True
                if group.tap is not None:
                    group.tap.on_frames(self._meeting.number, frames)
        committed_at, self._committed_at = self._committed_at, 0.0
        if sent and committed_at:
            self._metrics.record_fanout(mode, committed_at)

    def _send_with_own_patches(
        self, group: ScreenGroup, frames: bytes, stale_people: dict[str, None]
    ) -> None:
        """Send the group's frames and a screen's own patch in one write, and so in one packet."""
        for screen in group.screens.values():
            is_stale = screen.person in stale_people
            if not screen.live:
                screen.missed = screen.missed or is_stale or bool(frames)
            elif data := frames + self._own_patch(screen) if is_stale else frames:
                screen.connection.pipe.write(data)

    def _group_of(self, screen: Screen) -> ScreenGroup:
        return self._get_or_create_group(screen.viewer, screen.room)

    def _get_or_create_group(self, viewer: ViewerKind, room: str) -> ScreenGroup:
        if (viewer, room) not in self._groups:
            context = views.ViewContext(self._meeting, room, viewer)
            self._groups[viewer, room] = ScreenGroup(context, PartCache(self._meeting))
        return self._groups[viewer, room]

    def _drop_if_empty(self, key: tuple[ViewerKind, str]) -> None:
        group = self._groups[key]
        if not group.screens and group.tap is None:
            del self._groups[key]

    def _own_patch(self, screen: Screen) -> bytes:
        part = own_part(self._meeting, screen.person, screen.room, screen.viewer)
        patch = diff(screen.own, part)
        if not patch:
            return b""
        after = screen.own_number
        screen.own_number = self._meeting.number
        screen.own = part
        return wire.frame(wire.encode_patch(OWN_PART, after, screen.own_number, patch))
