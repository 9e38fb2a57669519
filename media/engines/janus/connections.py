"""Which devices are connected through Janus, and how each connection comes to an end."""

from __future__ import annotations

import time
from typing import TYPE_CHECKING

from media.engines.interface import Connected, Disconnected, TrackActivity, audio_and_video
from media.engines.janus.publisher import JanusPublisher

if TYPE_CHECKING:
    from collections.abc import Callable

    from media.engines.interface import EngineEvent
    from media.engines.janus.client import JanusClient, Json
    from media.engines.janus.publisher import Stream
    from media.engines.janus.router import JanusRouter
    from media.engines.janus.subscriber import JanusSubscriber

CONNECT_SECONDS, ANSWER_SECONDS = (
    15.0,
    30.0,
)  # how long we wait for a device, and for the answer to an offer
CONSENT_SECONDS = 30.0  # a publisher of whom nothing has come for so long is lost
INACTIVE_SECONDS = 3.0  # seconds without a packet until it is told that nothing comes
NO_MEDIA_DELAY_SECONDS = 2.0  # of which so many have passed, one more or less, when Janus says so
ERROR_REASONS = frozenset({"DTLS timeout", "DTLS error", "Gathering error", "ICE gathering error"})


class Connection:
    """One device's connection, whichever way it goes."""

    def __init__(
        self, meeting: str, router: JanusRouter, peer: JanusPublisher | JanusSubscriber
    ) -> None:
        self.meeting, self.router, self.peer = meeting, router, peer
        sends = isinstance(peer, JanusPublisher)
        self.deadline = time.monotonic() + (CONNECT_SECONDS if sends else ANSWER_SECONDS)
        self._known: set[str] = set()  # sections of which something has come
        self._silent: dict[str, float] = {}  # those of which nothing comes any more, since when
        self._activity = True, True  # as was last said

    def await_connect(self) -> None:
        """The device knows the way: it is given up if it does not come soon."""
        self.deadline = time.monotonic() + CONNECT_SECONDS

    def on_media(self, mid: str, *, receiving: bool) -> None:
        """Take note that something comes of a section, or nothing any more."""
        self._known.add(mid)
        if receiving:
            self._silent.pop(mid, None)
        else:
            self._silent.setdefault(mid, time.monotonic() - NO_MEDIA_DELAY_SECONDS)

    def expired(self, now: float) -> str:
        """Say why the connection is over, if it is."""
        if not self.peer.connected:
            return "never_came" if now > self.deadline else ""
        if not isinstance(self.peer, JanusPublisher):
            return ""
        silent = [self._silent.get(stream.mid, now) for stream in self.peer.streams.values()]
        return "lost" if now - max(silent, default=now) > CONSENT_SECONDS else ""

    def activity_change(self, now: float) -> tuple[bool, bool] | None:
        """Say whether sound comes and whether a picture does, if that has changed."""
        if not isinstance(self.peer, JanusPublisher) or not self.peer.connected:
            return None
        streams = self.peer.streams.values()
        activity = audio_and_video(
            {
                stream.track
                for stream in streams
                if now - self._last_packet_at(stream, now) < INACTIVE_SECONDS
            }
        )
        if activity == self._activity:
            return None
        self._activity = activity
        return activity

    def _last_packet_at(self, stream: Stream, now: float) -> float:
        """Return when something of a stream has last come, or could first have come."""
        return self._silent.get(stream.mid, now if stream.mid in self._known else stream.since)


class Connections:
    """All connections, by the names that hubs have made up."""

    def __init__(self, on_event: Callable[[EngineEvent], None]) -> None:
        self.known: dict[str, Connection] = {}
        self._on_event = on_event

    def add(self, name: str, connection: Connection) -> None:
        self.known[name] = connection

    def back(self, name: str) -> None:
        """The screen of a connection is there again."""
        self._on_event(Connected(self.known[name].meeting, name))

    def part(self, name: str, reason: str) -> None:
        """Part with a device; its exchange is not settled until Janus has confirmed it."""
        connection = self.known.pop(name, None)
        if connection is None:
            return
        connection.router.remove(name)
        connection.router.close(connection.peer)
        self._on_event(Disconnected(connection.meeting, name, reason))

    def lost(self, client: JanusClient) -> None:
        """A Janus can't be reached: whoever was connected there is so no more."""
        names = [
            key
            for key, connection in self.known.items()
            if connection.peer.videoroom.client is client
        ]
        for name in names:
            self.part(name, "lost")

    def look_after(self, now: float) -> None:
        """Give up who has not come, or has gone without a word; tell of whom nothing comes."""
        for name, connection in list(self.known.items()):
            if reason := connection.expired(now):
                self.part(name, reason)
            elif activity := connection.activity_change(now):
                self._on_event(TrackActivity(connection.meeting, name, *activity))

    def hearing(self, name: str) -> Callable[[Json], None]:
        """Return who takes what Janus says of a connection."""
        return lambda message: self._take(name, message)

    def _take(self, name: str, message: Json) -> None:
        connection, kind = self.known.get(name), message.get("janus")
        if connection is None:
            return
        if kind == "webrtcup" and not connection.peer.connected:
            connection.router.on_connected(connection.peer)
            self._on_event(Connected(connection.meeting, name))
        elif kind == "media":
            connection.on_media(str(message.get("mid")), receiving=bool(message.get("receiving")))
        elif kind in ("hangup", "detached"):
            self.part(name, _why(str(message.get("reason", "")), up=connection.peer.connected))


def _why(reason: str, *, up: bool) -> str:
    """Return the word for what Janus gives as a reason."""
    if reason == "DTLS alert":
        return "left"
    if reason in ERROR_REASONS:
        return "broken"
    return "lost" if up else "never_came"
