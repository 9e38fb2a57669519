"""The built-in engine: forwards RTP in this process, without decoding it."""

import asyncio
import logging
import time
from collections.abc import Callable, Iterable, Sequence
from functools import cache, partial
from importlib import import_module
from pathlib import Path
from typing import Self

from media.engines.base import ANSWER_SECONDS, BaseEngine, parse_sdp, refusing_bad_sdp
from media.engines.embedded.pipe import PipeTransport
from media.engines.embedded.publisher import Publisher
from media.engines.embedded.router import EmbeddedRouter
from media.engines.embedded.subscriber import Slot, Subscriber
from media.engines.interface import (
    EngineEvent,
    PublishRequest,
    RequestError,
    SubscribeRequest,
)
from media.forwarding.policy import Policy, SourceKey
from media.forwarding.producer import Recorder
from media.transport import rtcp
from media.transport.sdp import Description, write_answer, write_offer
from media.transport.udp import UdpPort
from media.transport.versions import check_versions
from media.transport.webrtc import LOCAL_SSRC

log = logging.getLogger("media")
TICK_SECONDS = 0.02  # a lost retransmission must be requested again before the next frame
IDLE_TICK_SECONDS = 0.2  # without a connection; a province runs dozens of these processes
RTCP_SECONDS = 0.5  # a page that receives nothing for a second restarts ICE


