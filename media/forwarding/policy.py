"""What the hubs have said may pass, and for how long that holds: nothing passes without them.

Any hub says the whole set, with the number of the journal it follows from. What is older than what
is known changes nothing. Each word holds for LEASE seconds; once none holds, everything is closed.
"""

from __future__ import annotations

from msgspec import Struct

from hub.meeting.media.gates import Gate, Track
from hub.meeting.media.recording import Recorded
from hub.meeting.people import Party

LEASE_SECONDS = 2.0
RENEW_SECONDS = 0.5  # how often hubs say it anew

SourceKey = tuple[Party, Track]
NO_ROOMS: frozenset[str] = frozenset()


class Policy(Struct, frozen=True):
    """Which gates are open, who may receive what passes them, and whether it is recorded."""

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
    """The orders for one meeting; times are seconds on any clock that does not run backwards."""

    def __init__(self) -> None:
        self.number = -1
        self._policy = CLOSED
        self.until = float("-inf")

    def renew(self, number: int, policy: Policy, now: float) -> bool:
        """Take in what a hub says; False where it is older than what is known.

        Two hubs that disagree at the same number can't both be right: then what both say passes.
        """
        if number < self.number:
            return False
        conflict = number == self.number and self._policy != policy
        self._policy = self._policy & policy if conflict else policy
        self.number, self.until = number, now + LEASE_SECONDS
        return True

    def policy_at(self, now: float) -> Policy:
        """Return what passes just now."""
        return self._policy if now < self.until else CLOSED

    def expired(self, now: float) -> bool:
        """Say whether no hub has said anything for too long."""
        return now >= self.until
