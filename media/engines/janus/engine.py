"""The Janus engine: asks one or more Janus servers for what the embedded one does by itself."""

from __future__ import annotations

import asyncio
import logging
import time
import zlib
from typing import TYPE_CHECKING, Self, TypeVar

from media.engines.interface import (
    MAX_SLOTS,
    EngineEvent,
    LeaseExpired,
    PublishRequest,
    RequestError,
    SubscribeRequest,
)
from media.engines.janus.client import JanusClient, JanusError
from media.engines.janus.config import SESSION_TIMEOUT_SECONDS
from media.engines.janus.connections import Connection, Connections
from media.engines.janus.publisher import JanusPublisher
from media.engines.janus.router import JanusRouter
from media.engines.janus.rtp_forward import RtpForwardPort
from media.engines.janus.subscriber import JanusSubscriber
from media.engines.janus.videoroom import VideoRoom
from media.transport.sdp import BadDescription, parse

if TYPE_CHECKING:
    from collections.abc import Callable, Coroutine, Mapping

    from hub.meeting.media.gates import Track
    from hub.meeting.people import Party
    from media.engines.janus.servers import JanusServers
    from media.forwarding.policy import Policy
    from media.forwarding.producer import Recorder
    from media.transport.sdp import Description

log = logging.getLogger("media")
T = TypeVar("T")
TICK_SECONDS = 0.05
STARTUP_SECONDS = 3.0  # a Janus that is just being started is waited for so long
MAX_CONNECTIONS = 1000
TEARDOWN_SECONDS = (
    SESSION_TIMEOUT_SECONDS + 3.0
)  # after so long a Janus that hears nothing from us has ended everything
SDP_ERROR_CODES = frozenset({437, 438, 465, 467, 468})


