"""A verifiable vote's public record: one JSON file from which anybody can count again."""

from collections.abc import Iterable, Sequence

from msgspec import Struct
from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.kinds import VoteStage
from hub.meeting.state.box_state import KeyShare, VoteBox
from hub.meeting.state.vote_state import Vote
from hub.meeting.verifiable.encrypted_ballots import box_of
from hub.meeting.verifiable.hashes import FORMAT
from hub.verifiable.keys import combine

NOTICE = (
    "Bỏ phiếu kín có kiểm chứng chưa được chuyên gia độc lập thẩm định. "
    "No independent expert has reviewed the verifiable ballot."
)


class PublicRecord(Struct, frozen=True, kw_only=True, omit_defaults=True):
    format: str
    notice: str
    stage: VoteStage
    manifest: str
    digest: str | None = None
    trackers: tuple[str, ...] | None = None
    ballots: tuple[bytes, ...] | None = None
    shares: tuple[KeyShare, ...] | None = None
    counts: tuple[int, ...] | None = None


def sums_of(box: VoteBox) -> list[bytes]:
    return [bytes.fromhex(point) for point in box.sums]


def counts_of(box: VoteBox) -> list[int]:
    """Return each column's count in a box for which enough keys were turned."""
    return combine(sums_of(box), list(box.shares.values()), len(box.trackers))


def is_archived(ballots: Sequence[bytes]) -> bool:
    """Say whether a box was restored from an archive, which gives each tracker an empty ballot."""
    return bool(ballots) and not any(ballots)


def record_of(vote: Vote, ballots: Iterable[bytes]) -> PublicRecord:
    """Return what the room may know by now; shares tell the result, so they wait for the chair."""
    box = box_of(vote)
    record = PublicRecord(format=FORMAT, notice=NOTICE, stage=vote.stage, manifest=box.manifest)
    if vote.stage in (VoteStage.OPEN, VoteStage.ANNULLED):
        return record
    held = tuple(sorted(ballots))
    if is_archived(held):  # a verifier would take it for a forgery
        raise UserError("box_no_record")
    record = replace(record, digest=box.digest, trackers=box.trackers, ballots=held)
    if vote.stage is not VoteStage.DECLARED:
        return record
    return replace(record, shares=tuple(box.shares.values()), counts=tuple(counts_of(box)))
