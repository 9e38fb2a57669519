"""Derives from Janus's events whether a peer is still there, and which of its tracks arrive."""

import time

from hub.meeting.media.gates import Track
from media.engines.base import ANSWER_SECONDS, INACTIVE_SECONDS
from media.engines.janus.publisher import JanusPublisher, Stream
from media.engines.janus.subscriber import JanusSubscriber
from media.transport.webrtc import CONNECT_SECONDS, CONSENT_SECONDS

NO_MEDIA_DELAY_SECONDS = 2.0  # Janus reports a stop this late, give or take a second
ERROR_REASONS = frozenset({"DTLS timeout", "DTLS error", "Gathering error", "ICE gathering error"})


class Liveness:
    """The timeouts of one peer."""

    def __init__(self, peer: JanusPublisher | JanusSubscriber) -> None:
        self.peer = peer
        publishes = isinstance(peer, JanusPublisher)
        self._deadline = time.monotonic() + (CONNECT_SECONDS if publishes else ANSWER_SECONDS)
        self._reported: set[str] = set()  # mids for which Janus has sent a `media` event
        self._silent_since: dict[str, float] = {}  # by mid

    def on_answer(self) -> None:
        """Start the time in which a subscriber must connect."""
        self._deadline = time.monotonic() + CONNECT_SECONDS

    def on_media(self, mid: str, *, receiving: bool) -> None:
        """Note that a section's packets have started or stopped."""
        self._reported.add(mid)
        if receiving:
            self._silent_since.pop(mid, None)
        else:
            self._silent_since.setdefault(mid, time.monotonic() - NO_MEDIA_DELAY_SECONDS)

    def timeout_reason(self, now: float) -> str:
        """Return why the connection has timed out, or an empty string."""
        if not self.peer.connected:
            return "never_came" if now > self._deadline else ""
        if not isinstance(self.peer, JanusPublisher):
            return ""
        silent = [self._silent_since.get(stream.mid, now) for stream in self.peer.streams.values()]
        return "lost" if now - max(silent, default=now) > CONSENT_SECONDS else ""

    def active_tracks(self, now: float) -> set[Track] | None:
        """Return the tracks whose packets still arrive; None unless it is a connected publisher."""
        if not isinstance(self.peer, JanusPublisher) or not self.peer.connected:
            return None
        return {
            track
            for track, stream in self.peer.streams.items()
            if now - self._last_packet_at(stream, now) < INACTIVE_SECONDS
        }

    def _last_packet_at(self, stream: Stream, now: float) -> float:
        """Return the time of a stream's last packet, or of its creation if none has arrived."""
        unless_silent = now if stream.mid in self._reported else stream.since
        return self._silent_since.get(stream.mid, unless_silent)

    def hangup_reason(self, janus_reason: str) -> str:
        """Translate the reason of Janus's `hangup` event into ours."""
        if janus_reason == "DTLS alert":
            return "left"
        if janus_reason in ERROR_REASONS:
            return "broken"
        return "lost" if self.peer.connected else "never_came"
