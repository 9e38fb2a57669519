"""The hub's wall clock, and a monotonic clock for each journal."""

import time
from datetime import datetime
from typing import Protocol

from hub.meeting.rules.day_count import HALL_ZONE

NANOSECONDS_PER_MICROSECOND = 1_000
MAX_SLEW_PER_SECOND = 500  # microseconds: ten times the usual drift between machines


def localtime(at: int) -> datetime:
    """Convert a timestamp in microseconds to the hall's time zone."""
    return datetime.fromtimestamp(at // 1_000_000, HALL_ZONE)


def machine_time() -> int:
    """Return the system time, in microseconds since 1970 (UTC)."""
    return time.time_ns() // NANOSECONDS_PER_MICROSECOND


class TimeSource(Protocol):
    """Any clock."""

    def now(self) -> int:
        """Return the time, in microseconds since 1970 (UTC)."""


class Clock:
    """The hub's wall clock, which ignores changes of the system time until `set_to` is called.

    It keeps running while the machine is suspended. Several hubs agree on the time by slewing
    towards one reference clock.
    """

    def __init__(self) -> None:
        self._offset = time.time_ns() - _uptime_ns()
        self._step = 0

    def now(self) -> int:
        """Return the time, in microseconds since 1970 (UTC)."""
        return self.steady() + self._step

    def steady(self) -> int:
        """Return the time without the steps made by `set_to`."""
        return (self._offset + _uptime_ns()) // NANOSECONDS_PER_MICROSECOND

    def set_to(self, now: int) -> None:
        """Step the clock to `now`."""
        self._step += now - self.now()

    def slew(self, now: int, elapsed: float) -> int:
        """Slew towards `now`, as far as `elapsed` seconds allow. Return the offset found (µs)."""
        offset = now - self.now()
        limit = int(elapsed * MAX_SLEW_PER_SECOND)
        self._offset += max(-limit, min(limit, offset)) * NANOSECONDS_PER_MICROSECOND
        return offset


class JournalClock:
    """A journal's time, unaffected when any other clock is set."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._ahead = 0
        self.since = 0  # from this time on, the wall clock may have been wrong unnoticed

    def now(self) -> int:
        """Return the time of the journal, in microseconds."""
        return self._clock.steady() + self._ahead

    def by_machine(self, ahead: int) -> int:
        """Return the wall clock plus `ahead`: the journal's time had it never been stopped."""
        return max(self.now(), self._clock.now() + ahead)

    def resume_at(self, at: int) -> None:
        """Continue counting from `at`."""
        self._ahead = at - self._clock.steady()
        self.since = at


def _uptime_ns() -> int:
    """Return the time since boot, including suspension, in nanoseconds."""
    return time.clock_gettime_ns(time.CLOCK_BOOTTIME)
