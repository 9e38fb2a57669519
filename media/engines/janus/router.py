"""The Janus engine's router: enforces one meeting's policy by requests to Janus."""

import asyncio
import time
from collections.abc import Coroutine, Iterable
from typing import TYPE_CHECKING

from media.engines.interface import RequestError
from media.engines.janus.client import JanusClient, JanusError
from media.engines.janus.subscriber import JanusSubscriber, Slot
from media.engines.janus.videoroom import VideoRoom
from media.engines.router import Router
from media.forwarding.policy import NO_ROOMS, Policy, SourceKey

if TYPE_CHECKING:
    from media.engines.janus.publisher import JanusPublisher, Stream
    from media.forwarding.producer import Producer, Recorder

DRAIN_SECONDS = 0.02  # for packets that Janus had queued before a mute


class JanusRouter(Router["JanusPublisher", "JanusSubscriber"]):
    """One meeting's peers in Janus.

    A packet passes only if its stream is unmuted and a slot is switched to it. Both start closed,
    and a cut closes both.
    """

    def __init__(self) -> None:
        super().__init__()
        self.rooms: dict[JanusClient, VideoRoom] = {}
        self._forward_pending = False
        self._lock = asyncio.Lock()
        self._closing: set[asyncio.Task[None]] = set()
        self._reconciling: asyncio.Task[None] | None = None
        self._unconfirmed_until = float("-inf")

    # Peers.

    def remove(self, connection: str) -> None:
        """Remove a peer, and detach its streams from all slots."""
        self.subscribers.pop(connection, None)
        publisher = self.publishers.pop(connection, None)
        if publisher is None:
            return
        now = time.monotonic()
        for stream in publisher.streams.values():
            stream.producer.set_gate(NO_ROOMS, now, now)
        for subscriber in self.subscribers.values():
            for slot in subscriber.slots:
                if slot.source is not None and slot.source.publisher is publisher:
                    slot.source = None

    def close(self, peer: JanusPublisher | JanusSubscriber) -> None:
        """Start to close a peer. `reconcile` waits until Janus has confirmed it."""
        closing = asyncio.create_task(peer.close())
        self._closing.add(closing)
        closing.add_done_callback(self._closing.discard)

    def on_connected(self, peer: JanusPublisher | JanusSubscriber) -> None:
        """Mark a peer as connected, and feed the slots that wait for it."""
        peer.connected = True
        self._reconciling = asyncio.create_task(self._reconcile_after(self._reconciling))

    async def _reconcile_after(self, before: asyncio.Task[None] | None) -> None:
        if before is not None:
            await asyncio.gather(before, return_exceptions=True)
        await self.reconcile()

    async def wait_closed(self) -> None:
        """Wait until all removed peers are closed."""
        await asyncio.gather(*self._closing)

    async def destroy(self) -> None:
        """Destroy the meeting's VideoRooms."""
        if self._reconciling is not None:
            await asyncio.gather(self._reconciling, return_exceptions=True)
        await self.wait_closed()
        await asyncio.gather(*(room.close() for room in self.rooms.values()))

    def suspend_confirmations(self, seconds: float) -> None:
        """Confirm no order for a while: an unreachable Janus may still be forwarding."""
        self._unconfirmed_until = max(self._unconfirmed_until, time.monotonic() + seconds)

    # The policy.

    async def order(self, number: int, policy: Policy) -> bool:
        """Enforce a policy. Return True once Janus has confirmed it."""
        if not self.lease.renew(number, policy, time.monotonic()):
            return False
        return await self.reconcile() and time.monotonic() > self._unconfirmed_until

    async def reconcile(self) -> bool:
        """Update all gates and slots from the policy and the current peers.

        Gates are closed before any is opened. Return False if Janus has not confirmed a closing.
        """
        async with self._lock:
            now = time.monotonic()
            policy = self.lease.policy_at(now)
            self._set_local_gates(policy, now)
            confirmed = await self._close_gates(policy)
            await self.wait_closed()
            if confirmed:
                await self._open_gates(policy)
            if self._forward_pending:
                await self.update_forwarders()
            self._policy = policy
            return confirmed

    def _set_local_gates(self, policy: Policy, now: float) -> None:
        """Set the gates of our own copies, which feed the recorder and the audio levels."""
        rooms = policy.rooms_by_source()
        for stream in self._streams():
            stream.producer.set_gate(rooms.get(_key(stream), NO_ROOMS), now, self.lease.until)

    async def _close_gates(self, policy: Policy) -> bool:
        work: list[tuple[JanusClient, Coroutine[None, None, None]]] = [
            (stream.publisher.videoroom.client, stream.set_open(on=False))
            for stream in self._streams()
            if stream.open and not stream.producer.rooms
        ]
        for subscriber in self.subscribers.values():
            cleared: dict[Slot, Stream | None] = {
                slot: None
                for slot in subscriber.slots
                if slot.source is not None
                and not (slot.selected and _may(subscriber, slot.source, policy))
            }
            if cleared:
                work.append((subscriber.videoroom.client, subscriber.switch(cleared)))
        if not work:
            return True
        done = await asyncio.gather(*(entry for _, entry in work), return_exceptions=True)
        await asyncio.sleep(DRAIN_SECONDS)
        unconfirmed = {
            client for (client, _), outcome in zip(work, done, strict=True) if _failed(outcome)
        }
        for client in unconfirmed:
            client.abort()  # ends the session with all its peers
        return not unconfirmed

    async def _open_gates(self, policy: Policy) -> None:
        muted = (stream for stream in self._streams() if not stream.open and stream.producer.rooms)
        opened = await asyncio.gather(
            *(stream.set_open(on=True) for stream in muted), return_exceptions=True
        )
        live = {_key(stream): stream for stream in self._streams() if stream.publisher.connected}
        switches = []
        for subscriber in self.subscribers.values():
            wanted = {slot: live.get(slot.selected) for slot in subscriber.slots if slot.selected}
            changes: dict[Slot, Stream | None] = {
                slot: stream
                for slot, stream in wanted.items()
                if stream is not None
                and stream is not slot.source
                and _may(subscriber, stream, policy)
            }
            if changes and subscriber.answered:
                switches.append(subscriber.switch(changes))
        for outcome in (*opened, *await asyncio.gather(*switches, return_exceptions=True)):
            _failed(outcome)  # retried with the next order

    def _streams(self) -> Iterable[Stream]:
        return [
            stream
            for publisher in self.publishers.values()
            for stream in publisher.streams.values()
        ]

    def producers(self) -> Iterable[Producer]:
        return [stream.producer for stream in self._streams()]

    # Recording.

    async def record(self, recorder: Recorder | None) -> None:
        """Set or remove the recorder of all streams."""
        self._recorder = recorder
        await self.update_forwarders()

    async def update_forwarders(self) -> None:
        """Start and stop `rtp_forward` as needed. A failure is retried with the next order."""
        work = (publisher.record(self._recorder) for publisher in list(self.publishers.values()))
        done = await asyncio.gather(*work, return_exceptions=True)
        failed = [_failed(entry) for entry in done]
        self._forward_pending = any(failed)


def _key(stream: Stream) -> SourceKey:
    return stream.publisher.party, stream.track


def _may(subscriber: JanusSubscriber, stream: Stream, policy: Policy) -> bool:
    """Return whether the policy lets a subscriber have a stream of its own VideoRoom."""
    together = subscriber.videoroom is stream.publisher.videoroom
    return together and stream.producer.may_reach(subscriber.party, subscriber.room, policy)


def _failed(outcome: BaseException | None) -> bool:
    """Return whether a request failed. Raise an unexpected exception."""
    if outcome is not None and not isinstance(outcome, (RequestError, JanusError)):
        raise outcome
    return outcome is not None