class EmbeddedEngine(BaseEngine[EmbeddedRouter]):
    """An `Engine` and async context manager that owns its UDP port and its tasks.

    With several processes, this one has the index `share` in `control_sockets`.
    """

    def __init__(
        self,
        hosts: Iterable[str],
        port: int,
        on_event: Callable[[EngineEvent], None],
        share: int = 0,
        control_sockets: Sequence[Path] = (),
    ) -> None:
        super().__init__(EmbeddedRouter, on_event)
        self._hosts, self._port = tuple(hosts), port
        self._tasks: dict[str, asyncio.Task[None]] = {}  # ICE and DTLS, by connection
        self._closing: set[asyncio.Task[None]] = set()
        self._pipes = PipeTransport(share, control_sockets, self._routers)
        self._loading: asyncio.Task[None] | None = None

    async def __aenter__(self) -> Self:
        """Open the port, if aiortc and pylibsrtp have the pinned versions."""
        check_versions()
        self.udp = UdpPort(self._hosts, self._port)
        await self._pipes.open()
        self.ticker = asyncio.create_task(self._tick())
        return self

    async def __aexit__(self, *raised: object) -> None:
        self.ticker.cancel()
        if self._loading:
            self._loading.cancel()
        await self._pipes.close()
        self._disconnect_all()
        await asyncio.gather(self.ticker, *self._closing, return_exceptions=True)
        self.udp.close()

    @property
    def addresses(self) -> tuple[tuple[str, int], ...]:
        """The addresses of our ICE candidates."""
        return self.udp.addresses

    # Requests from the hub.

    async def publish(self, request: PublishRequest) -> str:
        await self._require_libraries()
        offer = parse_sdp(request.offer)
        router, connection = self._routers[request.meeting], request.connection
        publisher = router.publishers.get(connection)
        if publisher is None:
            self._check_new(connection)
            on_closed = partial(self._disconnect, connection)
            publisher = Publisher(self.udp, request.party, on_closed, time.time)
        elif publisher.party != request.party or not publisher.transport.has_fingerprint(offer):
            raise RequestError("connection_taken")
        with refusing_bad_sdp():
            publisher.declare(offer, request.tracks)
        if connection not in router.publishers:
            self._admit_publisher(request)
            self._start_transport(connection, publisher, offer)
        elif publisher.transport.srtp is not None:
            self._report_connected(connection)  # its screen is back
        router.add_publisher(connection, publisher, time.monotonic())
        self._pipes.add_publisher(request.meeting, publisher, router.lease)
        return write_answer(offer, request.tracks, publisher.transport.restart_ice())

    async def subscribe(self, request: SubscribeRequest) -> str:
        await self._require_libraries()
        router, connection = self._routers[request.meeting], request.connection
        subscriber = router.subscribers.get(connection)
        if subscriber is None:
            self._check_new_subscriber(request)
            slots = [Slot(spec.kind, spec.stream) for spec in request.slots]
            on_closed = partial(self._disconnect, connection)
            subscriber = Subscriber(self.udp, request.party, request.room, slots, on_closed)
            self._admit_subscriber(request)
            router.subscribers[connection] = subscriber
        elif subscriber.party != request.party:
            raise RequestError("connection_taken")
        elif subscriber.transport.srtp is not None:
            self._report_connected(connection)
        return write_offer(subscriber.offered(), subscriber.transport.restart_ice())

    async def accept_answer(self, connection: str, answer: str) -> None:
        description = parse_sdp(answer)
        subscriber = self._subscriber_router(connection).subscribers[connection]
        if connection in self._tasks:
            if not subscriber.transport.has_fingerprint(description):
                raise RequestError("connection_taken")
            return  # an ICE restart
        with refusing_bad_sdp():
            subscriber.accept(description)
        self._start_transport(connection, subscriber, description)

    async def order(self, meeting: str, number: int, policy: Policy) -> bool:
        return self._routers[meeting].order(number, policy, time.monotonic())

    async def switch(self, connection: str, slot: int, source_key: SourceKey | None) -> None:
        self._select(connection, slot, source_key).reconcile(time.monotonic())

    async def record(self, meeting: str, recorder: Recorder | None) -> None:
        self._routers[meeting].record(recorder)

    async def kick(self, connection: str) -> None:
        if self._loading:  # so that it does not overtake the request for this connection
            await self._require_libraries()
        self._disconnect(connection, "kicked")
        await asyncio.gather(*self._closing, return_exceptions=True)

    # Opening and closing transports.

    async def _require_libraries(self) -> None:
        """Load and test aiortc for the first connection. Most councils never have one."""
        self._loading = self._loading or asyncio.create_task(_load_libraries())
        if not self._loading.done():
            await asyncio.wait([self._loading])
        if self._loading.cancelled() or self._loading.exception():
            raise RequestError("media_away")

    def _start_transport(
        self, connection: str, peer: Publisher | Subscriber, description: Description
    ) -> None:
        self._tasks[connection] = asyncio.create_task(self._connect(connection, peer, description))

    async def _connect(
        self, connection: str, peer: Publisher | Subscriber, description: Description
    ) -> None:
        try:
            await peer.transport.connect(description)
        except ConnectionError:
            self._disconnect(connection, "never_came")
            return
        except Exception:  # one peer's input must not end other connections
            log.exception("connection broken")
            self._disconnect(connection, "broken")
            return
        if isinstance(peer, Subscriber):
            peer.on_connected()
            self._routers[self._meetings[connection]].reconcile(time.monotonic())
        self._report_connected(connection)

    def _close(self, connection: str, router: EmbeddedRouter) -> None:
        peer = router.publishers.get(connection) or router.subscribers[connection]
        router.remove(connection, time.monotonic())
        if isinstance(peer, Publisher):
            self._pipes.remove_publisher(peer)
        peer.transport.detach()
        task = self._tasks.pop(connection, None)
        if task is not None and task is not asyncio.current_task():
            task.cancel()
        closing = asyncio.create_task(peer.transport.close())
        self._closing.add(closing)
        closing.add_done_callback(self._closing.discard)

    # Periodic work.

    async def _tick(self) -> None:
        reported_at, full = time.monotonic(), False
        while True:
            await asyncio.sleep(TICK_SECONDS if self._meetings else IDLE_TICK_SECONDS)
            if self._loading and self._loading.done():
                self._loading.result()  # a failed self-test ends the process
            now = time.monotonic()
            for meeting, router in list(self._routers.items()):
                if router.must_expire(now):
                    router.reconcile(now)
                    self._report_expired(meeting)
                router.tick(now)
            self._pipes.tick(now)
            if now - reported_at >= RTCP_SECONDS:
                reported_at, full = now, not full
                self._check_peers(now, full=full)

    def _check_peers(self, now: float, *, full: bool) -> None:
        """Send each peer a keepalive, with `full` also its reports, and drop those timed out."""
        for connection, meeting in list(self._meetings.items()):
            router = self._routers[meeting]
            peer = router.publishers.get(connection) or router.subscribers[connection]
            peer.transport.send_rtcp(_keepalive())
            if full:
                peer.send_reports(now)
            if full and isinstance(peer, Publisher):
                self._report_activity(connection, peer.active_tracks(now))
            if connection not in self._tasks and now - peer.transport.created_at > ANSWER_SECONDS:
                self._disconnect(connection, "never_came")
            elif peer.transport.expired(now):
                self._disconnect(connection, "lost")


async def _load_libraries() -> None:
    # In a thread, because the hub's leases must be renewed meanwhile.
    self_test = await asyncio.to_thread(import_module, "media.transport.self_test")
    await self_test.run()


@cache
def _keepalive() -> bytes:
    return rtcp.receiver_report(LOCAL_SSRC, [])
