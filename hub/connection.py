"""Interfaces of the connection between the hub and a screen."""

from collections.abc import Callable
from typing import Protocol


class FrameTransport(Protocol):
    """Accepts complete frames without blocking."""

    def write(self, data: bytes) -> None:
        """Write complete frames."""


class Tap(Protocol):
    """Receives a screen group's frames, to forward them to screens elsewhere."""

    def on_frames(self, number: int, data: bytes) -> None:
        """Handle frames that bring the group up to event `number`."""

    def on_reset(self, number: int) -> None:
        """Handle a reset: the new state does not continue from earlier frames."""


class ScreenConnection(Protocol):
    """A screen's connection: non-blocking writes, and callbacks for what arrives."""

    on_text: Callable[[bytes], None] | None  # called with each text message
    allow_frame: Callable[[], bool] | None  # rate limit, checked before answering a ping
    on_pause: Callable[[], None] | None  # the write buffer is full
    on_resume: Callable[[], None] | None  # the write buffer has drained
    on_lost: Callable[[], None] | None  # nothing more can be written
    last_seen: float  # loop time of the last periodic frame (never a command), or 0
    last_ping_rtt: float  # round-trip time of the hub's last ping in seconds, or 0

    @property
    def pipe(self) -> FrameTransport:
        """Where to write frames. Discards them once the connection is lost."""

    def probe(self) -> None:
        """Send a ping. The pong updates `last_seen`."""

    def disconnect(self, code: int) -> None:
        """Close from the hub's side."""

    def abort(self) -> None:
        """Drop the connection and its unsent data."""

    def buffered_bytes(self) -> int:
        """Return the number of buffered bytes."""
