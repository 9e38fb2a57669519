"""The part `box`: the committee's sealing and the verifiable vote before a room."""

from hub.meeting.kinds import Stage, VoteStage
from hub.meeting.memo import memoize_last
from hub.meeting.shape import Shape
from hub.meeting.sitting.attendance import present_delegates
from hub.meeting.state.box_state import (
    Dealing,
    Objection,
    Sealing,
    SealingFault,
    SealingStage,
    Trustee,
    VoteBox,
)
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.verifiable import readiness
from hub.meeting.verifiable.hashes import code_of
from hub.meeting.verifiable.manifest import transcript_of
from hub.meeting.verifiable.readiness import BoxObstacle, BoxWait
from hub.meeting.votes.votes import frozen_of


class TrusteeShape(Shape, frozen=True):
    """A member of the counting committee, and how far that member's key is."""

    name: str
    present: bool
    confirmed: bool
    wiped: bool
    exchange: str | None = None
    pledge: str | None = None
    dealing: Dealing | None = None


class SealingShape(Shape, frozen=True):
    """The newest sealing. `threshold` of its members open a box; `order` numbers them from 1."""

    id: str
    nonce: str
    stage: SealingStage
    threshold: int
    order: tuple[str, ...]
    members: dict[str, TrusteeShape]
    fingerprint: str | None = None
    fault: SealingFault | None = None
    fault_by: str | None = None


class VoteBoxShape(Shape, frozen=True):
    """The box of a verifiable vote. `unissued` were present without a credential.

    The close brings `trackers` and `code`, the start of their digest. `turned` have given their
    share, and `missing` more must. `wait` is there until the count.
    """

    vote: str
    election: str
    manifest: str
    fingerprint: str
    issued: int
    unissued: tuple[str, ...]
    challenges: int
    turned: tuple[str, ...]
    missing: int
    objections: dict[str, Objection]
    code: str | None = None
    trackers: tuple[str, ...] | None = None
    wait: BoxWait | None = None


class BoxPart(Shape, frozen=True):
    """Part `box`: verifiable ballots, where the council has allowed them.

    While `enrolling`, tablets keep a credential enrolled; the `keyless` are present without one.
    `obstacle` says why no such vote could open now. `past` gives each declared vote's `election`.
    """

    enrolling: bool
    keyless: tuple[str, ...]
    past: dict[str, str]
    obstacle: BoxObstacle | None = None
    sealing: SealingShape | None = None
    vote: VoteBoxShape | None = None


def box_reads(meeting: Meeting, place: str) -> tuple[object, ...]:
    if not _is_shown(meeting):
        return ()
    keys = (meeting.sealing, meeting.committee, meeting.credentials)
    boxed = (
        entry for vote in meeting.votes.values() if vote.box for entry in (vote.box, vote.stage)
    )
    there = (meeting.session, meeting.attendance, meeting.people)
    return (*keys, *there, meeting.rooms[place].vote, *boxed)


def _is_shown(meeting: Meeting) -> bool:
    used = meeting.sealing is not None or _any_verifiable(meeting.votes)
    return used or readiness.is_allowed(meeting)


@memoize_last
def _any_verifiable(votes: dict[str, Vote]) -> bool:
    return any(vote.verifiable for vote in votes.values())


def box_part(meeting: Meeting, place: str) -> BoxPart | None:
    if not _is_shown(meeting):
        return None
    vote = meeting.votes.get(meeting.rooms[place].vote or "")
    declared = (entry for entry in meeting.votes.values() if entry.stage is VoteStage.DECLARED)
    return BoxPart(
        enrolling=readiness.is_allowed(meeting) and meeting.session.stage is not Stage.CLOSED,
        keyless=readiness.keyless(meeting),
        past={entry.id: entry.box.election for entry in declared if entry.box},
        obstacle=readiness.obstacle(meeting),
        sealing=_sealing(meeting, meeting.sealing) if meeting.sealing else None,
        vote=_box(meeting, vote, vote.box) if vote and vote.box else None,
    )


def _sealing(meeting: Meeting, sealing: Sealing) -> SealingShape:
    present, trustees = present_delegates(meeting), sealing.trustees
    dealt = all(trustee.dealing for trustee in trustees.values())
    return SealingShape(
        id=sealing.id,
        nonce=sealing.nonce,
        stage=SealingStage.DISCHARGED if meeting.session.stage is Stage.CLOSED else sealing.stage,
        threshold=sealing.threshold,
        order=tuple(trustees),
        members={
            who: _trustee(trustee, present=who in present) for who, trustee in trustees.items()
        },
        fingerprint=transcript_of(sealing).fingerprint if dealt else None,
        fault=sealing.fault,
        fault_by=sealing.fault_by,
    )


def _trustee(trustee: Trustee, *, present: bool) -> TrusteeShape:
    return TrusteeShape(
        name=trustee.name,
        present=present,
        confirmed=trustee.confirmed,
        wiped=trustee.wiped,
        exchange=trustee.exchange or None,
        pledge=trustee.pledge or None,
        dealing=trustee.dealing,
    )


def _box(meeting: Meeting, vote: Vote, box: VoteBox) -> VoteBoxShape:
    return VoteBoxShape(
        vote=vote.id,
        election=box.election,
        manifest=box.manifest,
        fingerprint=transcript_of(box.sealing).fingerprint,
        issued=len(box.voters),
        unissued=tuple(who for who in frozen_of(vote).roll if who not in box.voters),
        challenges=box.challenges,
        turned=tuple(box.shares),
        missing=box.missing,
        objections=box.objections,
        code=code_of(bytes.fromhex(box.digest)) if box.digest else None,
        trackers=box.trackers if box.digest else None,
        wait=readiness.wait_of(meeting, box) if vote.stage is VoteStage.COUNTING else None,
    )
