"""A closed box shows its trackers; then members of the committee turn their keys, or object."""

from typing import ClassVar

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.kinds import VoteStage
from hub.meeting.state.box_state import KeyShare, Objection
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.verifiable.encrypted_ballots import DELEGATE, box_of, with_box
from hub.meeting.verifiable.hashes import box_digest
from hub.meeting.verifiable.key_ceremony import BoxEvent
from hub.meeting.verifiable.readiness import FEWEST_BALLOTS
from hub.meeting.votes.votes import UNDECIDED


def _entrusted(meeting: Meeting, context: CommandContext, name: str) -> Vote:
    """Return a vote to whose box the asker was given a key, or raise UserError."""
    vote = meeting.votes.get(name)
    if vote is None:
        raise UserError("unknown_vote")
    if context.actor not in box_of(vote).sealing.trustees:
        raise UserError("box_no_member")
    return vote


class BoxClosed(BoxEvent, frozen=True):
    """What the box held when the vote closed: sorted trackers, and two points for each column."""

    vote: str
    trackers: tuple[str, ...]
    sums: tuple[str, ...]

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        election = bytes.fromhex(box_of(meeting.votes[self.vote]).election)
        digest = box_digest(election, self.trackers).hex()
        return with_box(meeting, self.vote, digest=digest, trackers=self.trackers, sums=self.sums)


class TurnKey(Command, frozen=True):
    """Give one's share in opening the sum of a closed box. The hub counts once it has enough."""

    allowed: ClassVar = DELEGATE
    vote: str
    share: KeyShare

    def proof_size(self) -> int:
        return sum(map(len, self.share.factors))

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = _entrusted(meeting, context, self.vote)
        box = box_of(vote)
        if context.actor in box.shares or not box.missing:
            raise UserError("box_done_already")
        if vote.stage is not VoteStage.COUNTING:
            raise UserError("vote_not_counting")
        if len(box.trackers) < FEWEST_BALLOTS:
            raise UserError("box_few_ballots", least=FEWEST_BALLOTS)
        if self.share.member != box.sealing.place_of(context.actor):
            raise UserError("box_false_key")
        return [KeyTurned(vote=self.vote, member=context.actor, share=self.share)]


class KeyTurned(BoxEvent, frozen=True):
    """A member has given a proven share; an objection made before stays on record."""

    vote: str
    member: str
    share: KeyShare

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        shares = box_of(meeting.votes[self.vote]).shares
        return with_box(meeting, self.vote, shares={**shares, self.member: self.share})


class ObjectToBox(Command, frozen=True):
    """Put on record, as a member of the committee, what is wrong with a box not yet declared."""

    allowed: ClassVar = DELEGATE
    vote: str
    objection: Objection

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = _entrusted(meeting, context, self.vote)
        if vote.stage not in UNDECIDED:
            raise UserError("vote_not_counting")
        if context.actor in box_of(vote).objections:
            raise UserError("box_done_already")
        return [BoxObjected(vote=self.vote, member=context.actor, objection=self.objection)]


class BoxObjected(BoxEvent, frozen=True):
    """A member objects; whoever presides decides what follows."""

    vote: str
    member: str
    objection: Objection

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        before = box_of(meeting.votes[self.vote]).objections
        return with_box(meeting, self.vote, objections={**before, self.member: self.objection})


COMMANDS = (TurnKey, ObjectToBox)
EVENTS = (BoxClosed, KeyTurned, BoxObjected)
