"""The public facts of verifiable ballots: the committee's sealing, and each vote's box."""

from enum import StrEnum
from typing import Annotated

from msgspec import Meta, Struct

from hub.meeting.personnel.sheets import Committee

Hex32 = Annotated[str, Meta(pattern="^[0-9a-f]{64}$", max_length=64)]
Hex64 = Annotated[str, Meta(pattern="^[0-9a-f]{128}$", max_length=128)]


class SealingStage(StrEnum):
    """How far the counting committee is with its keys."""

    PLEDGING = "pledging"
    DEALING = "dealing"
    CONFIRMING = "confirming"
    SEALED = "sealed"
    BROKEN = "broken"
    DISCHARGED = "discharged"


class SealingFault(StrEnum):
    """Why a member rejects a sealing: fingerprints differ, a key is false, or one's own is lost."""

    FINGERPRINT = "fingerprint"
    FALSE_KEY = "false_key"
    DEVICE = "device"


class Objection(StrEnum):
    """Why a member of the counting committee does not open a box."""

    OTHER_COMMITTEE = "other_committee"
    OTHER_VOTE = "other_vote"
    FALSE_BALLOT = "false_ballot"
    BALLOT_DROPPED = "ballot_dropped"
    OTHER_BOX = "other_box"
    OPENED_BEFORE = "opened_before"


class Dealing(Struct, frozen=True, kw_only=True):
    """A member's Feldman commitments, and the proof of knowing the first one's secret."""

    commitments: tuple[Hex32, ...]
    proof: Hex64


class KeyShare(Struct, frozen=True, kw_only=True):
    """A partial decryption of every column's sum, with its proof; `member` counts from 1."""

    member: int
    factors: tuple[Hex32, ...]
    proof: Hex64


class Trustee(Struct, frozen=True, kw_only=True):
    """A member who holds a key; envelopes are encrypted to `exchange`."""

    name: str
    exchange: str = ""
    pledge: str = ""
    dealing: Dealing | None = None
    confirmed: bool = False
    wiped: bool = False


class Sealing(Struct, frozen=True, kw_only=True):
    """One making of keys; it serves every vote until the committee is discharged."""

    id: str
    nonce: str
    committee: Committee | None
    trustees: dict[str, Trustee]
    fault: SealingFault | None = None
    fault_by: str | None = None
    discharged: bool = False

    @property
    def threshold(self) -> int:
        return threshold_of(len(self.trustees))

    @property
    def stage(self) -> SealingStage:
        trustees = self.trustees.values()
        if self.discharged:
            return SealingStage.DISCHARGED
        if self.fault:
            return SealingStage.BROKEN
        if not all(trustee.pledge for trustee in trustees):
            return SealingStage.PLEDGING
        if not all(trustee.dealing for trustee in trustees):
            return SealingStage.DEALING
        sealed = all(trustee.confirmed for trustee in trustees)
        return SealingStage.SEALED if sealed else SealingStage.CONFIRMING

    def place_of(self, person: str) -> int:
        """Return a member's number in the sharing, from 1."""
        return list(self.trustees).index(person) + 1


def threshold_of(members: int) -> int:
    """Return how many keys open a box: a majority."""
    return members // 2 + 1


class VoteBox(Struct, frozen=True, kw_only=True):
    """A verifiable vote from its opening on; `voters` were issued a ballot.

    `election` is the digest of `manifest`. `digest`, `trackers` and `sums` come with the close.
    """

    sealing: Sealing
    manifest: str
    election: str
    voters: frozenset[str]
    challenges: int = 0
    digest: str = ""
    trackers: tuple[str, ...] = ()
    sums: tuple[str, ...] = ()
    shares: dict[str, KeyShare] = {}
    objections: dict[str, Objection] = {}

    @property
    def missing(self) -> int:
        """How many more keys it takes to open the box."""
        return max(0, self.sealing.threshold - len(self.shares))
