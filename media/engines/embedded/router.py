"""The built-in engine's router: one meeting's producers and subscribers."""

from collections.abc import Iterable

from media.engines.embedded.publisher import Publisher
from media.engines.embedded.subscriber import Subscriber
from media.engines.router import Router
from media.forwarding.pipe_producer import PipeProducer
from media.forwarding.policy import NO_ROOMS, Policy, SourceKey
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

    # Peers and tracks.

    def add_publisher(self, connection: str, publisher: Publisher, now: float) -> None:
        """Add a publisher, or the tracks that it has declared since."""
        self.publishers[connection] = publisher
        for track, producer in publisher.tracks.items():
            self._producers[publisher.party, track] = producer
            producer.recorder = self._recorder
        self.reconcile(now)

    def remove(self, connection: str, now: float) -> None:
        """Remove a peer, and detach its tracks or slots."""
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
        """Add a track from another process."""
        if before := self._pipe_producers.get((source.party, source.track)):
            before.set_gate(NO_ROOMS, now, now)
        self._pipe_producers[source.party, source.track] = source
        self.reconcile(now)

    def remove_pipe_producer(self, source: PipeProducer, now: float) -> None:
        """Remove a track from another process."""
        source.set_gate(NO_ROOMS, now, now)
        if self._pipe_producers.get((source.party, source.track)) is source:
            del self._pipe_producers[source.party, source.track]
        self.reconcile(now)

    # The policy.

    def order(self, number: int, policy: Policy, now: float) -> bool:
        """Enforce a policy. Return False if a later order is known."""
        taken = self.lease.renew(number, policy, now)
        if taken:
            self.reconcile(now)
        return taken

    def reconcile(self, now: float) -> None:
        """Update all gates and slots from the policy and the current peers."""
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

    # Recording.

    def record(self, recorder: Recorder | None) -> None:
        """Set or remove the recorder of all tracks."""
        self._recorder = recorder
        for producer in self._producers.values():
            producer.recorder = recorder
