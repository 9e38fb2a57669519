"""A meeting's forwarding policy, and the lease under which it holds.

A hub's order carries the whole policy and its journal number. An older order changes nothing. Each
holds for LEASE_SECONDS; without a renewal, every gate closes.
"""

from msgspec import Struct

from hub.meeting.media.gates import Gate, Track
from hub.meeting.media.recording import Recorded
from hub.meeting.people import Party

LEASE_SECONDS = 2.0
RENEW_SECONDS = 0.5  # how often hubs renew an order

SourceKey = tuple[Party, Track]
NO_ROOMS: frozenset[str] = frozenset()


class Policy(Struct, frozen=True):
    """The open gates, the parties that may receive, and what is recorded."""

    open: frozenset[Gate] = frozenset()
    listening: frozenset[Party] = frozenset()
    recorded: Recorded | None = None

    def __and__(self, other: Policy) -> Policy:
        recorded = self.recorded if self.recorded == other.recorded else None
        return Policy(self.open & other.open, self.listening & other.listening, recorded)

    def rooms_by_source(self) -> dict[SourceKey, frozenset[str]]:
        """Return the rooms that each track may reach. A track with no open gate is left out."""
        rooms: dict[SourceKey, set[str]] = {}
        for gate in self.open:
            rooms.setdefault((gate.party, gate.track), set()).add(gate.room)
        return {key: frozenset(reached) for key, reached in rooms.items()}


CLOSED = Policy()


class Lease:
    """The current policy and its expiry. Times are seconds on a monotonic clock."""

    def __init__(self) -> None:
        self.number = -1
        self._policy = CLOSED
        self.until = float("-inf")

    def renew(self, number: int, policy: Policy, now: float) -> bool:
        """Apply an order. Return False if a later one is known.

        If two hubs disagree at the same number, only what both allow passes.
        """
        if number < self.number:
            return False
        conflict = number == self.number and self._policy != policy
        self._policy = self._policy & policy if conflict else policy
        self.number, self.until = number, now + LEASE_SECONDS
        return True

    def policy_at(self, now: float) -> Policy:
        """Return the policy, or CLOSED if it has expired."""
        return self._policy if now < self.until else CLOSED

    def expired(self, now: float) -> bool:
        """Return whether the last order has expired."""
        return now >= self.until
