"""What a meeting remembers of its closed times, so that they stay closed afterwards."""

from typing import TYPE_CHECKING, NamedTuple

from hub.meeting.viewers import ViewerKind

if TYPE_CHECKING:
    from hub.meeting.state.meeting import Meeting

Matter = tuple[str, str]  # a kind of thing, and its id


class ClosedPeriod(NamedTuple):
    """Events in a row that were kept from the same eyes: the meeting before and after them.

    Who was shut out is fixed here, so a setting that is changed later tells nobody anything.
    """

    eyes: frozenset[ViewerKind]
    before: Meeting
    after: Meeting

    def covers(self, number: int) -> bool:
        """Say whether the event of this number happened behind it."""
        return self.before.number < number <= self.after.number

    def held(self, vote: str) -> bool:
        """Say whether a vote was opened, closed, declared or annulled behind it."""
        return _moments(self.before, vote) != _moments(self.after, vote)


class Airing(NamedTuple):
    """An event by which the council took matters up before everybody but `eyes`."""

    number: int
    eyes: frozenset[ViewerKind]
    matters: frozenset[Matter]


class Privacy(NamedTuple):
    """Every closed time, and what was taken up since the first one; the oldest first."""

    veils: tuple[ClosedPeriod, ...] = ()
    airings: tuple[Airing, ...] = ()

    def kept_from(self, viewer: frozenset[ViewerKind]) -> frozenset[int]:
        """Return the places of the veils that any of these eyes were outside of."""
        return frozenset(place for place, veil in enumerate(self.veils) if veil.eyes & viewer)


def _moments(meeting: Meeting, name: str) -> tuple[int | None, ...]:
    vote = meeting.votes.get(name)
    if vote is None:
        return None, None, None, None
    return vote.opened_at, vote.closed_at, vote.declared_at, vote.annulled_at
