"""Record that the journal lost events, hold the votes they touched, and let the chair go on."""

from collections.abc import Iterable, Iterator
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import HALL, Command, CommandContext, Event, Stamp
from hub.meeting.kinds import VoteStage
from hub.meeting.people import Role
from hub.meeting.state.loss_state import Loss, LossEffect, LostVote, RecordedLoss
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.secret_ballots import BoxLost
from hub.meeting.votes.vote_end import VoteClosed, VoteContinued, VoteInterrupted
from hub.meeting.votes.vote_results import AnnulVote, VoteAnnulled
from hub.meeting.votes.votes import UNDECIDED, with_vote

ANNULMENT_REASON = "Sự cố máy chủ làm mất dữ liệu biểu quyết"  # in the record's language


def pending_losses(meeting: Meeting) -> list[RecordedLoss]:
    """Return the losses from which the chair has not gone on yet."""
    return [recorded for recorded in meeting.losses if recorded.accepted_at is None]


def held_votes(meeting: Meeting) -> list[LostVote]:
    """Return the undecided votes that wait for the chair. Two losses may name the same vote."""
    return [
        lost
        for recorded in pending_losses(meeting)
        for lost in recorded.loss.votes
        if lost.effect is LossEffect.HELD and meeting.votes[lost.vote].stage in UNDECIDED
    ]


def refuse_held(meeting: Meeting, command: Command) -> None:
    """Raise UserError if a person's command would move a held vote on. Annulling is allowed."""
    if isinstance(command, AnnulVote) or Role.HUB in command.allowed:
        return
    vote = getattr(command, "vote", None)
    if command.ballot_in() is None and any(lost.vote == vote for lost in held_votes(meeting)):
        raise UserError("vote_held")


class RecordLoss(Command, frozen=True):
    """Record that the journal lost acknowledged events. Only the hub sends this.

    `boxes` are the secret votes whose stored ballots it deletes in the same transaction.
    """

    allowed: ClassVar = frozenset({Role.HUB})
    loss: Loss
    boxes: tuple[str, ...] = ()

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        events: list[Event] = [EventsLost(loss=self.loss)]
        for box in self.boxes:
            events.append(BoxDiscarded(vote=box))
            if meeting.votes[box].stage in UNDECIDED:
                events.append(BoxLost(vote=box))
        held = (lost.vote for lost in self.loss.votes if lost.effect is LossEffect.HELD)
        interruptions = [
            VoteInterrupted(vote=vote.id, since=meeting.at)
            for vote in (meeting.votes[key] for key in held)
            if vote.stage is VoteStage.OPEN and vote.interrupted_at is None
        ]
        return [*events, *interruptions]


class EventsLost(Event, frozen=True):
    """The journal had lost events. Tablets enrol new credentials, as theirs may be lost too."""

    loss: Loss

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        recorded = RecordedLoss(loss=self.loss, number=stamp.number, at=stamp.at)
        return replace(meeting, losses=(*meeting.losses, recorded), credentials={})


class BoxDiscarded(Event, frozen=True):
    """What was left in a secret box is deleted. A count in the journal cannot be repeated."""

    vote: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return with_vote(meeting, self.vote, box_discarded=True)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


class AcceptLoss(Command, frozen=True):
    """Go on after a loss of events. `number` is that of the latest loss that the desk has shown.

    A held vote continues with the ballots that it has. It is annulled if it had ended with more
    ballots than that, or if `annul` is set.
    """

    allowed: ClassVar = frozenset({Role.PRESIDING})
    number: int
    annul: bool = False

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        if self.room != HALL:
            raise UserError("only_in_hall")
        pending = pending_losses(meeting)
        if not pending:
            raise UserError("nothing_changed")
        if pending[-1].number != self.number:
            raise UserError("changed_meanwhile")
        return [LossAccepted(), *self._release_votes(meeting)]

    def _release_votes(self, meeting: Meeting) -> Iterator[Event]:
        held = held_votes(meeting)
        for key in dict.fromkeys(lost.vote for lost in held):
            vote = meeting.votes[key]
            reports = [lost for lost in held if lost.vote == key]
            had_closed = any(lost.stage not in (None, VoteStage.OPEN) for lost in reports)
            if self.annul or not all(lost.may_continue for lost in reports):
                yield VoteAnnulled(vote=key, reason=ANNULMENT_REASON)
            elif vote.stage is VoteStage.OPEN and had_closed:
                yield VoteClosed(vote=key, by="hand")
            elif vote.stage is VoteStage.OPEN and vote.halt is None:
                seconds = meeting.settings.vote_continue if vote.seconds else 0
                yield VoteContinued(vote=key, seconds=seconds)


class LossAccepted(Event, frozen=True):
    """Whoever presides has been told what was lost, and goes on."""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        losses = tuple(
            replace(recorded, accepted_at=recorded.accepted_at or stamp.at)
            for recorded in meeting.losses
        )
        return replace(meeting, losses=losses)


COMMANDS = (RecordLoss, AcceptLoss)
EVENTS = (EventsLost, BoxDiscarded, LossAccepted)