class JanusEngine:
    """The engine; used as a context, it owns its lines and its tasks."""

    def __init__(self, servers: JanusServers, on_event: Callable[[EngineEvent], None]) -> None:
        self._servers, self._on_event = servers, on_event
        self.clients: list[JanusClient] = []
        self._rtp_ports: dict[JanusClient, RtpForwardPort] = {}
        self._routers: dict[str, JanusRouter] = {}
        self._connections = Connections(on_event)
        self._tasks: list[asyncio.Task[None]] = []
        self._publishing = asyncio.Lock()

    async def __aenter__(self) -> Self:
        """Prepare every server and begin to look for it; none needs to be there already."""
        for url, secret in self._servers.prepare():
            self.clients.append(JanusClient(url, secret, self._on_lost))
        self._rtp_ports = {client: RtpForwardPort() for client in self.clients}
        self._tasks = [asyncio.create_task(client.run()) for client in self.clients]
        self._tasks += [asyncio.create_task(process.run()) for process in self._servers.processes]
        self.ticker = asyncio.create_task(self._tick())
        return self

    async def __aexit__(self, *raised: object) -> None:
        self.ticker.cancel()
        for connection in list(self._connections.known):
            self._connections.part(connection, "stopped")
        await asyncio.gather(self.ticker, return_exceptions=True)
        await asyncio.gather(*(router.destroy() for router in self._routers.values()))
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        for port in self._rtp_ports.values():
            port.close()
        self._servers.close()

    @property
    def addresses(self) -> tuple[tuple[str, int], ...]:
        """Where devices reach Janus: each finds its own port in what it is answered."""
        return self._servers.addresses

    # What the hub asks.

    async def publish(self, request: PublishRequest) -> str:
        offer = _parse(request.offer)
        async with self._publishing:
            return await self._publish(request, offer)

    async def _publish(self, request: PublishRequest, offer: Description) -> str:
        router, name = self._exchange(request.meeting), request.connection
        publisher = router.publishers.get(name)
        if publisher is not None:
            if publisher.party != request.party or publisher.fingerprint != offer.fingerprint:
                raise RequestError("connection_taken")
            answer = await _agreed(publisher.publish(offer, request.offer, request.tracks))
            self._connections.back(name)
        else:
            self._refuse_taken(name)
            room = await self._room(request.meeting, router)
            publisher = JanusPublisher(room, request.party, self._connections.hearing(name))
            answer = await self._begun(
                publisher, publisher.publish(offer, request.offer, request.tracks)
            )
            before = router.connection_of(request.party)
            if before is not None:
                self._connections.part(before, "replaced")
            self._connections.add(name, Connection(request.meeting, router, publisher))
            router.publishers[name] = publisher
        await router.update_forwarders()
        await router.reconcile()
        return answer

    async def subscribe(self, request: SubscribeRequest) -> str:
        router, name = self._exchange(request.meeting), request.connection
        subscriber = router.subscribers.get(name)
        if subscriber is not None:
            if subscriber.party != request.party:
                raise RequestError("connection_taken")
            offer = await _agreed(subscriber.offer())
            self._connections.back(name)
            return offer
        self._refuse_taken(name)
        if not 0 < len(request.slots) <= MAX_SLOTS:
            raise RequestError("too_many_slots")
        room = await self._room(request.meeting, router)
        hearing = self._connections.hearing(name)
        subscriber = JanusSubscriber(room, request.party, request.room, request.slots, hearing)
        offer = await self._begun(subscriber, subscriber.offer())
        self._refuse_taken(name)
        self._connections.add(name, Connection(request.meeting, router, subscriber))
        router.subscribers[name] = subscriber
        return offer

    async def accept_answer(self, connection: str, answer: str) -> None:
        description = _parse(answer)
        known, subscriber = self._receiving(connection)
        if subscriber.answered and subscriber.fingerprint != description.fingerprint:
            raise RequestError("connection_taken")
        if not subscriber.answered:
            known.await_connect()
        await _agreed(subscriber.accept(description, answer))
        await known.router.reconcile()

    async def order(self, meeting: str, number: int, policy: Policy) -> bool:
        return await self._exchange(meeting).order(number, policy)

    async def switch(
        self, connection: str, slot: int, source_key: tuple[Party, Track] | None
    ) -> None:
        known, subscriber = self._receiving(connection)
        try:
            subscriber.select(slot, source_key)
        except ValueError as error:
            raise RequestError("no_such_slot") from error
        await known.router.reconcile()

    async def record(self, meeting: str, recorder: Recorder | None) -> None:
        await self._exchange(meeting).record(recorder)

    def levels(self, meeting: str) -> Mapping[Party, int]:
        return self._exchange(meeting).levels(time.monotonic())

    async def kick(self, connection: str) -> None:
        known = self._connections.known.get(connection)
        self._connections.part(connection, "kicked")
        if known is not None:
            await known.router.wait_closed()

    # Where a meeting is, and who is connected.

    def _exchange(self, meeting: str) -> JanusRouter:
        return self._routers.setdefault(meeting, JanusRouter())

    async def _room(self, meeting: str, router: JanusRouter) -> VideoRoom:
        """Return the meeting's room, always at the same Janus; raise Turned where it is away."""
        client = self.clients[zlib.crc32(meeting.encode()) % len(self.clients)]
        try:
            async with asyncio.timeout(STARTUP_SECONDS):
                await client.connected.wait()
        except TimeoutError:
            raise RequestError("media_away") from None
        rtp_port = self._rtp_ports[client]
        if not rtp_port.port:
            await rtp_port.open(client.local_host)
        room = router.rooms.setdefault(client, VideoRoom(client, rtp_port))
        await _agreed(room.open())
        return room

    def _refuse_taken(self, connection: str) -> None:
        if connection in self._connections.known:
            raise RequestError("connection_taken")
        if len(self._connections.known) >= MAX_CONNECTIONS:
            raise RequestError("full")

    def _receiving(self, connection: str) -> tuple[Connection, JanusSubscriber]:
        known = self._connections.known.get(connection)
        if known is None or not isinstance(known.peer, JanusSubscriber):
            raise RequestError("unknown_connection")
        return known, known.peer

    async def _begun(
        self, device: JanusPublisher | JanusSubscriber, work: Coroutine[None, None, str]
    ) -> str:
        """Return what comes of a first agreement; where nothing does, nothing is left of it."""
        try:
            return await _agreed(work)
        except RequestError:
            await device.close()
            raise

    async def _on_lost(self, client: JanusClient) -> None:
        """Take note that a Janus can't be reached: what it may still do ends by itself."""
        self._connections.lost(client)
        self._rtp_ports[client].close()
        for router in self._routers.values():
            if router.rooms.pop(client, None) is not None:
                router.suspend_confirmations(TEARDOWN_SECONDS)

    # What has to be done again and again.

    async def _tick(self) -> None:
        while True:
            await asyncio.sleep(TICK_SECONDS)
            now = time.monotonic()
            self._connections.look_after(now)
            meetings = list(self._routers.items())
            await asyncio.gather(*(self._look_after(*meeting, now) for meeting in meetings))

    async def _look_after(self, meeting: str, router: JanusRouter, now: float) -> None:
        router.tick(now)
        if await router.expire(now):
            log.warning("lease lapsed", extra={"meeting": meeting})
            self._on_event(LeaseExpired(meeting))


def _parse(text: str) -> Description:
    try:
        return parse(text)
    except BadDescription as bad:
        raise RequestError("bad_description") from bad


async def _agreed(work: Coroutine[None, None, T]) -> T:
    """Return what comes of asking Janus; raise Turned where it won't."""
    try:
        return await work
    except BadDescription as bad:
        raise RequestError("bad_description") from bad
    except JanusError as error:
        log.warning("janus objects", extra={"reason": str(error)})
        raise RequestError(
            "bad_description" if error.code in SDP_ERROR_CODES else "broken"
        ) from error
