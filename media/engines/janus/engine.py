"""The Janus engine: controls VideoRooms on one or more Janus servers."""

import asyncio
import logging
import time
import zlib
from collections.abc import Callable, Coroutine
from functools import partial
from typing import Self

from media.engines.base import BaseEngine, parse_sdp, refusing_bad_sdp
from media.engines.interface import (
    EngineEvent,
    PublishRequest,
    RequestError,
    SubscribeRequest,
)
from media.engines.janus.client import JanusClient, JanusError, Json
from media.engines.janus.config import SESSION_TIMEOUT_SECONDS
from media.engines.janus.liveness import Liveness
from media.engines.janus.proxy import JanusProxy
from media.engines.janus.publisher import JanusPublisher
from media.engines.janus.router import JanusRouter
from media.engines.janus.rtp_forward import RtpForwardPort
from media.engines.janus.servers import JanusServers
from media.engines.janus.subscriber import JanusSubscriber
from media.engines.janus.videoroom import VideoRoom
from media.forwarding.policy import Policy, SourceKey
from media.forwarding.producer import Recorder
from media.transport.sdp import Description
from media.transport.udp import UdpPort

log = logging.getLogger("media")
TICK_SECONDS = 0.05
STARTUP_SECONDS = 3.0  # how long a request waits for a Janus that is starting
TEARDOWN_SECONDS = SESSION_TIMEOUT_SECONDS + 3.0  # until a lost Janus has surely ended our session
SDP_ERROR_CODES = frozenset({437, 438, 465, 467, 468})


