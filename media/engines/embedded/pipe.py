"""Relays RTP that has passed its gate to the other media processes.

Each process listens on a Unix socket and connects to all the others. A pipe carries tracks one way
and key frame requests the other. A reader that falls too far behind is disconnected, so it never
delays anybody.
"""

import asyncio
import contextlib
import logging
import secrets
import time
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import cast

from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from media.engines.embedded.publisher import Publisher
from media.engines.embedded.router import EmbeddedRouter
from media.forwarding.pipe_producer import PipeProducer
from media.forwarding.policy import Lease
from media.forwarding.producer import Producer
from media.rtp.pipe_messages import (
    KEY_FRAME_REQUEST,
    RTP,
    SENDER_REPORT,
    TRACK_ADDED,
    TRACK_REMOVED,
    PipeMessage,
    PipeParser,
    TrackId,
)
from media.rtp.retransmission import ForwardedPacket
from media.rtp.sender_reports import SenderReport
from media.transport.unix import listening

log = logging.getLogger("media")
RETRY_SECONDS = 0.1  # until the next attempt to connect
MAX_BUFFERED_BYTES = 1 << 20


def pipe_path(control_sockets: Path) -> Path:
    """Return the pipe socket that belongs to a control socket."""
    return control_sockets.with_suffix(".between")


class PipeConsumer:
    """Sends one local track to the other processes."""

    def __init__(
        self, name: bytes, publisher: Publisher, lease: Lease, pipes: PipeTransport
    ) -> None:
        self.name, self.publisher = name, publisher
        self._lease, self._pipes = lease, pipes

    def send_rtp(self, packet: ForwardedPacket) -> None:
        if self._pipes.outbound:
            number, name = self._lease.number, self.name
            self._pipes.broadcast(PipeMessage(RTP, name, number, *packet))

    def send_sender_report(self, report: SenderReport) -> None:
        self._pipes.broadcast(PipeMessage(SENDER_REPORT, self.name, self._lease.number, *report))


class PipeTransport:
    """All pipes of one process. A single process has none."""

    def __init__(
        self, share: int, control_sockets: Sequence[Path], routers: Mapping[str, EmbeddedRouter]
    ):
        self.routers = routers
        self.outbound: set[asyncio.WriteTransport] = set()  # to the processes that read from us
        self._paths = {index: pipe_path(path) for index, path in enumerate(control_sockets)}
        self._own = self._paths.pop(share, None)
        self._server: asyncio.Server | None = None
        self._connect_tasks: list[asyncio.Task[None]] = []
        self._inbound: set[InboundPipe] = set()  # from the processes that we read
        self._consumers: dict[bytes, tuple[PipeConsumer, Producer]] = {}

    async def open(self) -> None:
        """Listen, and connect to the other processes."""
        if self._own is None or not self._paths:
            return
        loop, listener = asyncio.get_running_loop(), listening(self._own)
        self._server = await loop.create_unix_server(lambda: OutboundPipe(self), sock=listener)
        self._connect_tasks = [
            asyncio.create_task(self._keep_connected(path)) for path in self._paths.values()
        ]

    async def close(self) -> None:
        """Close all pipes."""
        for task in self._connect_tasks:
            task.cancel()
        await asyncio.gather(*self._connect_tasks, return_exceptions=True)
        while self.outbound:
            self.outbound.pop().abort()
        if self._server is not None:
            self._server.close()

    # Outbound tracks.

    def add_publisher(self, meeting: str, publisher: Publisher, lease: Lease) -> None:
        """Offer exactly the tracks that a publisher has now."""
        if self._server is None:
            return
        tracks = publisher.tracks.values()
        self._withdraw(publisher, keeping=tuple(tracks))
        for producer in tracks:
            if producer.pipe is None:
                name = TrackId(meeting, producer.party.key, producer.track, secrets.token_hex(4))
                producer.pipe = consumer = PipeConsumer(name.encode(), publisher, lease, self)
                self._consumers[consumer.name] = consumer, producer
                self.broadcast(PipeMessage(TRACK_ADDED, consumer.name))

    def remove_publisher(self, publisher: Publisher) -> None:
        """Withdraw a publisher's tracks."""
        self._withdraw(publisher, keeping=())

    def _withdraw(self, publisher: Publisher, *, keeping: tuple[Producer, ...]) -> None:
        for name, (consumer, producer) in list(self._consumers.items()):
            if consumer.publisher is publisher and producer not in keeping:
                del self._consumers[name]
                producer.pipe = None
                self.broadcast(PipeMessage(TRACK_REMOVED, name))

    def broadcast(self, message: PipeMessage) -> None:
        """Send a message to all readers. One that is too far behind is dropped, and reconnects."""
        encoded = message.encode()
        for transport in list(self.outbound):
            transport.write(encoded)
            if transport.get_write_buffer_size() > MAX_BUFFERED_BYTES:
                transport.abort()
                self.outbound.discard(transport)

    def add_outbound(self, transport: asyncio.WriteTransport) -> None:
        """Add a reader, and announce the current tracks to it."""
        self.outbound.add(transport)
        transport.write(
            b"".join(PipeMessage(TRACK_ADDED, name).encode() for name in self._consumers)
        )

    def request_key_frame(self, name: bytes) -> None:
        """Pass another process's key frame request to the publisher."""
        if name in self._consumers:
            self._consumers[name][1].request_key_frame(time.monotonic())

    # Inbound tracks.

    async def _keep_connected(self, path: Path) -> None:
        loop = asyncio.get_running_loop()
        while True:
            pipe = InboundPipe(self)
            with contextlib.suppress(OSError):
                await loop.create_unix_connection(lambda pipe=pipe: pipe, str(path))  # type: ignore[misc]
                self._inbound.add(pipe)
                try:
                    await pipe.ended.wait()
                finally:
                    self._inbound.discard(pipe)
                    pipe.close()
            await asyncio.sleep(RETRY_SECONDS)

    def tick(self, now: float) -> None:
        """Send the key frame requests that are due."""
        for pipe in self._inbound:
            for source, _ in pipe.sources.values():
                source.tick(now)


