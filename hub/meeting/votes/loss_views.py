"""Tell the desk what a loss of events means, and a delegate that their ballot is gone."""

from hub.meeting.kinds import VoteStage
from hub.meeting.shapes import LossShape, LostVoteShape
from hub.meeting.state.loss_state import LossEffect, LostVote, RecordedLoss
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.losses import pending_losses
from hub.meeting.votes.votes import UNDECIDED


def loss_shape(meeting: Meeting) -> LossShape | None:
    """Return the losses that wait for the chair, as one."""
    pending = pending_losses(meeting)
    if not pending:
        return None
    losses = [recorded.loss for recorded in pending]
    return LossShape(
        number=pending[-1].number,
        until=max(loss.until for loss in losses),
        restored=all(loss.restored for loss in losses),
        certain=all(loss.certain for loss in losses),
        votes=tuple(_vote_shape(meeting, lost) for loss in losses for lost in loss.votes),
    )


def _vote_shape(meeting: Meeting, lost: LostVote) -> LostVoteShape:
    vote = meeting.votes.get(lost.vote)
    is_held = lost.effect is LossEffect.HELD
    was_annulled = is_held and vote is not None and vote.stage is VoteStage.ANNULLED
    return LostVoteShape(
        effect=LossEffect.MISSING if was_annulled else lost.effect,
        vote=lost.vote or None,
        title=(vote.title if vote else lost.title) or None,
        stage=lost.stage,
        passed=lost.passed,
        ballots=len(lost.voters),
        may_continue=lost.may_continue if is_held and not was_annulled else None,
        unboxed=lost.unboxed or None,
    )


def own_ballot_lost(meeting: Meeting, person: str) -> bool:
    """Return whether a person must still be told that a recorded ballot of theirs is gone."""
    return any(
        _still_matters(meeting, recorded, lost, person)
        for recorded in meeting.losses
        for lost in recorded.loss.votes
        if person in lost.voters
    )


def _still_matters(meeting: Meeting, recorded: RecordedLoss, lost: LostVote, person: str) -> bool:
    """Return whether the chair has yet to go on, or the vote goes on without a new ballot."""
    if recorded.accepted_at is None:
        return True
    vote = meeting.votes.get(lost.vote)
    if vote is None or lost.effect is not LossEffect.HELD or vote.stage not in UNDECIDED:
        return False
    ballot = vote.ballots.get(person)
    return ballot is None or ballot.number < recorded.number
