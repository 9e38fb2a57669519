"""Everybody connected to one meeting: who sends, who receives, and what may pass between them."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING

from hub.meeting.media.gates import Track
from media.forwarding.policy import CLOSED, Lease, Policy

if TYPE_CHECKING:
    from hub.meeting.people import Party
    from media.engines.embedded.publisher import Publisher
    from media.engines.embedded.subscriber import Subscriber
    from media.forwarding.pipe_producer import PipeProducer
    from media.forwarding.producer import Producer, Recorder
    from media.forwarding.source import Source

NOWHERE: frozenset[str] = frozenset()


class EmbeddedRouter:
    """One meeting's connections, under the orders of its hubs."""

    def __init__(self) -> None:
        self.lease = Lease()
        self.publishers: dict[str, Publisher] = {}
        self.subscribers: dict[str, Subscriber] = {}
        self._producers: dict[tuple[Party, Track], Producer] = {}
        self._pipe_producers: dict[tuple[Party, Track], PipeProducer] = {}  # from other processes
        self._recorder: Recorder | None = None
        self._policy = CLOSED

    # Who is connected.

    def add_publisher(self, connection: str, publisher: Publisher, now: float) -> None:
        """Let a device publish, with the tracks it has declared by now."""
        self.publishers[connection] = publisher
        for track, producer in publisher.tracks.items():
            self._producers[publisher.party, track] = producer
            producer.recorder = self._recorder
        self.reconcile(now)

    def add_subscriber(self, connection: str, subscriber: Subscriber) -> None:
        self.subscribers[connection] = subscriber

    def connection_of(self, party: Party) -> str | None:
        """Return the connection by which a party publishes."""
        result = (key for key, publisher in self.publishers.items() if publisher.party == party)
        return next(result, None)

    def remove(self, connection: str, now: float) -> None:
        """A device has gone; what it showed stands still, what it received goes nowhere."""
        subscriber = self.subscribers.pop(connection, None)
        if subscriber is not None:
            subscriber.detach_all()
        publisher = self.publishers.pop(connection, None)
        if publisher is None:
            return
        for track, producer in publisher.tracks.items():
            producer.set_gate(NOWHERE, now, now)
            if self._producers.get((publisher.party, track)) is producer:
                del self._producers[publisher.party, track]
        self.reconcile(now)

    def add_pipe_producer(self, source: PipeProducer, now: float) -> None:
        """Let a track be shown that comes by way of another process."""
        if before := self._pipe_producers.get((source.party, source.track)):
            before.set_gate(NOWHERE, now, now)
        self._pipe_producers[source.party, source.track] = source
        self.reconcile(now)

    def remove_pipe_producer(self, source: PipeProducer, now: float) -> None:
        """Show a track no more that came by way of another process."""
        source.set_gate(NOWHERE, now, now)
        if self._pipe_producers.get((source.party, source.track)) is source:
            del self._pipe_producers[source.party, source.track]
        self.reconcile(now)

    # What passes.

    def order(self, number: int, policy: Policy, now: float) -> bool:
        """Let this pass and nothing else; False if a later order is known."""
        taken = self.lease.renew(number, policy, now)
        if taken:
            self.reconcile(now)
        return taken

    def expire(self, now: float) -> bool:
        """Close everything where no order holds any more; say whether this has just happened."""
        if self._policy is CLOSED or not self.lease.expired(now):
            return False
        self.reconcile(now)
        return True

    def reconcile(self, now: float) -> None:
        """Bring gates and slots in line with the orders and with who is there."""
        policy = self.lease.policy_at(now)
        rooms: dict[tuple[Party, Track], set[str]] = defaultdict(set)
        for gate in policy.open:
            rooms[gate.party, gate.track].add(gate.room)
        for key, producer in self._producers.items():
            producer.set_gate(frozenset(rooms[key]), now, self.lease.until)
        for key, source in self._pipe_producers.items():
            source.apply_order(frozenset(rooms[key]), now, self.lease.until, self.lease.number)
        for subscriber in self.subscribers.values():
            for slot in subscriber.slots:
                slot.set_wanted(self._source(slot.selected) if slot.selected else None)
            subscriber.reconcile(policy, now)
        self._policy = policy

    def _source(self, wish: tuple[Party, Track]) -> Source | None:
        return self._producers.get(wish) or self._pipe_producers.get(wish)

    # What is known of it.

    def record(self, recorder: Recorder | None) -> None:
        """Hand what passes to a recorder as well."""
        self._recorder = recorder
        for producer in self._producers.values():
            producer.recorder = recorder

    def levels(self, now: float) -> dict[Party, int]:
        """Return how loud the open voices are."""
        return {
            party: producer.level.at(now)
            for (party, track), producer in self._producers.items()
            if track is Track.VOICE and producer.rooms
        }
