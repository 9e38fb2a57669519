"""Handle the frames of one screen's WebSocket.

The hub disconnects a screen that sends invalid frames, sends too many, or stops reading.
"""

import asyncio
import logging
from collections.abc import Callable
from functools import partial
from typing import Protocol

from starlette.websockets import WebSocket

from db.journal import Receipt
from hub import wire
from hub.batch import Outcome, OutcomeCallback
from hub.clock import TimeSource
from hub.digests import parse_digests
from hub.errors import UserError
from hub.frames import FromHub, FromScreen
from hub.media_frames import Answer, Publish, Subscribe, Turned
from hub.meeting.base import SECOND, Command, CommandContext
from hub.metrics import UNREADABLE, HubMetrics, outcome_label
from hub.pointer_frames import Follow, Point
from hub.screens import Screen

log = logging.getLogger(__name__)

SLOW_SECONDS = 10.0
SNAPSHOT_SECONDS = 0.25
SIGNAL_SECONDS = 10
MAX_COMMANDS_PER_SECOND = 20
MAX_FRAMES_PER_SECOND = 100
INVALID_DATA = 1007
POLICY_VIOLATION = 1008
TRY_LATER = 1013


class ScreenUser(Protocol):
    """The current sign-in state of a screen's user."""

    signed_in: bool  # the session is still valid
    latest: bool  # ballots count from this device

    def command_context(self, now: int) -> CommandContext:
        """Return the actor and the roles that their sign-in allows."""


class CommandSink(Protocol):
    """Takes commands: a meeting's processor, or a stand-in that refuses them all."""

    number: int
    metrics: HubMetrics

    @property
    def clock(self) -> TimeSource:
        """The clock that timestamps commands."""

    def submit(
        self, context: CommandContext, command_id: str, command: Command, callback: OutcomeCallback
    ) -> None:
        """Queue a command; `callback` receives its outcome."""


class MediaHandler(Protocol):
    """Handles a screen's audio and video signalling."""

    def handle_frame(self, frame: FromScreen) -> None:
        """Handle one media frame."""


class ScreenPublisher(Protocol):
    """Sends snapshots and patches to screens."""

    def register(self, screen: Screen) -> None:
        """Add a screen and send its snapshot."""

    def unregister(self, screen: Screen) -> None:
        """Remove a screen."""

    def refresh(self, screen: Screen) -> None:
        """Send a screen a new snapshot."""

    def pause(self, screen: Screen) -> None:
        """Stop writing to a screen that does not read."""

    def resume(self, screen: Screen) -> None:
        """Resume a paused screen."""


