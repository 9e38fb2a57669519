"""Counters and histograms of the hub's work. They never hold a command's content.

They are plain numbers, so that updating them is cheap. The application exports them to Prometheus
and samples them each second for the technician's page.
"""

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterable
from time import perf_counter

from hub.errors import UserError
from hub.meeting.base import Command

AT_ONCE = "at_once"
PACED = "picture"
UNREADABLE = "unreadable"  # the name under which invalid commands are counted
SECONDS = (0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0)
SIZES = (1, 2, 5, 10, 20, 50, 100, 200, 500, 1000)
# Refusals that indicate a problem in the hub. All others come from the meeting's rules.
_OUTCOMES = {
    "busy": "busy",
    "fault": "fault",
    "record_unreachable": "unreachable",
    "disk_full": "disk",
    "disk_unwritable": "disk",
}


def outcome_label(outcome: object) -> str:
    """Return the metric label for a command's outcome."""
    if isinstance(outcome, UserError):
        return _OUTCOMES.get(outcome.reason, "refused")
    return "recorded"


class Histogram:
    """A histogram that also tracks the maximum since it was last sampled."""

    __slots__ = ("bounds", "counts", "largest", "total")

    def __init__(self, bounds: tuple[float, ...] = SECONDS) -> None:
        self.bounds = bounds
        self.counts = [0] * (len(bounds) + 1)
        self.total = 0.0
        self.largest: float | None = None

    def observe(self, value: float) -> None:
        """Record a value."""
        self.counts[bisect_left(self.bounds, value)] += 1
        self.total += value
        if self.largest is None or value > self.largest:
            self.largest = value

    def take_largest(self) -> float | None:
        """Return and reset the maximum; None if nothing was recorded."""
        largest, self.largest = self.largest, None
        return largest


class HubMetrics:
    """One application's metrics since it started. Updated only on its event loop."""

    def __init__(self) -> None:
        self.commands: Counter[tuple[str, str]] = Counter()  # by name and outcome
        self.commit = Histogram()
        self.batch = Histogram(SIZES)
        self.fanout = {AT_ONCE: Histogram(), PACED: Histogram()}
        self.loop = Histogram()
        self.dropped: Counter[str] = Counter()  # screens the hub closed, by reason
        self.refused: Counter[str] = Counter()  # rejected sockets, by reason
        self.unknown = 0  # commits with an unknown result
        self.lag = Histogram()  # delay of events that other hubs recorded

    def count_command(self, command: Command, outcome: object) -> None:
        """Count a command by name and outcome."""
        self.commands[type(command).__name__, outcome_label(outcome)] += 1

    def count_commands(self, commands: Iterable[Command], outcomes: Iterable[object]) -> None:
        """Count a batch's commands, after they have all been acknowledged."""
        for command, outcome in zip(commands, outcomes, strict=True):
            self.count_command(command, outcome)

    def record_commit(self, began: float, committed: float, commands: int) -> None:
        """Record a journal transaction's size and its time from lock to commit."""
        self.commit.observe(committed - began)
        self.batch.observe(commands)

    def record_fanout(self, mode: str, committed: float) -> None:
        """Record the time from a commit until the loop has written it to all screens."""
        self.fanout[mode].observe(perf_counter() - committed)
