"""Work out which votes a loss of events touched, by comparing states of the meeting."""

from collections.abc import Collection, Iterator
from typing import NamedTuple

from hub.meeting.kinds import Form, VoteStage
from hub.meeting.outside import without_any_closed_period
from hub.meeting.state.loss_state import Loss, LossEffect, LostVote
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.losses import RecordLoss
from hub.meeting.votes.votes import OVER, UNDECIDED


class Evidence(NamedTuple):
    """What a hub knows of a journal that no longer holds the last event which the hub saw.

    That event has the number `last` and the time `until`. `stored` is the meeting in the database.
    `known` is the meeting after that event, or None if the hub cannot rebuild it. With `restores`,
    the hub puts the missing events back. Unless it is `certain`, later ones may have existed.
    """

    stored: Meeting
    known: Meeting | None
    last: int
    until: int
    restores: bool
    certain: bool

    @property
    def current(self) -> Meeting:
        """The meeting in which the loss is recorded."""
        return self.known if self.known and self.restores else self.stored

    @property
    def is_recorded(self) -> bool:
        """Whether another hub has recorded a loss that includes the events which this one knows."""
        return any(
            not recorded.loss.restored
            and recorded.loss.last >= self.last
            and recorded.loss.until >= self.until
            for recorded in self.stored.losses
        )


def assess_loss(evidence: Evidence, damaged_boxes: Collection[str]) -> RecordLoss:
    """Return the command that records a loss.

    `damaged_boxes` are the votes whose stored ballots do not match the current meeting.
    """
    votes = tuple(_lost_votes(evidence, damaged_boxes))
    annulled = (lost.vote for lost in votes if lost.effect is LossEffect.ANNULLED)
    loss = Loss(
        last=evidence.last,
        until=evidence.until,
        restored=evidence.current.number - evidence.stored.number,
        certain=evidence.certain,
        votes=votes,
    )
    return RecordLoss(loss=loss, boxes=tuple(dict.fromkeys((*damaged_boxes, *annulled))))


def _lost_votes(evidence: Evidence, damaged_boxes: Collection[str]) -> Iterator[LostVote]:
    latest = evidence.known or evidence.stored
    public = without_any_closed_period(latest).votes
    for vote in latest.votes.values():
        stored = _same_vote(evidence.stored, vote)
        current = _same_vote(evidence.current, vote)
        voters = _lost_voters(vote, stored)
        changed = bool(voters) or _lost_a_step(vote, stored)
        unsafe = current is not None and (
            (changed and not evidence.restores)
            or _may_lack_ballots(evidence, current)
            or vote.id in damaged_boxes
        )
        if changed or unsafe:
            effect = _effect(evidence, current, unsafe=unsafe)
            are_back = evidence.restores and effect is not LossEffect.ANNULLED
            yield LostVote(
                vote=current.id if current else "",
                item=vote.item,
                title=vote.title if vote.id in public else "",
                effect=effect,
                stage=vote.stage if evidence.known else None,
                passed=vote.result.passed if vote.result else None,
                voters=() if are_back else voters,
                unboxed=vote.id in damaged_boxes and _is_declared(current),
            )


def _effect(evidence: Evidence, current: Vote | None, *, unsafe: bool) -> LossEffect:
    if current is None or current.stage not in UNDECIDED or not unsafe:
        return LossEffect.RESTORED if evidence.restores else LossEffect.MISSING
    # A second count of a secret box, beside the first, would show how the last voters chose.
    return LossEffect.ANNULLED if current.form is Form.SECRET else LossEffect.HELD


def _is_declared(vote: Vote | None) -> bool:
    return vote is not None and vote.stage is VoteStage.DECLARED


def _same_vote(meeting: Meeting, vote: Vote) -> Vote | None:
    """Return the vote in another state. A journal that went on may have used its id again."""
    found = meeting.votes.get(vote.id)
    return found if found and found.prepared_at == vote.prepared_at else None


def _lost_voters(vote: Vote, stored: Vote | None) -> tuple[str, ...]:
    """Return the people whose last ballot the stored vote lacks."""
    kept = {**stored.ballots, **stored.given} if stored else {}
    cast = {**vote.ballots, **vote.given}
    return tuple(person for person, ballot in cast.items() if kept.get(person) != ballot)


def _lost_a_step(vote: Vote, stored: Vote | None) -> bool:
    """Return whether the stored vote lacks the opening, the close, the result or the annulment."""
    if stored is None:
        return vote.opened_at is not None
    steps = ("opened_at", "closed_at", "declared_at", "annulled_at")
    return any(getattr(vote, step) not in (None, getattr(stored, step)) for step in steps)


def _may_lack_ballots(evidence: Evidence, vote: Vote) -> bool:
    """Return whether a vote was open at the last known event, and later ones may be lost too."""
    if evidence.certain or vote.stage in OVER or vote.stage is VoteStage.PREPARED:
        return False
    opened_before = (vote.opened_at or 0) <= evidence.until
    return opened_before and (vote.closed_at is None or vote.closed_at > evidence.until)
