"""The embedded engine: passes packets on in this very process, without decoding anything."""

from __future__ import annotations

import asyncio
import logging
import time
from collections import defaultdict
from typing import TYPE_CHECKING, Self

from media.engines.embedded.pipe import PipeTransport
from media.engines.embedded.publisher import Publisher
from media.engines.embedded.router import EmbeddedRouter
from media.engines.embedded.subscriber import Slot, Subscriber
from media.engines.interface import (
    MAX_SLOTS,
    Connected,
    Disconnected,
    EngineEvent,
    LeaseExpired,
    PublishRequest,
    RequestError,
    SubscribeRequest,
    TrackActivity,
)
from media.transport import rtcp, self_test
from media.transport.sdp import BadDescription, Description, parse, write_answer, write_offer
from media.transport.udp import UdpPort
from media.transport.webrtc import LOCAL_SSRC

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping, Sequence
    from pathlib import Path

    from hub.meeting.media.gates import Track
    from hub.meeting.people import Party
    from media.forwarding.policy import Policy
    from media.forwarding.producer import Recorder

log = logging.getLogger("media")
TICK_SECONDS = 0.02  # what was asked for and lost again must not wait for the next picture
IDLE_TICK = 0.2  # without a connection; a province runs dozens of these processes
REPORTING = 0.5  # a device that hears nothing from us for a second looks for another way
ANSWER_SECONDS = 30.0  # how long we wait for the answer to an offer
MAX_CONNECTIONS = 1000
MOST_OF_A_PERSON, MOST_OF_A_ROOM = 8, 64  # devices that receive; the next takes the oldest's place
HERE = rtcp.receiver_report(LOCAL_SSRC, [])


