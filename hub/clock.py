"""The clocks of a hub: the machine's, and one for each journal that nobody can set."""

import time
from datetime import datetime
from typing import Protocol

from hub.meeting.rules.day_count import HALL_ZONE

NANOSECONDS_PER_MICROSECOND = 1_000
FOLLOWED_A_SECOND = 500  # microseconds: ten times what machines' clocks drift apart


def hall_time(at: int) -> datetime:
    """Return a moment (microseconds) as the clock in the hall shows it."""
    return datetime.fromtimestamp(at // 1_000_000, HALL_ZONE)


def machine_time() -> int:
    """Return what the machine's own clock says just now, in microseconds since 1970 (UTC)."""
    return time.time_ns() // NANOSECONDS_PER_MICROSECOND


class Ticking(Protocol):
    """Whatever tells the time."""

    def now(self) -> int:
        """Return it, in microseconds since 1970 (UTC)."""


class Clock:
    """The hub's clock: as the machine's was when it was last looked at.

    Between two looks it runs by itself, also while the machine sleeps. Several hubs agree on a time
    by following one other clock (`follow`), too slowly for anybody to notice.
    """

    def __init__(self) -> None:
        self._offset = time.time_ns() - _running()
        self._set = 0

    def now(self) -> int:
        """Return the time, in microseconds since 1970 (UTC)."""
        return self.steady() + self._set

    def steady(self) -> int:
        """Return what the time would be if no clock had been set since the hub began."""
        return (self._offset + _running()) // NANOSECONDS_PER_MICROSECOND

    def set_to(self, now: int) -> None:
        """Agree with another clock at once."""
        self._set += now - self.now()

    def follow(self, now: int, since: float) -> int:
        """Come nearer to another clock after `since` seconds; return how far it was (µs)."""
        apart = now - self.now()
        most = int(since * FOLLOWED_A_SECOND)
        self._offset += max(-most, min(most, apart)) * NANOSECONDS_PER_MICROSECOND
        return apart


class JournalClock:
    """The time of one journal: it goes on steadily, whatever is done to any other clock."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._ahead = 0
        self.since = 0  # from when on the hour may have been wrong without anybody knowing

    def now(self) -> int:
        """Return the time of the journal, in microseconds."""
        return self._clock.steady() + self._ahead

    def by_machine(self, ahead: int) -> int:
        """Return what it would be had it never stood still, being so far `ahead` of the machine."""
        return max(self.now(), self._clock.now() + ahead)

    def go_on(self, at: int) -> None:
        """Go on from this time."""
        self._ahead = at - self._clock.steady()
        self.since = at


def asleep() -> int:
    """Return for how long the machine has slept since it was switched on, in microseconds."""
    awake = time.clock_gettime_ns(time.CLOCK_MONOTONIC)
    return (_running() - awake) // NANOSECONDS_PER_MICROSECOND


def _running() -> int:
    """Return for how long the machine has run, its sleep included (nanoseconds)."""
    return time.clock_gettime_ns(time.CLOCK_BOOTTIME)
