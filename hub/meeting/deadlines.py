"""Find the next timed command: closing a vote whose clock runs out, or expiring check-ins."""

import hashlib
from collections.abc import Iterator
from typing import NamedTuple

from hub.meeting.base import Command
from hub.meeting.kinds import VoteStage
from hub.meeting.sitting.roll_updates import ExpireCheckIns, expiries
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.vote_end import CloseVoteByClock, clock_ends_at


class Due(NamedTuple):
    """A command to submit at a given time. All hubs derive the same id, so it happens once."""

    at: int
    command: Command
    command_id: str
    vote: str = ""


def derived_id(*parts: object) -> str:
    """Derive a 128-bit command id from `parts`."""
    text = ":".join(str(part) for part in parts)
    return hashlib.sha256(text.encode()).digest()[:16].hex()


def next_deadline(meeting: Meeting, outage_at: int = 0) -> Due | None:
    """Return what is due next, if anything is."""
    deadlines = *_closings(meeting, outage_at), *_expiries(meeting)
    return min(deadlines, default=None, key=lambda due: due.at)


def _expiries(meeting: Meeting) -> Iterator[Due]:
    if times := expiries(meeting).values():
        yield Due(min(times), ExpireCheckIns(), derived_id("expire-check-ins", meeting.number))


def _closings(meeting: Meeting, outage_at: int) -> Iterator[Due]:
    """Yield the end of each open vote whose clock runs; an interrupted vote has no clock."""
    for room in meeting.rooms.values():
        vote = meeting.votes[room.vote] if room.vote else None
        if vote and vote.stage is VoteStage.OPEN and vote.closes_at is not None:
            yield Due(
                clock_ends_at(meeting, vote, outage_at),
                CloseVoteByClock(room=vote.room, vote=vote.id),
                derived_id("close-vote", vote.id, vote.closes_at),
                vote.id,
            )
