"""The counting committee makes its keys in the room: each pledges, deals, and confirms aloud."""

from collections.abc import Iterable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.conditions import refuse_closed_session, refuse_outside_hall, require_open_sitting
from hub.meeting.people import Role
from hub.meeting.state.box_state import Dealing, Hex32, Sealing, SealingFault, SealingStage, Trustee
from hub.meeting.state.meeting import Meeting
from hub.meeting.verifiable.manifest import pledge_of, sealing_context, transcript_of
from hub.meeting.verifiable.readiness import BoxObstacle, members_present, refuse_off
from hub.meeting.votes.committee import DESK, LEAST
from hub.meeting.votes.secret_ballots import HELD_IN_THE_BOX

UNDER_WAY = (SealingStage.PLEDGING, SealingStage.DEALING, SealingStage.CONFIRMING)


def sealing_of(meeting: Meeting) -> Sealing:
    """Return the newest sealing, or raise UserError."""
    if meeting.sealing is None:
        raise UserError(BoxObstacle.NOT_SEALED.value)
    return meeting.sealing


def _refuse_keys_in_use(meeting: Meeting, room: str) -> None:
    refuse_outside_hall(room)
    if any(vote.box and vote.stage in HELD_IN_THE_BOX for vote in meeting.votes.values()):
        raise UserError("box_keys_in_use")


def _with_sealing(meeting: Meeting, **changes: object) -> Meeting:
    return replace(meeting, sealing=replace(sealing_of(meeting), **changes))


def _with_trustee(meeting: Meeting, person: str, **changes: object) -> Meeting:
    trustees = sealing_of(meeting).trustees
    changed = replace(trustees[person], **changes)
    return _with_sealing(meeting, trustees={**trustees, person: changed})


class BoxEvent(Event, frozen=True):
    """An event that shows in the part `box` and in nobody's own."""

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


class BeginSealing(Command, frozen=True):
    """Have the committee's members who are present make new keys, except those in `without`."""

    allowed: ClassVar = DESK
    without: tuple[str, ...] = ()

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        require_open_sitting(meeting)
        refuse_off(meeting)
        _refuse_keys_in_use(meeting, self.room)
        if meeting.committee is None:
            raise UserError(BoxObstacle.NO_COMMITTEE.value)
        if not context.private:
            raise UserError("secret_needs_https")
        members = tuple(value for value in members_present(meeting) if value not in self.without)
        if len(members) < LEAST:
            raise UserError(BoxObstacle.MEMBERS_ABSENT.value)
        return [SealingBegun(members=members)]


class SealingBegun(BoxEvent, frozen=True):
    """These members make keys; those of any earlier sealing serve no more."""

    members: tuple[str, ...]

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        trustees = {member: Trustee(name=meeting.people[member].name) for member in self.members}
        sealing = Sealing(
            id=stamp.id, nonce=stamp.previous, committee=meeting.committee, trustees=trustees
        )
        return replace(meeting, sealing=sealing)


class TrusteeCommand(Command, frozen=True):
    """What a member's device says about the sealing that it names."""

    allowed: ClassVar = frozenset({Role.DELEGATE})
    sealing: str

    def trustee(self, meeting: Meeting, context: CommandContext, *stages: SealingStage) -> Trustee:
        refuse_closed_session(meeting)
        sealing = sealing_of(meeting)
        if context.actor not in sealing.trustees:
            raise UserError("box_no_member")
        if sealing.id != self.sealing or sealing.stage not in stages:
            raise UserError("box_other_step")
        if not context.private:
            raise UserError("secret_needs_https")
        return sealing.trustees[context.actor]


class PledgeKey(TrusteeCommand, frozen=True):
    """Publish the hash of one's dealing, and the key to which the others encrypt its envelopes."""

    exchange: Hex32
    pledge: Hex32

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        if self.trustee(meeting, context, SealingStage.PLEDGING).pledge:
            raise UserError("box_done_already")
        return [KeyPledged(member=context.actor, exchange=self.exchange, pledge=self.pledge)]


