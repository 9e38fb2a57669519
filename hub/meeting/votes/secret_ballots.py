"""Secret ballots: the record says who has put one into the box, and nowhere which one."""

from collections.abc import Iterable, Sequence
from typing import ClassVar, Self

from hub.errors import UserError
from hub.meeting.base import BallotEvent, Command, CommandContext, Event, SealedBallot, Stamp
from hub.meeting.kinds import Choice, Form, VoteStage
from hub.meeting.people import Role
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Given, Vote
from hub.meeting.votes.ballots import receiving_vote
from hub.meeting.votes.vote_results import annulled
from hub.meeting.votes.votes import find_vote, tally_of, with_vote

HUB = frozenset({Role.HUB})
BALLOT_BYTES = 16  # every choice is padded to this length, so that no length tells one
HELD_IN_THE_BOX = frozenset({VoteStage.OPEN, VoteStage.COUNTING})


def paper_of(choice: Choice) -> bytes:
    """Return a choice as it is put into the box, always of the same length."""
    return choice.value.encode().ljust(BALLOT_BYTES, b"\0")


def choice_on(paper: bytes) -> Choice:
    """Return the choice on a ballot from the box; ValueError for anything that is not one."""
    choice = Choice(paper.rstrip(b"\0").decode())
    if paper_of(choice) != paper:
        raise ValueError
    return choice


def refuse_dropping(vote: Vote, context: CommandContext, *, encrypted: bool = False) -> None:
    """Raise UserError unless the vote's box takes a ballot of this kind from whoever asks."""
    if vote.verifiable != encrypted:
        raise UserError("wrong_form")
    if not context.private:
        raise UserError("secret_needs_https")
    if context.actor in vote.given:
        raise UserError("ballot_already_in_box")


class DropSecretBallot(Command, frozen=True):
    """Put one's ballot into the secret box; in the box is in the box, it can't be changed."""

    allowed: ClassVar = frozenset({Role.DELEGATE})
    only_latest_device: ClassVar = True
    vote: str
    choice: Choice

    def __repr__(self) -> str:  # whatever is logged about this command, it is never the choice
        return f"DropSecretBallot(vote={self.vote!r})"

    def ballot_in(self) -> str:
        return self.vote

    def sealed_ballot(self) -> SealedBallot:
        return SealedBallot(self.vote, paper_of(self.choice))

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = receiving_vote(meeting, context, self.vote, Form.SECRET)
        if vote.sheet is not None:
            raise UserError("unknown_vote")
        refuse_dropping(vote, context)
        return [SecretBallotGiven(vote=self.vote, person=context.actor)]


class SecretBallotGiven(BallotEvent, frozen=True):
    """A delegate's ballot is in the box."""

    @classmethod
    def apply_all(cls, meeting: Meeting, ballots: Sequence[tuple[Self, Stamp]]) -> Meeting:
        vote = meeting.votes[ballots[0][0].vote]
        marks = {event.person: Given(number=stamp.number, at=stamp.at) for event, stamp in ballots}
        return with_vote(meeting, vote.id, given=vote.given | marks)


class RecordCount(Command, frozen=True):
    """Tell what was in the opened box; asked by the hub alone, once the vote is closed."""

    allowed: ClassVar = HUB
    vote: str
    in_favour: int
    against: int
    abstain: int
    proof: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = find_vote(meeting, self.vote, self.room)
        if vote.stage is not VoteStage.COUNTING or vote.sheet is not None:
            raise UserError("vote_not_counting")
        counts = (self.in_favour, self.against, self.abstain)
        if min(counts) < 0 or sum(counts) != len(vote.given):
            raise UserError("count_not_given", counted=sum(counts), given=len(vote.given))
        counted = VoteCounted(
            vote=self.vote,
            in_favour=self.in_favour,
            against=self.against,
            abstain=self.abstain,
            proof=self.proof,
        )
        return [counted]


class VoteCounted(Event, frozen=True):
    """The box was opened: its counts, and the digest of all its ballots in their shuffled order."""

    vote: str
    in_favour: int
    against: int
    abstain: int
    proof: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        tally = tally_of(
            meeting.votes[self.vote],
            in_favour=self.in_favour,
            against=self.against,
            abstain=self.abstain,
        )
        return with_vote(meeting, self.vote, stage=VoteStage.CLOSED, tally=tally, proof=self.proof)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


class ReportBoxLost(Command, frozen=True):
    """Report that a secret ballot box cannot be opened intact. Only the hub sends this."""

    allowed: ClassVar = HUB
    vote: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = find_vote(meeting, self.vote, self.room)
        if vote.form is not Form.SECRET or vote.stage not in HELD_IN_THE_BOX:
            raise UserError("vote_not_counting")
        return [BoxLost(vote=self.vote)]


class BoxLost(Event, frozen=True):
    """The box is lost: the vote is annulled, nothing is guessed."""

    vote: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return annulled(meeting, stamp, self.vote, box_lost=True)


COMMANDS = (DropSecretBallot, RecordCount, ReportBoxLost)
EVENTS = (SecretBallotGiven, VoteCounted, BoxLost)