class Conversation:
    """The protocol state of one screen, from its snapshot until its socket closes."""

    def __init__(
        self, screen: Screen, visitor: ScreenUser, processor: CommandSink, fanout: ScreenPublisher
    ) -> None:
        self.screen = screen
        self.connection = screen.connection
        self.visitor = visitor
        self._processor = processor
        self._fanout = fanout
        self._clock: TimeSource = processor.clock
        self.media: MediaHandler | None = None
        self.following: Callable[[Conversation, Follow | Point], None] = lambda *_: None
        self._frame_count = self._second = self._refreshed_at = self._signalled_at = 0
        self._slow_timer: asyncio.TimerHandle | None = None
        self._refresh_timer: asyncio.TimerHandle | None = None

    def begin(self, build: str) -> None:
        """Attach the callbacks and send the welcome and the snapshot, without yielding."""
        screen = self.screen
        welcome = wire.Welcome(
            build=build,
            screen=screen.key,
            person=screen.person,
            eyes=screen.viewer,
            room=screen.room,
            now=self._clock.now(),
            latest=self.visitor.latest,
            session=self._processor.number,
        )
        self.connection.on_text = self.on_text
        self.connection.allow_frame = self.allow_frame
        # Set these first: the snapshot alone may fill the write buffer.
        self.connection.on_pause = self.on_pause
        self.connection.on_resume = self.on_resume
        self.send(welcome)
        screen.dismiss = self.dismiss
        self._fanout.register(screen)

    def end(self) -> None:
        """Detach the callbacks, cancel the timers and unregister the screen."""
        self.connection.on_text = self.connection.allow_frame = self.connection.on_pause = (
            self.connection.on_resume
        ) = None
        self.connection.on_lost = None
        self._cancel_slow_timer()
        if self._refresh_timer is not None:
            self._refresh_timer.cancel()
        self._fanout.unregister(self.screen)

    def send(self, message: FromHub) -> None:
        """Send one frame to this screen alone."""
        self.connection.pipe.write(wire.frame(wire.encode(message)))

    def on_sign_in_changed(self, change: str) -> None:
        """Handle a sign-in that was `superseded` by another device, or `revoked`."""
        if change == "superseded":
            self.send(wire.Superseded())
        else:
            self.dismiss(change)

    def dismiss(self, reason: str, code: int = POLICY_VIOLATION) -> None:
        """Send the reason, then close the socket."""
        self._record_disconnect(reason)
        self.connection.on_text = None  # ignore frames that are already buffered
        self.send(wire.Gone(reason=reason))
        self.connection.disconnect(code)

    def on_text(self, text: bytes) -> None:
        """Handle one text frame from the screen."""
        now = self._clock.now()
        if not self.visitor.signed_in:
            self.dismiss("revoked")
            return
        if not self.allow_frame(now):
            return
        try:
            frame = wire.decode(text)
        except wire.DECODE_ERRORS:
            self._on_invalid_frame(text)
        else:
            self._dispatch(frame, now)

    def _dispatch(self, frame: FromScreen, now: int) -> None:
        match frame:
            case wire.Ask():
                self._submit(frame, now)
            case wire.Ping(sent):
                self._mark_alive()
                self.send(wire.Pong(sent=sent, now=now))
            case wire.Signal():
                self._store_signal(frame, now)
            case wire.Refresh():
                self._refresh(now)
            case Follow() | Point():
                self.following(self, frame)
            case _ if self.media is not None:
                self.media.handle_frame(frame)
            case Publish() | Subscribe() | Answer():
                self.send(Turned(id=frame.id, reason="media_off"))

    def _submit(self, frame: wire.Ask, now: int) -> None:
        if self._frame_count > MAX_COMMANDS_PER_SECOND:
            self._reject(frame, UserError("busy"))
            return
        command: Command = frame.command
        if command.only_latest_device and not self.visitor.latest:
            self._reject(frame, UserError("signed_in_elsewhere"))
        else:
            self._processor.submit(
                self.visitor.command_context(now),
                frame.id,
                command,
                partial(self._send_outcome, frame, now),
            )

    def _send_outcome(self, frame: wire.Ask, submitted_at: int, outcome: Outcome) -> None:
        if isinstance(outcome, Receipt):
            self.send(wire.Recorded(id=frame.id, number=outcome.number, at=outcome.at))
        else:
            self._send_refusal(frame.id, outcome)
        if log.isEnabledFor(logging.DEBUG):  # omit the actor: it would reveal who has voted
            seconds = (self._clock.now() - submitted_at) / SECOND
            name = type(frame.command).__name__
            label = outcome_label(outcome)
            extra = {"command": name, "outcome": label, "seconds": seconds}
            log.debug("answered", extra=extra | {"meeting": self._processor.number})

    def _reject(self, frame: wire.Ask, error: UserError) -> None:
        self._processor.metrics.count_command(frame.command, error)
        self._send_refusal(frame.id, error)

    def _send_refusal(self, command_id: str, error: UserError) -> None:
        self.send(wire.Refusal(id=command_id, reason=error.reason, values=error.values))

    def allow_frame(self, now: int = 0) -> bool:
        """Count a frame. Over the rate limit, disconnect the screen and return False."""
        second = (now or self._clock.now()) // SECOND
        if second != self._second:
            self._second = second
            self._frame_count = 0
        self._frame_count += 1
        if self._frame_count > MAX_FRAMES_PER_SECOND:
            self.dismiss("busy", TRY_LATER)
        return self._frame_count <= MAX_FRAMES_PER_SECOND

    def _store_signal(self, frame: wire.Signal, now: int) -> None:
        """Store the screen's health report, unless the previous one is too recent."""
        if abs(now - self._signalled_at) >= SIGNAL_SECONDS * SECOND:
            self._signalled_at = now
            self._mark_alive()
            self.screen.health = frame

    def _mark_alive(self) -> None:
        """Record that the screen is alive.

        Call this only for periodic frames. If commands counted, monitoring would reveal who has
        just voted.
        """
        self.connection.last_seen = asyncio.get_running_loop().time()

    def _refresh(self, now: int) -> None:
        """Send a snapshot now or soon, at most once per `SNAPSHOT_SECONDS`."""
        if not self.screen.live:
            self.screen.missed = True  # sent when the screen resumes
        elif (
            self._refresh_timer is None
            and abs(now - self._refreshed_at) >= SNAPSHOT_SECONDS * SECOND
        ):
            self._refreshed_at = now
            self._fanout.refresh(self.screen)
        elif self._refresh_timer is None:
            loop = asyncio.get_running_loop()
            self._refresh_timer = loop.call_later(SNAPSHOT_SECONDS, self._on_refresh_timer)

    def _on_refresh_timer(self) -> None:
        self._refresh_timer = None
        self._refresh(self._clock.now())

    def _on_invalid_frame(self, text: bytes) -> None:
        """Refuse an invalid command or frame. Never log it: it may contain a ballot."""
        command_id = wire.parse_command_id(text)
        if command_id is None:
            self.dismiss("bad_frame", INVALID_DATA)
        else:
            self._processor.metrics.commands[UNREADABLE, "refused"] += 1
            self._send_refusal(command_id, UserError("bad_command"))

    def on_pause(self) -> None:
        """Pause a screen that does not read, and drop it once it stalls for `SLOW_SECONDS`."""
        self._fanout.pause(self.screen)
        loop = asyncio.get_running_loop()
        self._cancel_slow_timer()
        buffered = self.connection.buffered_bytes()
        self._slow_timer = loop.call_later(SLOW_SECONDS, self._on_slow_timeout, buffered)

    def _on_slow_timeout(self, buffered_before: int) -> None:
        if self.connection.buffered_bytes() < buffered_before:  # its line is only slow
            self.on_pause()
            return
        self._record_disconnect("slow")
        self.connection.abort()

    def _record_disconnect(self, reason: str) -> None:
        """Count and log a disconnection by the hub, once per screen."""
        if self.screen.close_reason:
            return
        self.screen.close_reason = reason
        self._processor.metrics.dropped[reason] += 1
        extra = {"meeting": self._processor.number, "screen": self.screen.kind, "reason": reason}
        log.info("a screen was let go", extra=extra)

    def on_resume(self) -> None:
        """Resume a screen whose write buffer has drained."""
        self._cancel_slow_timer()
        self._fanout.resume(self.screen)

    def _cancel_slow_timer(self) -> None:
        if self._slow_timer is not None:
            self._slow_timer.cancel()
            self._slow_timer = None


async def serve_socket(websocket: WebSocket, conversation: Conversation, build: str) -> None:
    """Serve an accepted socket until it closes. Valid text frames bypass this loop."""
    conversation.screen.compresses = websocket.query_params.get("compress") == "deflate"
    conversation.screen.digests = parse_digests(websocket.query_params.get("have", ""))
    conversation.begin(build)
    try:
        while (await websocket.receive())["type"] != "websocket.disconnect":
            conversation.dismiss("bad_frame", INVALID_DATA)  # binary, or in too many fragments
    finally:
        conversation.end()
