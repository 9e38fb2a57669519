"""Proves from the journal alone how verifiable boxes were sealed, filled, closed and unlocked."""

from collections.abc import Callable
from typing import Any

import msgspec

from hub.meeting.base import ANONYMOUS_ACTOR
from hub.meeting.kinds import VoteStage
from hub.meeting.state.box_state import Sealing, SealingStage
from hub.meeting.verifiable import key_ceremony as keys
from hub.meeting.verifiable.decryption import BoxClosed, BoxObjected, KeyTurned
from hub.meeting.verifiable.encrypted_ballots import BallotsIssued, BallotSpoiled, box_of
from hub.meeting.verifiable.manifest import manifest_of, pledge_of, sealing_context, transcript_of
from hub.meeting.verifiable.readiness import FEWEST_BALLOTS
from hub.meeting.votes.committee import LEAST
from hub.meeting.votes.secret_ballots import SecretBallotGiven
from hub.meeting.votes.votes import UNDECIDED, frozen_of
from hub.record.replay import Step, VerificationError
from hub.verifiable.ballots import election_in
from hub.verifiable.keys import check_dealing, check_share
from hub.verifiable.record import sums_of


def check_keys(step: Step) -> None:
    """Raise Misfit at an event of a verifiable vote that is unproven or out of its turn."""
    if type(step.event) not in CHECKS:
        return
    holds, what = CHECKS[type(step.event)]
    try:
        right = holds(step, step.event)
    except ValueError, msgspec.MsgspecError:  # a false proof, or bytes that are none
        right = False
    if not right or getattr(step.event, "member", step.stamp.actor) != step.stamp.actor:
        raise VerificationError(step.stamp.number, what)


def _sealing(step: Step, *stages: SealingStage) -> Sealing:
    sealing = keys.sealing_of(step.before)
    if sealing.stage not in stages:
        raise ValueError("out of turn")
    return sealing


def _begun(step: Step, event: keys.SealingBegun) -> bool:
    chosen = step.before.committee.members if step.before.committee else ()
    return len(set(event.members).intersection(chosen)) == len(event.members) >= LEAST


def _pledged(step: Step, event: keys.KeyPledged) -> bool:
    return not _sealing(step, SealingStage.PLEDGING).trustees[event.member].pledge


def _dealt(step: Step, event: keys.KeyDealt) -> bool:
    sealing = _sealing(step, SealingStage.DEALING)
    context, place = sealing_context(sealing), sealing.place_of(event.member)
    check_dealing(context, place, len(sealing.trustees), event.dealing)
    dealer = sealing.trustees[event.member]
    return dealer.pledge == pledge_of(context, place, dealer.exchange, event.dealing)


def _confirmed(step: Step, event: keys.KeyConfirmed) -> bool:
    return event.fingerprint == transcript_of(_sealing(step, SealingStage.CONFIRMING)).fingerprint


def _rejected(step: Step, event: keys.SealingRejected) -> bool:
    return event.member in _sealing(step, *keys.UNDER_WAY).trustees


def _wiped(step: Step, event: keys.KeyWiped) -> bool:
    sealing = _sealing(step, SealingStage.SEALED, SealingStage.DISCHARGED)
    return not sealing.trustees[event.member].wiped


def _issued(step: Step, event: BallotsIssued) -> bool:
    vote, sealing = step.before.votes[event.vote], _sealing(step, SealingStage.SEALED)
    if not vote.verifiable or vote.box or vote.stage is not VoteStage.OPEN:
        return False
    roll = [key.hex() for key in election_in(event.manifest).roll]
    entitled = frozen_of(vote).roll.keys() & step.before.credentials.keys()
    return (
        len(entitled.intersection(event.voters)) == len(event.voters) == len(roll)
        and sealing.committee == vote.committee
        and event.manifest == manifest_of(step.before, vote, sealing, roll)
    )


def _given(step: Step, event: SecretBallotGiven) -> bool:
    vote = step.before.votes[event.vote]
    return event.person in vote.box.voters if vote.box else not vote.verifiable


def _spoiled(step: Step, event: BallotSpoiled) -> bool:
    return (
        step.before.votes[event.vote].stage is VoteStage.OPEN
        and step.stamp.actor == ANONYMOUS_ACTOR
    )


def _closed(step: Step, event: BoxClosed) -> bool:
    vote = step.before.votes[event.vote]
    return (
        vote.stage is VoteStage.COUNTING
        and not box_of(vote).digest
        and list(event.trackers) == sorted(set(event.trackers))
        and len(event.trackers) == len(vote.given)
        and len(event.sums) == 2 * len(election_in(box_of(vote).manifest).layout.columns)
    )


def _turned(step: Step, event: KeyTurned) -> bool:
    vote = step.before.votes[event.vote]
    box = box_of(vote)
    election = election_in(box.manifest)
    check_share(election.id, election.committee, sums_of(box), event.share)
    return (
        vote.stage is VoteStage.COUNTING
        and len(box.trackers) >= FEWEST_BALLOTS
        and event.share.member == box.sealing.place_of(event.member)
    )


def _objected(step: Step, event: BoxObjected) -> bool:
    vote = step.before.votes[event.vote]
    silent = box_of(vote).sealing.trustees.keys() - box_of(vote).objections.keys()
    return vote.stage in UNDECIDED and event.member in silent


CHECKS: dict[type, tuple[Callable[[Step, Any], bool], str]] = {
    keys.SealingBegun: (_begun, "sealing"),
    keys.KeyPledged: (_pledged, "sealing"),
    keys.KeyDealt: (_dealt, "sealing"),
    keys.KeyConfirmed: (_confirmed, "sealing"),
    keys.SealingRejected: (_rejected, "sealing"),
    keys.KeyWiped: (_wiped, "sealing"),
    BallotsIssued: (_issued, "manifest"),
    SecretBallotGiven: (_given, "not_on_roll"),
    BallotSpoiled: (_spoiled, "not_open"),
    BoxClosed: (_closed, "box_amount"),
    KeyTurned: (_turned, "share"),
    BoxObjected: (_objected, "not_open"),
}
