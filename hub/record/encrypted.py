"""Sets a verifiable box's stored ballots, and its counts, against what the journal says of it."""

from hub.meeting.kinds import VoteStage
from hub.meeting.state.box_state import VoteBox
from hub.meeting.state.vote_state import Vote
from hub.meeting.verifiable.encrypted_ballots import box_of
from hub.meeting.votes.votes import OVER
from hub.verifiable.ballots import Urn, check_ballot, election_in
from hub.verifiable.group import Unproven
from hub.verifiable.record import counts_of, is_archived

Stored = tuple[tuple[str, bytes], ...]  # each tracker with its ballot, sorted


def decrypt_counts(box: VoteBox) -> list[int] | None:
    """Return the counts that the shares give; None if they are too few, or give none."""
    try:
        return None if box.missing else counts_of(box)
    except Unproven:
        return None


def ballot_problem(vote: Vote, stored: Stored, *, thorough: bool) -> str:
    """Say what is wrong, if anything is. Proofs and sums take seconds, so only if `thorough`."""
    box = box_of(vote)
    if vote.stage is VoteStage.ANNULLED and box.missing:
        return "sealed_left" if stored else ""
    if vote.box_lost:
        return ""
    if len(stored) != len(vote.given):
        return "box_amount"
    trackers, ballots = tuple(value for value, _ in stored), [value for _, value in stored]
    if vote.stage is not VoteStage.OPEN and trackers != box.trackers:
        return "encrypted"
    if vote.stage in OVER and is_archived(ballots):
        return ""
    same = trackers == tuple(map(election_in(box.manifest).tracker, ballots))
    return "" if same and (not thorough or _add_up(box, ballots)) else "encrypted"


def _add_up(box: VoteBox, ballots: list[bytes]) -> bool:
    urn = Urn(election_in(box.manifest))
    try:
        for ballot in ballots:
            check_ballot(urn.election, ballot)
            urn.add(ballot)
    except Unproven:
        return False
    return not box.digest or tuple(value.hex() for value in urn.sums) == box.sums
