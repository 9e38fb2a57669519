"""What both engines keep for one meeting: its lease, publishers and subscribers."""

from abc import ABC, abstractmethod
from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, Protocol

from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from media.forwarding.policy import CLOSED, Lease, SourceKey

if TYPE_CHECKING:
    from media.forwarding.producer import Producer, Recorder


class SelectableSlot(Protocol):
    kind: str
    selected: SourceKey | None


class PublisherLike(Protocol):
    party: Party


class SubscriberLike(Protocol):
    party: Party

    @property
    def slots(self) -> Sequence[SelectableSlot]: ...


class Router[P: PublisherLike, S: SubscriberLike](ABC):
    """One meeting's peers, by connection name. A subclass enforces the lease's policy."""

    def __init__(self) -> None:
        self.lease = Lease()
        self.publishers: dict[str, P] = {}
        self.subscribers: dict[str, S] = {}
        self._recorder: Recorder | None = None
        self._policy = CLOSED  # the one last enforced

    @abstractmethod
    def producers(self) -> Iterable[Producer]:
        """Return the tracks that this process receives from publishers."""

    def must_expire(self, now: float) -> bool:
        """Return whether the lease has run out while a policy is still enforced."""
        return self._policy is not CLOSED and self.lease.expired(now)

    def levels(self, now: float) -> dict[Party, int]:
        """Return the audio level of each open voice."""
        return {
            producer.party: producer.level.at(now)
            for producer in self.producers()
            if producer.track is Track.VOICE and producer.rooms
        }

    def tick(self, now: float) -> None:
        """Send the key frame requests and NACKs that are due."""
        for producer in self.producers():
            producer.tick(now)
