"""The shapes of what a vote waits for."""

from __future__ import annotations

from hub.meeting.shape import Shape
from hub.meeting.state.vote_state import Remedy


class HaltShape(Shape, frozen=True):
    """A vote halted at `at` for lack of a quorum.

    `missing` says how far the quorum is short. Once nobody is missing, the vote may continue for
    `seconds`.
    """

    at: int
    seconds: int
    missing: int
    remedy: Remedy | None = None


class CountShape(Shape, frozen=True):
    """A manual count in progress.

    `figures` names the figures to enter, `counters` the people who may enter them and `by` those
    who have. `at` holds the time of each entry. `differing` names the figures on which two entries
    disagree.
    """

    figures: tuple[str, ...]
    counters: tuple[str, ...]
    by: tuple[str, ...]
    at: tuple[int, ...]
    differing: tuple[str, ...]