class EmbeddedEngine:
    """The engine; used as a context, it owns its port and its tasks.

    It is the one with the number `share` of those that are `steered` at these sockets.
    """

    def __init__(
        self,
        hosts: Iterable[str],
        port: int,
        on_event: Callable[[EngineEvent], None],
        share: int = 0,
        steered: Sequence[Path] = (),
    ) -> None:
        self._hosts, self._port = tuple(hosts), port
        self._on_event = on_event
        self._routers: defaultdict[str, EmbeddedRouter] = defaultdict(EmbeddedRouter)
        self._meetings: dict[str, str] = {}  # of each connection
        self._tasks: dict[str, asyncio.Task[None]] = {}
        self._leaving: set[asyncio.Task[None]] = set()
        self._comes: dict[str, tuple[bool, bool]] = {}  # of each connection, as was last said
        self._between = PipeTransport(share, steered, self._routers)

    async def __aenter__(self) -> Self:
        """Open the port, unless what is borrowed no longer keeps its contract."""
        await self_test.run()
        self.udp = UdpPort(self._hosts, self._port)
        await self._between.open()
        self.ticker = asyncio.create_task(self._tick())
        return self

    async def __aexit__(self, *raised: object) -> None:
        self.ticker.cancel()
        await self._between.close()
        for connection in list(self._meetings):
            self._part(connection, "stopped")
        await asyncio.gather(self.ticker, *self._leaving, return_exceptions=True)
        self.udp.close()

    @property
    def addresses(self) -> tuple[tuple[str, int], ...]:
        """Where devices reach us."""
        return self.udp.addresses

    # What the hub asks.

    async def publish(self, request: PublishRequest) -> str:
        offer = _parse(request.offer)
        router = self._routers[request.meeting]
        publisher = router.publishers.get(request.connection)
        if publisher is None:
            publisher = self._new_publisher(request)
        elif publisher.party != request.party or not publisher.transport.has_fingerprint(offer):
            raise RequestError("connection_taken")
        new = request.connection not in router.publishers
        try:
            publisher.declare(offer, request.tracks)
        except BadDescription as bad:
            raise RequestError("bad_description") from bad
        if new:
            self._replace(request, router)
            self._meetings[request.connection] = request.meeting
            self._arrive(request.connection, publisher, offer)
        else:
            self._on_event(Connected(request.meeting, request.connection))  # its screen is back
        router.add_publisher(request.connection, publisher, time.monotonic())
        self._between.add_publisher(request.meeting, publisher, router.lease)
        return write_answer(offer, request.tracks, publisher.transport.restart_ice())

    async def subscribe(self, request: SubscribeRequest) -> str:
        router = self._routers[request.meeting]
        subscriber = router.subscribers.get(request.connection)
        if subscriber is None:
            self._refuse_taken(request.connection)
            if not 0 < len(request.slots) <= MAX_SLOTS:
                raise RequestError("too_many_slots")
            slots = [Slot(spec.kind, spec.stream) for spec in request.slots]
            self._make_room(request.party, router)
            gone = self._goodbye(request.connection)
            subscriber = Subscriber(self.udp, request.party, request.room, slots, gone)
            router.add_subscriber(request.connection, subscriber)
            self._meetings[request.connection] = request.meeting
        elif subscriber.party != request.party:
            raise RequestError("connection_taken")
        else:
            self._on_event(Connected(request.meeting, request.connection))
        return write_offer(subscriber.offered(), subscriber.transport.restart_ice())

    async def accept_answer(self, connection: str, answer: str) -> None:
        description = _parse(answer)
        subscriber = self._subscriber(connection)
        if connection in self._tasks:
            if not subscriber.transport.has_fingerprint(description):
                raise RequestError("connection_taken")
            return  # only the way to the device changes
        try:
            subscriber.accept(description)
        except BadDescription as bad:
            raise RequestError("bad_description") from bad
        self._arrive(connection, subscriber, description)

    async def order(self, meeting: str, number: int, policy: Policy) -> bool:
        return self._routers[meeting].order(number, policy, time.monotonic())

    async def switch(
        self, connection: str, slot: int, source_key: tuple[Party, Track] | None
    ) -> None:
        try:
            self._subscriber(connection).select(slot, source_key)
        except ValueError as error:
            raise RequestError("no_such_slot") from error
        self._routers[self._meetings[connection]].reconcile(time.monotonic())

    async def record(self, meeting: str, recorder: Recorder | None) -> None:
        self._routers[meeting].record(recorder)

    def levels(self, meeting: str) -> Mapping[Party, int]:
        return self._routers[meeting].levels(time.monotonic())

    async def kick(self, connection: str) -> None:
        self._part(connection, "kicked")
        await asyncio.gather(*self._leaving, return_exceptions=True)

    # Connections come and go.

    def _new_publisher(self, request: PublishRequest) -> Publisher:
        self._refuse_taken(request.connection)
        return Publisher(self.udp, request.party, self._goodbye(request.connection), time.time)

    def _refuse_taken(self, connection: str) -> None:
        if connection in self._meetings:
            raise RequestError("connection_taken")
        if len(self._meetings) >= MAX_CONNECTIONS:
            raise RequestError("full")

    def _replace(self, request: PublishRequest, router: EmbeddedRouter) -> None:
        """One party sends from one device: the last one that asked."""
        before = router.connection_of(request.party)
        if before is not None:
            self._part(before, "replaced")

    def _make_room(self, party: Party, router: EmbeddedRouter) -> None:
        """Nobody takes all places for themselves."""
        most = MOST_OF_A_PERSON if party.person else MOST_OF_A_ROOM
        own = [name for name, subscriber in router.subscribers.items() if subscriber.party == party]
        if len(own) >= most:
            self._part(own[0], "replaced")

    def _subscriber(self, connection: str) -> Subscriber:
        router = self._routers.get(self._meetings.get(connection, ""))
        subscriber = router.subscribers.get(connection) if router else None
        if subscriber is None:
            raise RequestError("unknown_connection")
        return subscriber

    def _arrive(
        self, connection: str, device: Publisher | Subscriber, description: Description
    ) -> None:
        arriving = self._connect(connection, device, description)
        self._tasks[connection] = asyncio.create_task(arriving)

    async def _connect(
        self, connection: str, device: Publisher | Subscriber, description: Description
    ) -> None:
        try:
            await device.transport.connect(description)
        except ConnectionError:
            self._part(connection, "never_came")
            return
        except Exception:  # what one device does ends its own connection and no other
            log.exception("connection broken")
            self._part(connection, "broken")
            return
        meeting = self._meetings[connection]
        if isinstance(device, Subscriber):
            device.on_connected()
            self._routers[meeting].reconcile(time.monotonic())
        self._on_event(Connected(meeting, connection))

    def _goodbye(self, connection: str) -> Callable[[str], None]:
        return lambda reason: self._part(connection, reason)

    def _part(self, connection: str, reason: str) -> None:
        """Part with a device: nothing of it passes from now on; the good-bye takes its time."""
        meeting = self._meetings.pop(connection, None)
        self._comes.pop(connection, None)
        if meeting is None:
            return
        router = self._routers[meeting]
        device = router.publishers.get(connection) or router.subscribers[connection]
        router.remove(connection, time.monotonic())
        if isinstance(device, Publisher):
            self._between.remove_publisher(device)
        device.transport.detach()
        task = self._tasks.pop(connection, None)
        if task is not None and task is not asyncio.current_task():
            task.cancel()
        leaving = asyncio.create_task(device.transport.close())
        self._leaving.add(leaving)
        leaving.add_done_callback(self._leaving.discard)
        self._on_event(Disconnected(meeting, connection, reason))

    # What has to be done again and again.

    async def _tick(self) -> None:
        reported, whole = time.monotonic(), False
        while True:
            await asyncio.sleep(TICK_SECONDS if self._meetings else IDLE_TICK)
            now = time.monotonic()
            for meeting, router in list(self._routers.items()):
                self._look_after(meeting, router, now)
            self._between.tick(now)
            if now - reported >= REPORTING:
                reported, whole = now, not whole
                self._report(now, whole=whole)

    def _look_after(self, meeting: str, router: EmbeddedRouter, now: float) -> None:
        if router.expire(now):
            log.warning("lease lapsed", extra={"meeting": meeting})
            self._on_event(LeaseExpired(meeting))
        for publisher in router.publishers.values():
            publisher.tick()

    def _report(self, now: float, *, whole: bool) -> None:
        """Tell every device how it stands, or only that we are there."""
        for connection, device in self._devices():
            device.transport.send_rtcp(HERE)
            if whole:
                device.send_reports(now)
            if whole and isinstance(device, Publisher):
                self._say_what_comes(connection, device.activity(now))
            if connection not in self._tasks and now - device.transport.created_at > ANSWER_SECONDS:
                self._part(connection, "never_came")
            elif device.transport.expired(now):
                self._part(connection, "lost")

    def _devices(self) -> list[tuple[str, Publisher | Subscriber]]:
        routers = self._routers.values()
        return [
            *(pair for router in routers for pair in router.publishers.items()),
            *(pair for router in routers for pair in router.subscribers.items()),
        ]

    def _say_what_comes(self, connection: str, comes: tuple[bool, bool]) -> None:
        if comes != self._comes.get(connection, (True, True)):
            self._comes[connection] = comes
            self._on_event(TrackActivity(self._meetings[connection], connection, *comes))


def _parse(text: str) -> Description:
    try:
        return parse(text)
    except BadDescription as bad:
        raise RequestError("bad_description") from bad
