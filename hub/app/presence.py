"""Track a meeting's connected screens across hubs, for the desk and the technician.

Hubs publish their screens periodically, and each report expires after a few seconds. Nothing is
stored, and this is unrelated to attendance.
"""

import asyncio
import time
from collections.abc import Callable
from typing import NamedTuple

import msgspec

from hub import wire
from hub.bus import Bus, Topic
from hub.fanout import Fanout
from hub.meeting.shapes import ScreenShape
from hub.meeting.viewers import ViewerKind
from hub.screens import Screen

UPDATE_SECONDS = 0.5
PUBLISH_SECONDS = 2.0
EXPIRY_SECONDS = 5.0
ANSWER_SECONDS = 3.0  # for a ping, beyond the round trip that the tablet has reported
MONITORING_VIEWERS = frozenset({ViewerKind.DESK, ViewerKind.CLERK, ViewerKind.TECHNICIAN})

Screens = dict[str, ScreenShape]
_encode = msgspec.msgpack.Encoder().encode
_decode = msgspec.msgpack.Decoder(tuple[int, Screens]).decode


class PresenceReport(NamedTuple):
    """Another hub's screens, and when the report expires."""

    until: float
    screens: Screens


class Presence:
    """One meeting's screens on all hubs.

    `on_lost` gets the people whom the desks are shown as lost, or None while that is unknown.
    """

    def __init__(
        self,
        meeting: int,
        fanout: Fanout,
        bus: Bus,
        on_lost: Callable[[frozenset[str] | None], None],
    ) -> None:
        self._on_lost = on_lost
        self._meeting = meeting
        self._fanout = fanout
        self._bus = bus
        self._links: dict[str, bool] = {}  # every screen here, and whether it is live
        self._published_at = 0.0
        self._others: dict[str, PresenceReport] = {}
        self._lost: dict[str, int] | None = {}
        self._changed = False
        self._pinged: dict[str, tuple[float, int]] = {}  # when, by the loop's and the hub's clock
        self._silent: dict[str, int] = {}  # screens that owe a pong, and since when

    async def run(self) -> None:
        """Publish changes to screens and other hubs until cancelled."""
        while True:
            await asyncio.sleep(UPDATE_SECONDS)
            self._find_silent()
            self._publish_changes(time.monotonic())

    def ping_tablets(self, now: int) -> None:
        """A tablet that leaves the Wi-Fi closes no socket. Only a ping without a pong shows it."""
        sent = asyncio.get_running_loop().time()
        for screen in self._fanout.screens:
            if screen.kind == "tablet" and screen.key not in self._pinged:
                self._pinged[screen.key] = sent, now
                screen.connection.probe()

    def _find_silent(self) -> None:
        now = asyncio.get_running_loop().time()
        pinged, self._pinged, silent = self._pinged, {}, {}
        for screen in self._fanout.screens if pinged else ():
            sent, since = pinged.get(screen.key, (0.0, 0))
            if screen.connection.last_seen >= sent:
                continue
            self._pinged[screen.key] = sent, since
            trip_ms = (screen.health and screen.health.trip) or 0
            if now - sent > ANSWER_SECONDS + trip_ms / 1000:
                silent[screen.key] = since
        self._changed = self._changed or silent != self._silent
        self._silent = silent

    def _message(self) -> wire.Presence:
        screens = self._local_screens()
        for report in self._others.values():
            screens |= report.screens
        silent = {it.person: it.since for it in screens.values() if it.link == "lost"}
        screens = {key: it for key, it in screens.items() if it.link != "lost"}
        if self._lost is None:  # a tablet that has gone from here may be at another hub
            return wire.Presence(screens=screens, unknown=True)
        connected = {screen.person for screen in self._fanout.screens if screen.kind == "tablet"}
        lost = {person: since for person, since in self._lost.items() if person not in connected}
        answering = {it.person for it in screens.values() if it.kind == "tablet"}
        lost |= {person: since for person, since in silent.items() if person not in answering}
        return wire.Presence(screens=screens, lost=lost)

    def set_lost(self, lost: dict[str, int] | None) -> None:
        """Set whose tablets are lost, and since when; None if that is unknown."""
        self._changed = self._changed or lost != self._lost
        self._lost = lost

    def _publish_changes(self, now: float) -> None:
        links = {screen.key: screen.live for screen in self._fanout.screens}
        changed = links != self._links
        self._links = links
        if self._bus.connected and (changed or now >= self._published_at + PUBLISH_SECONDS):
            self._published_at = now
            self._bus.send(Topic.PRESENCE, _encode((self._meeting, self._local_screens())))
        if self._expire(now) or changed or self._changed:
            self._changed = False
            message = self._message()
            self._on_lost(None if message.unknown else frozenset(message.lost))
            self._fanout.broadcast(wire.frame(wire.encode(message)), MONITORING_VIEWERS)

    def on_bus_message(self, hub: str, screens: Screens) -> None:
        """Store another hub's report."""
        before = self._others.get(hub)
        self._changed = self._changed or before is None or before.screens != screens
        self._others[hub] = PresenceReport(time.monotonic() + EXPIRY_SECONDS, screens)

    def _expire(self, now: float) -> bool:
        """Drop expired reports, and return whether there were any.

        Reports do not expire while the bus is down.
        """
        if not self._bus.connected:
            renewed = {
                hub: PresenceReport(now + EXPIRY_SECONDS, report.screens)
                for hub, report in self._others.items()
            }
            self._others = renewed
            return False
        silent = [hub for hub, report in self._others.items() if report.until < now]
        for hub in silent:
            del self._others[hub]
        return bool(silent)

    def _local_screens(self) -> Screens:
        return {
            screen.key: _shape(screen, self._silent.get(screen.key))
            for screen in self._fanout.screens
        }


def decode_presence(body: bytes) -> tuple[int, Screens]:
    """Decode a bus message into a session's number and screens."""
    return _decode(body)


def _shape(screen: Screen, silent_since: int | None) -> ScreenShape:
    if silent_since is not None:
        return ScreenShape(person=screen.person, kind=screen.kind, link="lost", since=silent_since)
    return ScreenShape(
        person=screen.person,
        kind=screen.kind,
        link="live" if screen.live else "slow",
        since=screen.since,
    )
