"""The media process's end of the control socket."""

import asyncio
import logging
import time
from collections.abc import Callable, Coroutine
from pathlib import Path
from typing import assert_never

from msgspec import DecodeError

from media.control import messages
from media.control.messages import Done, Hello, HubMessage, InForce, Levels, ProcessMessage, Refused
from media.control.tap import Tee
from media.engines.interface import (
    Connected,
    Disconnected,
    Engine,
    EngineEvent,
    RequestError,
    TrackActivity,
)
from media.forwarding.policy import Policy
from media.recording.recorder import Recordings
from media.transport.unix import listening

log = logging.getLogger("media")
MAX_BUFFERED_BYTES = 1 << 20  # a hub this far behind is disconnected, and starts afresh
MAX_PENDING_REQUESTS = 64
LEVELS_INTERVAL_SECONDS = 0.2
ORPHAN_SECONDS = 60.0


class ControlServer:
    """Passes the connected hubs' requests to the engine, and its events to them."""

    def __init__(
        self, addresses: Callable[[], tuple[tuple[str, int], ...]], recordings: Recordings
    ) -> None:
        self._addresses = addresses  # the current candidate addresses
        self._recordings = recordings
        self._hubs: set[asyncio.StreamWriter] = set()
        self._pending: set[asyncio.Task[None]] = set()
        self._meetings: dict[str, Tee] = {}
        self._joined: dict[
            str, TrackActivity | None
        ] = {}  # with the last report, if a track is inactive

    async def serve(self, engine: Engine, path: Path) -> None:
        """Listen on the socket until cancelled. Only its owner can open it."""
        server = await asyncio.start_unix_server(
            lambda reader, writer: self._serve_hub(engine, reader, writer),
            sock=listening(path),
            limit=messages.MAX_BYTES,
        )
        async with server:
            await self._publish_levels(engine)

    async def wait_until_orphaned(self) -> None:
        """Return when no hub has been connected for a minute."""
        since = time.monotonic()
        while time.monotonic() - since < ORPHAN_SECONDS:
            await asyncio.sleep(1)
            since = time.monotonic() if self._hubs else since

    def on_event(self, event: EngineEvent) -> None:
        """Send an engine's event to every hub."""
        if isinstance(event, Connected):
            self._joined.setdefault(event.connection)
        elif isinstance(event, Disconnected):
            self._joined.pop(event.connection, None)
        elif isinstance(event, TrackActivity) and event.connection in self._joined:
            complete = event.audio and event.video
            self._joined[event.connection] = None if complete else event
        self._broadcast(event)

    async def _serve_hub(
        self, engine: Engine, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        self._hubs.add(writer)
        try:
            inactive = tuple(entry for entry in self._joined.values() if entry is not None)
            hello = Hello(self._addresses(), tuple(self._joined), inactive)
            writer.write(messages.encode(hello))
            while text := await reader.readline():
                await self._handle(engine, messages.decode_from_hub(text), writer)
        except (DecodeError, ValueError, ConnectionError) as error:
            log.warning("hub cut off", extra={"reason": type(error).__name__})
        finally:
            self._hubs.discard(writer)
            writer.close()

    async def _handle(
        self, engine: Engine, message: HubMessage, writer: asyncio.StreamWriter
    ) -> None:
        """Apply orders at once and in sequence; run requests concurrently."""
        if isinstance(message, messages.Order):
            await self._apply_order(engine, message)
            return
        if isinstance(message, messages.Tap):
            if tee := self._meetings.get(message.meeting):
                tee.tap(message, lambda packet: self._send(writer, packet))
            return
        if len(self._pending) >= MAX_PENDING_REQUESTS:
            self._send(writer, Refused(message.id, "busy"))
            return
        task = asyncio.create_task(self._reply(message.id, _dispatch(engine, message), writer))
        self._pending.add(task)
        task.add_done_callback(self._pending.discard)

    async def _apply_order(self, engine: Engine, order: messages.Order) -> None:
        meeting, number = order.meeting, order.number
        policy = Policy(order.open, order.listening, order.recorded)
        tee = self._meetings.setdefault(meeting, Tee(engine, meeting))
        tee.lease.renew(number, policy, time.monotonic())
        if await engine.order(meeting, number, policy):
            await self._recordings.order(tee, meeting, number, policy, order.clock)
            self._broadcast(InForce(meeting, number, *self._recordings.status(meeting)))
            await tee.attach()

    async def _reply(
        self,
        number: int,
        operation: Coroutine[object, object, str | None],
        hub: asyncio.StreamWriter,
    ) -> None:
        try:
            self._send(hub, Done(number, await operation or ""))
        except RequestError as error:
            self._send(hub, Refused(number, error.reason))

    async def _publish_levels(self, engine: Engine) -> None:
        silent: dict[str, bool] = {}
        while True:
            await asyncio.sleep(LEVELS_INTERVAL_SECONDS)
            self._recordings.expire()
            for meeting in self._meetings:
                levels = engine.levels(meeting)
                if levels or not silent.get(meeting, True):
                    self._broadcast(Levels(meeting, tuple(levels.items())))
                silent[meeting] = not levels

    def _broadcast(self, message: ProcessMessage) -> None:
        for hub in list(self._hubs):
            self._send(hub, message)

    def _send(
        self, hub: asyncio.StreamWriter, message: ProcessMessage | messages.TappedPacket
    ) -> None:
        if hub.is_closing():
            return
        hub.write(messages.encode(message))
        if hub.transport.get_write_buffer_size() > MAX_BUFFERED_BYTES:
            hub.transport.abort()


def _dispatch(engine: Engine, message: messages.Request) -> Coroutine[object, object, str | None]:
    match message:
        case messages.Publish():
            return engine.publish(message.request)
        case messages.Subscribe():
            return engine.subscribe(message.request)
        case messages.Answer():
            return engine.accept_answer(message.connection, message.answer)
        case messages.Switch():
            source_key = (message.party, message.track) if message.party is not None else None
            return engine.switch(message.connection, message.slot, source_key)
        case messages.Kick():
            return engine.kick(message.connection)
        case _:
            assert_never(message)