class KeyPledged(BoxEvent, frozen=True):
    """A member is bound to a dealing, before having seen anybody else's."""

    member: str
    exchange: str
    pledge: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return _with_trustee(meeting, self.member, exchange=self.exchange, pledge=self.pledge)


class DealKey(TrusteeCommand, frozen=True):
    """Show the pledged dealing, with an envelope for each member; envelopes are not journaled."""

    dealing: Dealing
    envelopes: tuple[Hex32, ...]

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        trustee, sealing = self.trustee(meeting, context, SealingStage.DEALING), sealing_of(meeting)
        if trustee.dealing:
            raise UserError("box_done_already")
        place = sealing.place_of(context.actor)
        pledge = pledge_of(sealing_context(sealing), place, trustee.exchange, self.dealing)
        if pledge != trustee.pledge or len(self.envelopes) != len(sealing.trustees):
            raise UserError("box_false_key")
        return [KeyDealt(member=context.actor, dealing=self.dealing)]


class KeyDealt(BoxEvent, frozen=True):
    """A member's part of the committee's key is public."""

    member: str
    dealing: Dealing

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return _with_trustee(meeting, self.member, dealing=self.dealing)


class ConfirmKey(TrusteeCommand, frozen=True):
    """Confirm that the fingerprint read aloud is one's own; another breaks the sealing."""

    fingerprint: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        if self.trustee(meeting, context, SealingStage.CONFIRMING).confirmed:
            raise UserError("box_done_already")
        if self.fingerprint != transcript_of(sealing_of(meeting)).fingerprint:
            return [SealingRejected(member=context.actor, fault=SealingFault.FINGERPRINT)]
        return [KeyConfirmed(member=context.actor, fingerprint=self.fingerprint)]


class KeyConfirmed(BoxEvent, frozen=True):
    """A member holds a key under this fingerprint; with the last one the box is sealed."""

    member: str
    fingerprint: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return _with_trustee(meeting, self.member, confirmed=True)


class RejectSealing(TrusteeCommand, frozen=True):
    """Say that a sealing under way has gone wrong, so that it is begun anew."""

    fault: SealingFault

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        self.trustee(meeting, context, *UNDER_WAY)
        return [SealingRejected(member=context.actor, fault=self.fault)]


class SealingRejected(BoxEvent, frozen=True):
    """No vote opens under these keys."""

    member: str
    fault: SealingFault

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return _with_sealing(meeting, fault=self.fault, fault_by=self.member)


class DischargeKeys(Command, frozen=True):
    """End the sealing, so that the members' devices wipe their keys."""

    allowed: ClassVar = DESK

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_closed_session(meeting)
        _refuse_keys_in_use(meeting, self.room)
        if sealing_of(meeting).discharged:
            raise UserError("box_done_already")
        return [KeysDischarged()]


class KeysDischarged(BoxEvent, frozen=True):
    """The committee's keys are no longer needed."""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return _with_sealing(meeting, discharged=True)


class WipeKey(TrusteeCommand, frozen=True):
    """Say that one's key is gone: wiped after the discharge, or lost with its device before."""

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        if self.trustee(meeting, context, SealingStage.SEALED, SealingStage.DISCHARGED).wiped:
            raise UserError("box_done_already")
        return [KeyWiped(member=context.actor)]


class KeyWiped(BoxEvent, frozen=True):
    """A member no longer holds a key."""

    member: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return _with_trustee(meeting, self.member, wiped=True)


COMMANDS = (BeginSealing, PledgeKey, DealKey, ConfirmKey, RejectSealing, DischargeKeys, WipeKey)
EVENTS = (
    *(SealingBegun, KeyPledged, KeyDealt, KeyConfirmed),
    *(SealingRejected, KeysDischarged, KeyWiped),
)
