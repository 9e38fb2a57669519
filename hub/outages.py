"""Remember when ballots last could not be taken, so that no clock closes a vote of that time."""

from hub.clock import Clock
from hub.meeting.base import SECOND

STALLED = 5 * SECOND  # without a heartbeat: the machine was asleep, or the process stood still


class OutageWatch:
    """One meeting's outages, on this hub and on those that report theirs.

    Times are those of the journal's clock.
    """

    def __init__(self) -> None:
        self._uptime = Clock()
        self._beat_at: int | None = None
        self._is_out = False
        self._last = 0

    def last(self, now: int) -> int:
        """Return the latest moment of any outage, which is `now` while one lasts, or else 0."""
        return now if self._is_out or self._has_stalled() else self._last

    def beat(self, now: int, *, is_out: bool) -> bool:
        """Take a heartbeat. Return whether this hub was out at any time since the one before."""
        was_out = is_out or self._is_out or self._has_stalled()
        self._is_out, self._beat_at = is_out, self._uptime.steady()
        if was_out:
            self._last = now
        return was_out

    def begin(self) -> None:
        """Count this hub as out until its next heartbeat."""
        self._is_out = True

    def note_elsewhere(self, now: int) -> None:
        """Note that another hub is out, or was until now."""
        self._last = now

    def _has_stalled(self) -> bool:
        return self._beat_at is not None and self._uptime.steady() - self._beat_at > STALLED
