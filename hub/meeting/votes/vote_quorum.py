"""A quorum that is lost while a vote is open halts the vote; whoever presides says what follows."""

from collections.abc import Iterable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import SECOND, Command, CommandContext, Event, Stamp
from hub.meeting.kinds import Choice, VoteStage
from hub.meeting.people import Role
from hub.meeting.sitting.attendance import (
    present_delegates,
    quorum_now,
    total_delegates,
)
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Halt, Remedy, Vote
from hub.meeting.votes.votes import find_vote, frozen_of, with_vote

LEAST_LEFT = 10  # seconds: whoever has just come back needs time to press


def shortfall(meeting: Meeting) -> dict[str, int] | None:
    """Return the figures of a quorum that the council asks for and has not got."""
    total, present = total_delegates(meeting), len(present_delegates(meeting))
    needed = quorum_now(meeting)
    if present >= needed or not meeting.settings.quorum_needed:
        return None
    return {"present": present, "needed": needed, "total": total}


def refuse_halted(meeting: Meeting, vote: Vote) -> None:
    """Raise UserError while the quorum that a vote has lost is not back."""
    if vote.halt:
        require_quorum(meeting)


def require_quorum(meeting: Meeting) -> None:
    """Raise UserError if too few are present. A body's refusal does not cite the council's rule."""
    short = shortfall(meeting)
    if short and meeting.host:
        raise UserError("too_few_members", **short)
    if short:
        raise UserError("no_quorum", **short)


def decisive_newcomers(meeting: Meeting, vote: Vote) -> int:
    """Return how many are present but not on a vote's roll, if they could change its outcome.

    Ballots that are not counted yet could hold anything.
    """
    frozen, present = frozen_of(vote), set(present_delegates(meeting))
    newcomers = present - frozen.roll.keys()
    in_favour = {who for who, press in vote.ballots.items() if press.choice is Choice.FOR}
    if (vote.tally.in_favour if vote.tally else len(in_favour)) >= frozen.needed:
        return 0
    too_few_left = len(in_favour | (present - newcomers)) < frozen.needed
    could_pass = len(in_favour | (present - vote.ballots.keys())) >= frozen.needed
    return len(newcomers) if too_few_left or could_pass else 0


def being_taken(meeting: Meeting, at: int) -> list[Vote]:
    """Return the votes that a lost quorum would halt: open, not halted, their time not up."""
    votes = (meeting.votes[room.vote] for room in meeting.rooms.values() if room.vote)
    going = (vote for vote in votes if vote.stage is VoteStage.OPEN and vote.halt is None)
    return [vote for vote in going if vote.closes_at is None or at < vote.closes_at]


def halts(before: Meeting, after: Meeting) -> list[Event]:
    """Return the halts that follow from an act, whichever act it was that cost the quorum."""
    short = shortfall(after)
    if short is None or shortfall(before):
        return []
    votes = being_taken(after, after.at)
    return [QuorumLost(vote=vote.id, seconds=_left(after, vote), **short) for vote in votes]


def _left(meeting: Meeting, vote: Vote) -> int:
    if vote.closes_at is None:  # counted by people, or standing still since the hub was away
        return meeting.settings.vote_continue if vote.seconds else 0
    return max(LEAST_LEFT, -((meeting.at - vote.closes_at) // SECOND))


class QuorumLost(Event, frozen=True):
    """Too few are present: the vote stands still with its ballots, and has `seconds` left."""

    vote: str
    present: int
    needed: int
    total: int
    seconds: int

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        vote = meeting.votes[self.vote]
        halt = Halt(at=stamp.at, present=self.present, needed=self.needed, seconds=self.seconds)
        return with_vote(
            meeting,
            self.vote,
            halts=(*vote.halts, halt),
            interrupted_at=vote.interrupted_at or stamp.at,
            closes_at=None,
        )

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


class AwaitQuorum(Command, frozen=True):
    """Keep a vote that has lost its quorum: wait for those who left, or have the roll called."""

    allowed: ClassVar = frozenset({Role.PRESIDING})
    vote: str
    remedy: Remedy = Remedy.WAIT

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        halt = find_vote(meeting, self.vote, self.room).halt
        if halt is None:
            raise UserError("vote_not_interrupted")
        if halt.remedy is self.remedy:
            raise UserError("nothing_changed")
        return [QuorumAwaited(vote=self.vote, remedy=self.remedy)]


class QuorumAwaited(Event, frozen=True):
    """Whoever presides keeps the vote until the quorum is back."""

    vote: str
    remedy: Remedy

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return with_halt(meeting, self.vote, remedy=self.remedy)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


def with_halt(meeting: Meeting, name: str, **changes: object) -> Meeting:
    """Return the meeting with the halt of a vote changed, if it is in one."""
    vote = meeting.votes[name]
    if vote.halt is None:
        return meeting
    return with_vote(meeting, name, halts=(*vote.halts[:-1], replace(vote.halt, **changes)))


COMMANDS = (AwaitQuorum,)
EVENTS = (QuorumLost, QuorumAwaited)