class JanusEngine(BaseEngine[JanusRouter]):
    """An `Engine` and async context manager that owns its Janus sessions and its tasks.

    With `udp`, peers can also reach Janus at that port's announced address. The engine closes it.
    """

    def __init__(
        self,
        servers: JanusServers,
        on_event: Callable[[EngineEvent], None],
        udp: UdpPort | None = None,
    ) -> None:
        super().__init__(JanusRouter, on_event)
        self.udp = udp
        self._proxies: dict[str, JanusProxy] = {}  # by connection
        self._servers = servers
        self.clients: list[JanusClient] = []
        self._rtp_ports: dict[JanusClient, RtpForwardPort] = {}
        self._liveness: dict[str, Liveness] = {}  # by connection
        self._tasks: list[asyncio.Task[None]] = []
        self._publishing = asyncio.Lock()

    async def __aenter__(self) -> Self:
        """Start the managed servers and begin to connect. None needs to be running yet."""
        for url, secret in self._servers.prepare():
            self.clients.append(JanusClient(url, secret, self._on_lost))
        self._rtp_ports = {client: RtpForwardPort() for client in self.clients}
        self._tasks = [asyncio.create_task(client.run()) for client in self.clients]
        self._tasks += [asyncio.create_task(process.run()) for process in self._servers.processes]
        self.ticker = asyncio.create_task(self._tick())
        return self

    async def __aexit__(self, *raised: object) -> None:
        self.ticker.cancel()
        self._disconnect_all()
        await asyncio.gather(self.ticker, return_exceptions=True)
        await asyncio.gather(*(router.destroy() for router in self._routers.values()))
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        for port in self._rtp_ports.values():
            port.close()
        if self.udp is not None:
            self.udp.close()
        self._servers.close()

    @property
    def addresses(self) -> tuple[tuple[str, int], ...]:
        """Janus's addresses, with the first port of its range. Each peer's SDP has its own."""
        return self._servers.addresses

    # Requests from the hub.

    async def publish(self, request: PublishRequest) -> str:
        offer = parse_sdp(request.offer)
        async with self._publishing:
            return await self._publish(request, offer)

    async def _publish(self, request: PublishRequest, offer: Description) -> str:
        router, connection = self._routers[request.meeting], request.connection
        publisher = router.publishers.get(connection)
        if publisher is not None:
            if publisher.party != request.party or publisher.fingerprint != offer.fingerprint:
                raise RequestError("connection_taken")
            answer = await _call(publisher.publish(offer, request.offer, request.tracks))
            if publisher.connected:
                self._report_connected(connection)
        else:
            self._check_new(connection)
            videoroom = await self._videoroom(request.meeting)
            on_event = partial(self._on_janus_event, connection)
            publisher = JanusPublisher(videoroom, request.party, on_event)
            negotiation = publisher.publish(offer, request.offer, request.tracks)
            answer = await _call_or_close(publisher, negotiation)
            self._admit_publisher(request)
            self._liveness[connection] = Liveness(publisher)
            router.publishers[connection] = publisher
        await router.update_forwarders()
        await router.reconcile()
        return self._announce(connection, answer)

    async def subscribe(self, request: SubscribeRequest) -> str:
        router, connection = self._routers[request.meeting], request.connection
        subscriber = router.subscribers.get(connection)
        if subscriber is not None:
            if subscriber.party != request.party:
                raise RequestError("connection_taken")
            offer = await _call(subscriber.offer())
            if subscriber.connected:
                self._report_connected(connection)
        else:
            self._check_new_subscriber(request)
            videoroom = await self._videoroom(request.meeting)
            on_event = partial(self._on_janus_event, connection)
            party, room = request.party, request.room
            subscriber = JanusSubscriber(videoroom, party, room, request.slots, on_event)
            offer = await _call_or_close(subscriber, subscriber.offer())
            self._check_new(connection)  # another request may have taken the name meanwhile
            self._admit_subscriber(request)
            self._liveness[connection] = Liveness(subscriber)
            router.subscribers[connection] = subscriber
        return self._announce(connection, offer)

    async def accept_answer(self, connection: str, answer: str) -> None:
        description = parse_sdp(answer)
        router = self._subscriber_router(connection)
        subscriber = router.subscribers[connection]
        if subscriber.answered and subscriber.fingerprint != description.fingerprint:
            raise RequestError("connection_taken")
        if not subscriber.answered:
            self._liveness[connection].on_answer()
        await _call(subscriber.accept(description, answer))
        await router.reconcile()

    async def order(self, meeting: str, number: int, policy: Policy) -> bool:
        return await self._routers[meeting].order(number, policy)

    async def switch(self, connection: str, slot: int, source_key: SourceKey | None) -> None:
        await self._select(connection, slot, source_key).reconcile()

    async def record(self, meeting: str, recorder: Recorder | None) -> None:
        await self._routers[meeting].record(recorder)

    async def kick(self, connection: str) -> None:
        meeting = self._meetings.get(connection)
        self._disconnect(connection, "kicked")
        if meeting is not None:
            await self._routers[meeting].wait_closed()

    async def _videoroom(self, meeting: str) -> VideoRoom:
        """Return the meeting's VideoRoom, always on the same Janus, or raise RequestError."""
        client = self.clients[zlib.crc32(meeting.encode()) % len(self.clients)]
        try:
            async with asyncio.timeout(STARTUP_SECONDS):
                await client.connected.wait()
        except TimeoutError:
            raise RequestError("media_away") from None
        rtp_port = self._rtp_ports[client]
        if not rtp_port.port:
            await rtp_port.open(client.local_host)
        videoroom = self._routers[meeting].rooms.setdefault(client, VideoRoom(client, rtp_port))
        await _call(videoroom.open())
        return videoroom

    def _announce(self, connection: str, description: str) -> str:
        """Return Janus's SDP, with the announced address if there is one."""
        if self.udp is None or connection not in self._meetings:
            return description
        return self._proxies.setdefault(connection, JanusProxy(self.udp)).announce(description)

    def _close(self, connection: str, router: JanusRouter) -> None:
        if proxy := self._proxies.pop(connection, None):
            proxy.close()
        router.remove(connection)
        router.close(self._liveness.pop(connection).peer)

    # Events from Janus.

    def _on_janus_event(self, connection: str, message: Json) -> None:
        liveness, kind = self._liveness.get(connection), message.get("janus")
        if liveness is None:
            return
        if kind == "webrtcup" and not liveness.peer.connected:
            self._routers[self._meetings[connection]].on_connected(liveness.peer)
            self._report_connected(connection)
        elif kind == "media":
            liveness.on_media(str(message.get("mid")), receiving=bool(message.get("receiving")))
        elif kind in ("hangup", "detached"):
            self._disconnect(connection, liveness.hangup_reason(str(message.get("reason", ""))))

    async def _on_lost(self, client: JanusClient) -> None:
        """Drop the peers of an unreachable Janus, which ends our session by itself."""
        for connection, liveness in list(self._liveness.items()):
            if liveness.peer.videoroom.client is client:
                self._disconnect(connection, "lost")
        self._rtp_ports[client].close()
        for router in self._routers.values():
            if router.rooms.pop(client, None) is not None:
                router.suspend_confirmations(TEARDOWN_SECONDS)

    # Periodic work.

    async def _tick(self) -> None:
        while True:
            await asyncio.sleep(TICK_SECONDS)
            now = time.monotonic()
            self._check_peers(now)
            await asyncio.gather(*(self._tick_router(meeting, now) for meeting in self._routers))

    def _check_peers(self, now: float) -> None:
        for connection, liveness in list(self._liveness.items()):
            if reason := liveness.timeout_reason(now):
                self._disconnect(connection, reason)
            elif (active := liveness.active_tracks(now)) is not None:
                self._report_activity(connection, active)

    async def _tick_router(self, meeting: str, now: float) -> None:
        router = self._routers[meeting]
        router.tick(now)
        if router.must_expire(now):
            await router.reconcile()
            self._report_expired(meeting)


async def _call[T](request: Coroutine[None, None, T]) -> T:
    """Await a request to Janus, and turn its errors into RequestError."""
    try:
        with refusing_bad_sdp():
            return await request
    except JanusError as error:
        log.warning("janus objects", extra={"reason": str(error)})
        reason = "bad_description" if error.code in SDP_ERROR_CODES else "broken"
        raise RequestError(reason) from error


async def _call_or_close(
    peer: JanusPublisher | JanusSubscriber, negotiation: Coroutine[None, None, str]
) -> str:
    """Await a peer's first negotiation, and release its handle if that fails."""
    try:
        return await _call(negotiation)
    except RequestError:
        await peer.close()
        raise
