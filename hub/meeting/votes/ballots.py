"""Named ballots: every delegate on the roll presses a choice and may change it until the close."""

from collections.abc import Sequence
from typing import ClassVar, Self

from hub.errors import UserError
from hub.meeting.base import BallotEvent, Command, CommandContext, Event, Stamp
from hub.meeting.kinds import Choice, Form, VoteStage
from hub.meeting.people import Role
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Press, Vote
from hub.meeting.votes.remote_hands import added_anew, is_settled, on_device
from hub.meeting.votes.votes import frozen_of, is_entitled, with_vote

NOT_RECEIVING = {
    VoteStage.PREPARED: "vote_not_open",
    VoteStage.COUNTING: "vote_too_late",
    VoteStage.CLOSED: "vote_too_late",
    VoteStage.DECLARED: "vote_too_late",
    VoteStage.ANNULLED: "vote_annulled",
}


def receiving_vote(meeting: Meeting, context: CommandContext, name: str, form: Form) -> Vote:
    """Return the vote if it takes a ballot of this form from whoever asks, or raise UserError.

    What the hub received before the vote's time was up counts, as long as the vote is still open.
    """
    vote = meeting.votes.get(name)
    if vote is None or vote.form is not form:
        raise UserError("unknown_vote")
    if vote.stage is not VoteStage.OPEN:
        raise UserError(NOT_RECEIVING[vote.stage])
    if context.actor not in frozen_of(vote).roll:
        later = is_entitled(meeting, context.actor)
        raise UserError("votes_in_the_next_vote" if later else "not_entitled")
    if vote.interrupted_at is not None:
        raise UserError("vote_interrupted")
    if vote.closes_at is not None and context.now >= vote.closes_at:
        is_held = vote.ran_during(context.outage_at)  # the chair may still let it go on
        raise UserError("vote_interrupted" if is_held else "vote_too_late")
    return vote


def form_pressed(vote: Vote | None, person: str) -> Form:
    """Return the form that a vote must have to take somebody's choice by name."""
    return Form.HANDS if on_device(vote, person) else Form.NAMED


class CastBallot(Command, frozen=True):
    """Press a choice in a named vote; `replaces` is the number of the press before it, or 0.

    Whoever is alone with a device afar votes so in a show of hands too.
    """

    allowed: ClassVar = frozenset({Role.DELEGATE})
    only_latest_device: ClassVar = True
    vote: str
    choice: Choice
    replaces: int = 0

    def ballot_in(self) -> str:
        return self.vote

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        form = form_pressed(meeting.votes.get(self.vote), context.actor)
        vote = receiving_vote(meeting, context, self.vote, form)
        if is_settled(vote):
            raise UserError("vote_too_late")
        recorded = vote.ballots.get(context.actor)
        number = recorded.number if recorded else 0
        if self.replaces != number:
            choice = recorded.choice.value if recorded else ""
            raise UserError("ballot_out_of_date", number=number, choice=choice)
        return [BallotCast(vote=self.vote, person=context.actor, choice=self.choice)]


class BallotCast(BallotEvent, frozen=True):
    """A delegate's choice is recorded, in place of an earlier one if there was one."""

    choice: Choice

    @classmethod
    def apply_all(cls, meeting: Meeting, ballots: Sequence[tuple[Self, Stamp]]) -> Meeting:
        last, last_stamp = ballots[-1]
        presses = dict(meeting.votes[last.vote].ballots)
        for event, stamp in ballots:
            presses[event.person] = next_press(presses.get(event.person), event.choice, stamp)
        return added_anew(with_vote(meeting, last.vote, ballots=presses), last.vote, last_stamp)


def next_press(
    earlier: Press | None, choice: Choice, stamp: Stamp, *, corrected: bool = False
) -> Press:
    """Return a person's counted choice, in place of their earlier one."""
    return Press(choice, stamp.number, stamp.at, earlier.changes + 1 if earlier else 0, corrected)


COMMANDS = (CastBallot,)
EVENTS = (BallotCast,)
