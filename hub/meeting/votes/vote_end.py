"""An open vote is extended, closed by hand or by its clock, or goes on after it stood still."""

from collections.abc import Iterable
from typing import ClassVar

from hub.errors import UserError
from hub.meeting.base import SECOND, Command, CommandContext, Event, Stamp
from hub.meeting.kinds import Form, VoteStage
from hub.meeting.people import Role
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.vote_quorum import refuse_halted, with_halt
from hub.meeting.votes.votes import count_presses, find_vote, with_vote

CHAIR = frozenset({Role.PRESIDING})
HUB = frozenset({Role.HUB})
MOST_EXTRA_SECONDS = 600


def open_vote(meeting: Meeting, vote: str, room: str) -> Vote:
    """Return a vote that is open, or raise UserError."""
    result = find_vote(meeting, vote, room)
    if result.stage is not VoteStage.OPEN:
        raise UserError("vote_not_open")
    return result


def running_until(vote: Vote) -> int:
    """Return when an open vote's clock ends, or raise UserError when no clock runs."""
    if vote.interrupted_at is not None:
        raise UserError("vote_interrupted")
    if vote.closes_at is None:
        raise UserError("vote_without_clock")
    return vote.closes_at


def clock_ends_at(meeting: Meeting, vote: Vote, outage_at: int) -> int:
    """Return when the hub acts on a running vote's clock.

    After an outage there is no grace, so the hub is ahead of any other that has not heard of it.
    """
    grace = 0 if vote.ran_during(outage_at) else meeting.settings.receipt_grace * SECOND
    return running_until(vote) + grace


class ExtendVote(Command, frozen=True):
    """Give an open vote more time, before its time is up."""

    allowed: ClassVar = CHAIR
    vote: str
    seconds: int

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = open_vote(meeting, self.vote, self.room)
        if context.now >= running_until(vote):
            raise UserError("vote_time_up")
        if not 1 <= self.seconds <= MOST_EXTRA_SECONDS:
            raise UserError("wrong_seconds", least=1, most=MOST_EXTRA_SECONDS)
        return [VoteExtended(vote=self.vote, seconds=self.seconds)]


class VoteExtended(Event, frozen=True):
    """The vote closes later than announced."""

    vote: str
    seconds: int

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        until = running_until(meeting.votes[self.vote])
        return with_vote(meeting, self.vote, closes_at=until + self.seconds * SECOND)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


class CloseVote(Command, frozen=True):
    """Close an open vote by hand, early or after an interruption."""

    allowed: ClassVar = CHAIR
    vote: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        open_vote(meeting, self.vote, self.room)
        return [VoteClosed(vote=self.vote, by="hand")]


def closed_for_break(meeting: Meeting) -> list[Event]:
    """Return the closing of a vote on paper, which is counted in the break; refuse for others."""
    votes = [vote for vote in meeting.votes.values() if vote.stage is VoteStage.OPEN]
    if any(vote.form is not Form.PAPER or vote.halt for vote in votes):
        raise UserError("vote_open")
    return [VoteClosed(vote=vote.id, by="hand") for vote in votes]


class CloseVoteByClock(Command, frozen=True):
    """Close a vote whose time is up, or interrupt it after an outage; asked by the hub alone.

    The clock ends receipt: what was received in time may still be on its way into the journal, so
    the closing waits for the grace that the settings give it.
    """

    allowed: ClassVar = HUB
    vote: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = open_vote(meeting, self.vote, self.room)
        if context.now < clock_ends_at(meeting, vote, context.outage_at):
            raise UserError("vote_still_running")
        if not vote.ran_during(context.outage_at):
            return [VoteClosed(vote=self.vote, by="clock")]
        until = running_until(vote)
        since = meeting.at if context.outage_at >= until else until
        return [VoteInterrupted(vote=self.vote, since=since)]


class VoteClosed(Event, frozen=True):
    """Nobody can vote any more: a named vote is counted, a secret box waits to be opened."""

    vote: str
    by: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        vote = meeting.votes[self.vote]
        return with_vote(
            meeting,
            self.vote,
            stage=VoteStage.COUNTING if vote.form is Form.SECRET else VoteStage.CLOSED,
            closed_at=stamp.at,
            closed_by=self.by,
            interrupted_at=None,
            tally=count_presses(vote) if vote.form is Form.NAMED else None,
        )


class MarkInterrupted(Command, frozen=True):
    """Tell that the hub was away while the vote was open; asked by a hub that starts.

    From here on no ballot is taken and nothing is closed by clock, until whoever presides decides.
    """

    allowed: ClassVar = HUB
    vote: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        running_until(open_vote(meeting, self.vote, self.room))
        return [VoteInterrupted(vote=self.vote, since=meeting.at)]


class VoteInterrupted(Event, frozen=True):
    """The vote stands still; `since` is the last thing recorded before, or the end of its time."""

    vote: str
    since: int

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        left = max(0, (meeting.votes[self.vote].closes_at or 0) - self.since)
        return with_vote(meeting, self.vote, interrupted_at=self.since, closes_at=None, left=left)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


class ContinueVote(Command, frozen=True):
    """Let an interrupted vote run on, for the time the settings give.

    One that lost its quorum needs it back, and goes on with the time it had left.
    """

    allowed: ClassVar = CHAIR
    vote: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = open_vote(meeting, self.vote, self.room)
        if vote.interrupted_at is None:
            raise UserError("vote_not_interrupted")
        refuse_halted(meeting, vote)
        seconds = vote.halt.seconds if vote.halt else meeting.settings.vote_continue
        return [VoteContinued(vote=self.vote, seconds=seconds)]


class VoteContinued(Event, frozen=True):
    """The vote runs again; what was recorded before the interruption stands."""

    vote: str
    seconds: int

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        until = stamp.at + self.seconds * SECOND if self.seconds else None
        meeting = with_halt(meeting, self.vote, continued_at=stamp.at)
        return with_vote(
            meeting, self.vote, interrupted_at=None, resumed_at=stamp.at, closes_at=until
        )

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


COMMANDS = (ExtendVote, CloseVote, CloseVoteByClock, MarkInterrupted, ContinueVote)
EVENTS = (VoteExtended, VoteClosed, VoteInterrupted, VoteContinued)
