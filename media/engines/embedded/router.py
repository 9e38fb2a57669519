"""Everybody connected to one meeting: who sends, who receives, and what may pass between them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from media.engines.embedded.publisher import Publisher
from media.engines.embedded.subscriber import Subscriber
from media.engines.router import Router
from media.forwarding.policy import NO_ROOMS

if TYPE_CHECKING:
    from collections.abc import Iterable

    from media.forwarding.pipe_producer import PipeProducer
    from media.forwarding.policy import Policy, SourceKey
    from media.forwarding.producer import Producer, Recorder
    from media.forwarding.source import Source


class EmbeddedRouter(Router[Publisher, Subscriber]):
    """Connects one meeting's producers to its subscribers' slots, as the policy allows."""

    def __init__(self) -> None:
        super().__init__()
        self._producers: dict[SourceKey, Producer] = {}
        self._pipe_producers: dict[SourceKey, PipeProducer] = {}  # from other processes

    def producers(self) -> Iterable[Producer]:
        return self._producers.values()

    # Who is connected.

    def add_publisher(self, connection: str, publisher: Publisher, now: float) -> None:
        """Let a device publish, with the tracks it has declared by now."""
        self.publishers[connection] = publisher
        for track, producer in publisher.tracks.items():
            self._producers[publisher.party, track] = producer
            producer.recorder = self._recorder
        self.reconcile(now)

    def remove(self, connection: str, now: float) -> None:
        """A device has gone; what it showed stands still, what it received goes nowhere."""
        subscriber = self.subscribers.pop(connection, None)
        if subscriber is not None:
            subscriber.detach_all()
        publisher = self.publishers.pop(connection, None)
        if publisher is None:
            return
        for track, producer in publisher.tracks.items():
            producer.set_gate(NO_ROOMS, now, now)
            if self._producers.get((publisher.party, track)) is producer:
                del self._producers[publisher.party, track]
        self.reconcile(now)

    def add_pipe_producer(self, source: PipeProducer, now: float) -> None:
        """Let a track be shown that comes by way of another process."""
        if before := self._pipe_producers.get((source.party, source.track)):
            before.set_gate(NO_ROOMS, now, now)
        self._pipe_producers[source.party, source.track] = source
        self.reconcile(now)

    def remove_pipe_producer(self, source: PipeProducer, now: float) -> None:
        """Show a track no more that came by way of another process."""
        source.set_gate(NO_ROOMS, now, now)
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

    def reconcile(self, now: float) -> None:
        """Bring gates and slots in line with the orders and with who is there."""
        policy = self.lease.policy_at(now)
        rooms = policy.rooms_by_source()
        for key, producer in self._producers.items():
            producer.set_gate(rooms.get(key, NO_ROOMS), now, self.lease.until)
        for key, source in self._pipe_producers.items():
            source.apply_order(rooms.get(key, NO_ROOMS), now, self.lease.until, self.lease.number)
        for subscriber in self.subscribers.values():
            for slot in subscriber.slots:
                slot.set_wanted(self._source(slot.selected) if slot.selected else None)
            subscriber.reconcile(policy, now)
        self._policy = policy

    def _source(self, key: SourceKey) -> Source | None:
        return self._producers.get(key) or self._pipe_producers.get(key)

    # What is known of it.

    def record(self, recorder: Recorder | None) -> None:
        """Hand what passes to a recorder as well."""
        self._recorder = recorder
        for producer in self._producers.values():
            producer.recorder = recorder
