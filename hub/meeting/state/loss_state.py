"""What a session remembers of the times when its journal lost acknowledged events."""

from enum import StrEnum

from msgspec import Struct

from hub.meeting.kinds import VoteStage


class LossEffect(StrEnum):
    """What a loss of events means for a vote.

    `restored`: its events were put back. `annulled`: its secret box may lack ballots. `held`: it
    waits for the chair. `missing`: the journal lacks it, or has ended it in another way.
    """

    RESTORED = "restored"
    ANNULLED = "annulled"
    HELD = "held"
    MISSING = "missing"


class LostVote(Struct, frozen=True, kw_only=True):
    """A vote that a loss touched. `stage` and `passed` say how far it had come, if that is known.

    `vote` is empty if the journal no longer has it, and `title` if it was held in a closed sitting.
    `voters` are the people whose ballots are gone. `unboxed`: its declared result stands, but its
    secret ballots are gone.
    """

    vote: str
    item: str | None = None
    title: str
    effect: LossEffect
    stage: VoteStage | None = None
    passed: bool | None = None
    voters: tuple[str, ...] = ()
    unboxed: bool = False

    @property
    def may_continue(self) -> bool:
        """Whether the vote can go on. It cannot if it had ended with ballots that are now gone."""
        if self.stage is VoteStage.ANNULLED:
            return False
        return self.stage in (None, VoteStage.OPEN) or not self.voters


class Loss(Struct, frozen=True, kw_only=True):
    """Events that were acknowledged, and that the journal no longer held afterwards.

    `last` is the number of the last one known, and `until` its time. `restored` of them were put
    back; if none were, they are gone. Unless the loss is `certain`, more may be missing.
    """

    last: int
    until: int
    restored: int
    certain: bool
    votes: tuple[LostVote, ...] = ()


class RecordedLoss(Struct, frozen=True, kw_only=True):
    """A loss with the number and time of its event, and when the chair went on from it."""

    loss: Loss
    number: int
    at: int
    accepted_at: int | None = None
