"""The shapes of what a vote waits for."""

from hub.meeting.shape import Shape
from hub.meeting.state.vote_state import Remedy


class HaltShape(Shape, frozen=True):
    """A vote halted at `at` for lack of a quorum.

    `missing` says how far the quorum is short. Once nobody is missing, the vote may continue for
    `seconds`. The desk gets `excluded` if delegates who came after the opening, and so may not
    vote, could change the outcome. It counts them; the vote is then better annulled and repeated.
    If it cannot pass without them, `at_most` is how many votes in favour it could still get.
    """

    at: int
    seconds: int
    missing: int
    remedy: Remedy | None = None
    excluded: int | None = None
    at_most: int | None = None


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
