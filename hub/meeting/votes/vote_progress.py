"""What a vote waits for, as screens see it: its quorum, or the figures of those who count."""

from hub.meeting.kinds import Choice, Form
from hub.meeting.sitting.attendance import present_delegates
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.count_figures import differing, names_of
from hub.meeting.votes.desk_counts import counters, waits_for_figures
from hub.meeting.votes.progress_shapes import CountShape, HaltShape
from hub.meeting.votes.vote_quorum import decisive_newcomers, shortfall
from hub.meeting.votes.votes import frozen_of


def halt_shape(meeting: Meeting, vote: Vote, *, desk: bool) -> HaltShape | None:
    """Return since when a vote is halted for its quorum, and how many are missing now."""
    halt = vote.halt
    if halt is None:
        return None
    short = shortfall(meeting)
    missing = short["needed"] - short["present"] if short else 0
    excluded = decisive_newcomers(meeting, vote) if desk and not missing else 0
    return HaltShape(
        at=halt.at,
        seconds=halt.seconds,
        missing=missing,
        remedy=halt.remedy,
        excluded=excluded or None,
        at_most=_too_few_in_favour(meeting, vote) if excluded else None,
    )


def _too_few_in_favour(meeting: Meeting, vote: Vote) -> int | None:
    """Return the most votes in favour that are still possible, if they cannot be enough."""
    frozen = frozen_of(vote)
    in_favour = {who for who, press in vote.ballots.items() if press.choice is Choice.FOR}
    remaining = frozen.roll.keys() & set(present_delegates(meeting))
    most = len(in_favour | vote.given.keys() | remaining)
    # With hands or paper, those who left may have voted unknown to the hub. A rating cannot fail.
    certain = vote.form in (Form.NAMED, Form.SECRET) and (vote.election or not vote.sheet)
    return most if certain and most < frozen.needed else None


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