class OutboundPipe(asyncio.Protocol):
    """The pipe to a process that reads our tracks and requests key frames."""

    def __init__(self, pipes: PipeTransport) -> None:
        self._pipes, self._parser = pipes, PipeParser()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast("asyncio.WriteTransport", transport)  # uvloop's is no subclass
        self._pipes.add_outbound(self._transport)

    def data_received(self, data: bytes) -> None:
        try:
            for message in self._parser.feed(data):
                self._pipes.request_key_frame(message.name)
        except ValueError:
            log.warning("invalid message on a pipe")
            self._transport.abort()

    def connection_lost(self, exc: Exception | None) -> None:
        self._pipes.outbound.discard(self._transport)


class InboundPipe(asyncio.Protocol):
    """The pipe from another process, and its tracks."""

    def __init__(self, pipes: PipeTransport) -> None:
        self.ended = asyncio.Event()
        self.sources: dict[bytes, tuple[PipeProducer, EmbeddedRouter]] = {}
        self._pipes, self._parser = pipes, PipeParser()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast("asyncio.WriteTransport", transport)  # uvloop's is no subclass

    def data_received(self, data: bytes) -> None:
        now = time.monotonic()
        try:
            for message in self._parser.feed(data):
                self._handle(message, now)
        except ValueError:
            log.warning("invalid message on a pipe")
            self._transport.abort()

    def connection_lost(self, exc: Exception | None) -> None:
        for name in list(self.sources):
            self._remove_track(name, time.monotonic())
        self.ended.set()

    def close(self) -> None:
        self._transport.abort()

    def _handle(self, message: PipeMessage, now: float) -> None:
        if message.kind == TRACK_ADDED:
            self._add_track(message.name, now)
        elif message.name not in self.sources:
            return
        elif message.kind == TRACK_REMOVED:
            self._remove_track(message.name, now)
        elif message.kind == SENDER_REPORT:
            self._on_sender_report(message)
        else:
            self.sources[message.name][0].receive(message.packet, message.number, now)

    def _on_sender_report(self, message: PipeMessage) -> None:
        source, _ = self.sources[message.name]
        if source.rooms:
            source.report = SenderReport(message.sequence, message.timestamp)

    def _add_track(self, encoded: bytes, now: float) -> None:
        name = TrackId.decode(encoded)
        source = PipeProducer(
            Party.of(name.party), Track(name.track), lambda: self._request_key_frame(encoded)
        )
        router = self._pipes.routers[name.meeting]
        self.sources[encoded] = source, router
        router.add_pipe_producer(source, now)

    def _remove_track(self, name: bytes, now: float) -> None:
        source, router = self.sources.pop(name)
        router.remove_pipe_producer(source, now)

    def _request_key_frame(self, name: bytes) -> None:
        self._transport.write(PipeMessage(KEY_FRAME_REQUEST, name).encode())
