"""A screen's WebSocket: direct reads and writes without a queue or task, and bounded buffers."""

import asyncio
import socket as sockets
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any, cast

from uvicorn.protocols.websockets.websockets_sansio_impl import WebSocketsSansIOProtocol
from websockets.frames import CloseCode, Frame, apply_mask  # type: ignore[attr-defined]
from websockets.protocol import State

from hub.connection import FrameTransport
from hub.wire import TEXT_FRAME

MAX_FRAME_BYTES = 64 * 1024
MAX_FRAGMENTS = 256  # of one message; empty ones would otherwise cost their sender nothing
HIGH_WATER = 64 * 1024
KERNEL_BUFFER = 64 * 1024  # small, or the kernel hides thousands of stale events per dead tablet
CLOSE_SECONDS = 0.5
MASKED = 0x80
EXTENSION = "nghitruong.line"


class NullTransport:
    """Replaces the transport of a lost connection."""

    def write(self, data: bytes) -> None:
        """Discard the data."""


NULL_TRANSPORT = NullTransport()


def find_payload(data: bytes, start: int) -> tuple[int, int]:
    """Return where the payload of the frame at `start` begins and ends (RFC 6455, 5.2).

    The end lies beyond the data while the frame, or its header, is incomplete.
    """
    position = start + 2
    if position > len(data):
        return position, position
    second = data[start + 1]
    length = second & ~MASKED
    if length >= 126:
        position += 2 if length == 126 else 8
        length = int.from_bytes(data[start + 2 : position]) if position <= len(data) else 0
    if second & MASKED:
        position += 4
    return position, position + length


class LiveProtocol(WebSocketsSansIOProtocol):
    """uvicorn's WebSocket protocol, extended to implement `ScreenConnection`."""

    pipe: FrameTransport = NULL_TRANSPORT
    on_text: Callable[[bytes], None] | None = None
    allow_frame: Callable[[], bool] | None = None
    on_pause: Callable[[], None] | None = None
    on_resume: Callable[[], None] | None = None
    on_lost: Callable[[], None] | None = None
    last_seen = 0.0
    _partial = b""  # the start of a frame that has not fully arrived

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        """Limit the write buffers, in the process and in the kernel."""
        super().connection_made(transport)
        self.transport.set_write_buffer_limits(high=HIGH_WATER)
        # We write only bytes, on the loop. Checking that shows with a thousand screens.
        self.pipe = SimpleNamespace(write=getattr(transport, "write_nocheck", self.transport.write))
        sock = cast("sockets.socket | None", transport.get_extra_info("socket"))
        if sock is not None:
            sock.setsockopt(sockets.SOL_SOCKET, sockets.SO_SNDBUF, KERNEL_BUFFER)

    def connection_lost(self, exc: Exception | None) -> None:
        """Discard further writes."""
        self._detach()
        super().connection_lost(exc)

    async def run_asgi(self) -> None:
        """Expose this connection to the application as an ASGI extension."""
        extensions = cast("dict[str, Any]", self.scope.setdefault("extensions", {}))
        extensions[EXTENSION] = self
        await super().run_asgi()

    def start_keepalive(self) -> None:
        """The handshake is over, so free its headers: they are a tenth of a screen's memory."""
        super().start_keepalive()
        self.request.headers.clear()
        del self.request, self.response

    def data_received(self, data: bytes) -> None:
        """Pass text messages to the callback, and all other frames to the library.

        Its parser would cost more than deciding a ballot.
        """
        if not self.handshake_initiated:
            super().data_received(data)
            return
        if self._partial:
            data = self._partial + data
        start = 0
        while start < len(data) and not self.transport.is_closing():
            payload, end = find_payload(data, start)
            if end - payload > MAX_FRAME_BYTES:
                end = len(data)  # the library refuses it by its header
                super().data_received(data[start:])
            elif end > len(data):
                break
            elif (
                data[start] == TEXT_FRAME
                and data[start + 1] & MASKED
                and self.on_text
                and not self.frames
            ):
                self.on_text(apply_mask(data[payload:end], data[payload - 4 : payload]))
            else:
                super().data_received(data[start:end])
            start = end
        self._partial = b"" if self.transport.is_closing() else data[start:]

    def handle_text(self, event: Frame) -> None:
        """Begin a message that comes in fragments (RFC 6455, 5.4)."""
        self.frames = []
        self.handle_cont(event)

    def handle_cont(self, event: Frame) -> None:
        """Add a fragment, and pass the message on after its last. The library limits its size."""
        self.frames.append(bytes(event.data))
        if self.on_text is None or len(self.frames) > MAX_FRAGMENTS:
            self.handle_bytes(event)
        elif event.fin:
            message, self.frames = b"".join(self.frames), []
            self.on_text(message)

    def handle_bytes(self, event: Frame) -> None:
        """Pass an empty message to the application, which closes the connection."""
        self.on_text = None
        self.frames = [b""]
        self.send_receive_event_to_app()

    def handle_ping(self) -> None:
        """Answer a ping, subject to the rate limit."""
        if self.allow_frame is None or self.allow_frame():
            super().handle_ping()

    def handle_pong(self, event: Frame) -> None:
        """Record that the screen is alive."""
        super().handle_pong(event)
        self.last_seen = self.loop.time()

    def probe(self) -> None:
        """Send a ping. The pong updates `last_seen`."""
        if self.conn.state is State.OPEN:
            self.conn.send_ping(b"")
            self.pipe.write(b"".join(self.conn.data_to_send()))

    @property
    def page_closed(self) -> bool:
        """Whether the browser reported that the page was closed, left or reloaded."""
        close = self.conn.close_rcvd
        return bool(close and close.code == CloseCode.GOING_AWAY and self.conn.close_rcvd_then_sent)

    def pause_writing(self) -> None:
        """Report that the write buffer is full."""
        super().pause_writing()
        if self.on_pause is not None:
            self.on_pause()

    def resume_writing(self) -> None:
        """Report that the write buffer has drained."""
        super().resume_writing()
        if self.on_resume is not None:
            self.on_resume()

    def disconnect(self, code: int) -> None:
        """Close this connection from the hub's side without waiting for the screen."""
        if not self.transport.is_closing() and not self.close_sent:
            self.conn.send_close(code)
            self.transport.write(b"".join(self.conn.data_to_send()))
            self.close_sent = True
            self._detach()
            self.transport.close()
            self.loop.call_later(CLOSE_SECONDS, self.transport.abort)  # in case it never reads

    def shutdown(self) -> None:
        """Close as the hub stops, without a close frame if the screen has already sent one.

        The library would raise in that case and break the hub's shutdown.
        """
        if self.conn.close_rcvd is None:
            super().shutdown()
        else:
            self.stop_keepalive()
            self.transport.abort()

    def abort(self) -> None:
        """Drop the connection and its unsent data."""
        self._detach()
        self.transport.abort()

    def buffered_bytes(self) -> int:
        """Return the number of buffered bytes, not counting the kernel's buffer."""
        return self.transport.get_write_buffer_size()

    def _detach(self) -> None:
        self.pipe = NULL_TRANSPORT
        if self.on_lost is not None:
            self.on_lost()
