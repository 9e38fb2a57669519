"""What a vote waits for, as screens see it: its quorum, or the figures of those who count."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.votes.count_figures import differing, names_of
from hub.meeting.votes.desk_counts import counters, waits_for_figures
from hub.meeting.votes.progress_shapes import CountShape, HaltShape
from hub.meeting.votes.vote_quorum import shortfall

if TYPE_CHECKING:
    from hub.meeting.state.meeting import Meeting
    from hub.meeting.state.vote_state import Vote


def halt_shape(meeting: Meeting, vote: Vote) -> HaltShape | None:
    """Return since when a vote is halted for its quorum, and how many are missing now."""
    halt = vote.halt
    if halt is None:
        return None
    short = shortfall(meeting)
    missing = short["needed"] - short["present"] if short else 0
    return HaltShape(at=halt.at, seconds=halt.seconds, missing=missing, remedy=halt.remedy)


def count_shape(meeting: Meeting, vote: Vote) -> CountShape | None:
    """Return how far a count by people is, without any of its figures."""
    if not waits_for_figures(vote):
        return None
    return CountShape(
        figures=names_of(vote),
        counters=counters(meeting, vote),
        by=tuple(vote.entered_at),
        at=tuple(vote.entered_at.values()),
        differing=differing(vote),
    )
