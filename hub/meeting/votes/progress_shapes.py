"""The shapes of what a vote waits for."""

from __future__ import annotations

from hub.meeting.shape import Shape
from hub.meeting.state.vote_state import Remedy


class HaltShape(Shape, frozen=True):
    """The quorum was lost `at`; once nobody is `missing` the vote may go on for `seconds`."""

    at: int
    seconds: int
    missing: int
    remedy: Remedy | None = None


class CountShape(Shape, frozen=True):
    """A count under way: which `figures` it takes, from whom, and `by` whom they were entered.

    `at` has the time of each entry, `differing` the names of the figures in which two differ.
    """

    figures: tuple[str, ...]
    counters: tuple[str, ...]
    by: tuple[str, ...]
    at: tuple[int, ...]
    differing: tuple[str, ...]
