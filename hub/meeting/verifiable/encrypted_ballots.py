"""A tablet enrols a credential, is issued a ballot with it, and casts or spoils that ballot."""

from collections.abc import Iterable
from typing import Annotated, ClassVar

from msgspec import Meta
from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.conditions import refuse_closed_session
from hub.meeting.kinds import Form
from hub.meeting.people import Role
from hub.meeting.state.box_state import Hex32, VoteBox
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.verifiable.hashes import election_of
from hub.meeting.verifiable.key_ceremony import BoxEvent, sealing_of
from hub.meeting.verifiable.readiness import refuse_off
from hub.meeting.votes.ballots import receiving_vote
from hub.meeting.votes.secret_ballots import SecretBallotGiven, refuse_dropping
from hub.meeting.votes.votes import is_entitled, with_vote

DELEGATE = frozenset({Role.DELEGATE})
MOST_CHALLENGES = 1000  # they name nobody, so only their sum can be bounded


def box_of(vote: Vote) -> VoteBox:
    """Return the box of a verifiable vote that was opened, or raise UserError."""
    if vote.box is None:
        raise UserError("wrong_form")
    return vote.box


def with_box(meeting: Meeting, vote: str, **changes: object) -> Meeting:
    return with_vote(meeting, vote, box=replace(box_of(meeting.votes[vote]), **changes))


def _issuing_box(meeting: Meeting, context: CommandContext, name: str) -> VoteBox:
    """Return the open box for which the asker still holds a ballot, or raise UserError."""
    vote = receiving_vote(meeting, context, name, Form.SECRET)
    refuse_dropping(vote, context, encrypted=True)
    if context.actor not in box_of(vote).voters:
        raise UserError("box_no_ballot")
    return box_of(vote)


class EnrolCredential(Command, frozen=True):
    """Hand in the public `key` for one's next verifiable ballot, in place of an earlier one.

    Only `label` is journaled. Choose it at random: `own.credential` returns it until it is used.
    """

    allowed: ClassVar = DELEGATE
    only_latest_device: ClassVar = True
    key: Hex32
    label: Annotated[str, Meta(min_length=1, max_length=32)]

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_closed_session(meeting)
        refuse_off(meeting)
        if not is_entitled(meeting, context.actor):
            raise UserError("not_entitled")
        if not context.private:
            raise UserError("secret_needs_https")
        return [CredentialEnrolled(person=context.actor, label=self.label)]


class CredentialEnrolled(Event, frozen=True):
    """A delegate's tablet holds a credential for the next verifiable vote."""

    paced: ClassVar = True
    person: str
    label: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return replace(meeting, credentials={**meeting.credentials, self.person: self.label})

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return (self.person,)


class BallotsIssued(Event, frozen=True):
    """The box of a vote that has just opened takes ballots of these voters, under this manifest.

    Their credentials are used up: two rolls with the same keys would name whoever left in between.
    """

    vote: str
    voters: tuple[str, ...]
    manifest: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        box = VoteBox(
            sealing=sealing_of(meeting),
            manifest=self.manifest,
            election=election_of(self.manifest).hex(),
            voters=frozenset(self.voters),
        )
        left = {
            who: credential
            for who, credential in meeting.credentials.items()
            if who not in box.voters
        }
        return with_vote(replace(meeting, credentials=left), self.vote, box=box)


class DropEncryptedBallot(Command, frozen=True):
    """Put a ballot that the tablet has encrypted and proven (base64) into a verifiable box."""

    allowed: ClassVar = DELEGATE
    only_latest_device: ClassVar = True
    vote: str
    ballot: str

    def __repr__(self) -> str:  # no log ever sets a ciphertext beside its sender
        return f"DropEncryptedBallot(vote={self.vote!r})"

    def proof_size(self) -> int:
        return len(self.ballot)

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        _issuing_box(meeting, context, self.vote)
        return [SecretBallotGiven(vote=self.vote, person=context.actor)]


class SpoilBallot(Command, frozen=True):
    """Say that one has opened a ballot to check the tablet. The journal names nobody."""

    allowed: ClassVar = DELEGATE
    only_latest_device: ClassVar = True
    anonymous: ClassVar = True
    vote: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        if _issuing_box(meeting, context, self.vote).challenges >= MOST_CHALLENGES:
            raise UserError("nothing_changed")
        return [BallotSpoiled(vote=self.vote)]


class BallotSpoiled(BoxEvent, frozen=True):
    """Somebody has checked a ballot and exchanged it for a new one."""

    paced: ClassVar = True
    vote: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        before = box_of(meeting.votes[self.vote]).challenges
        return with_box(meeting, self.vote, challenges=before + 1)


COMMANDS = (EnrolCredential, DropEncryptedBallot, SpoilBallot)
EVENTS = (CredentialEnrolled, BallotsIssued, BallotSpoiled)
