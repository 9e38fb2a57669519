"""What every act about a vote needs: find it, replace it, count it, and say who may vote."""

from collections.abc import Mapping

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.kinds import Choice, VoteStage
from hub.meeting.memo import MemoizedMap, memoize_stable
from hub.meeting.personnel.sheets import Sheet, SheetTally
from hub.meeting.sitting.attendance import present_delegates
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.state.vote_state import Frozen, Tally, Turnover, Vote

UNDECIDED = frozenset({VoteStage.OPEN, VoteStage.COUNTING, VoteStage.CLOSED})
OVER = frozenset({VoteStage.DECLARED, VoteStage.ANNULLED})


def find_vote(meeting: Meeting, vote: str, room: str) -> Vote:
    """Return a vote of a room; rights over a room give none over another room's votes."""
    result = meeting.votes.get(vote)
    if result is None or result.room != room:
        raise UserError("unknown_vote")
    return result


def put_by(meeting: Meeting, vote: Vote) -> bool:
    """Say whether another vote has taken the place of one that was only prepared."""
    return vote.stage is VoteStage.PREPARED and meeting.rooms[vote.room].vote != vote.id


def just_annulled(vote: Vote, item: Item | None) -> bool:
    """Say whether a vote was held and annulled, and no other item has begun since."""
    held = vote.stage is VoteStage.ANNULLED and vote.opened_at is not None
    if item is None or vote.item == item.id:
        return held and vote.item == (item and item.id)
    return held and (item.started_at or 0) < (vote.annulled_at or 0)


def with_vote(meeting: Meeting, vote: str, **changes: object) -> Meeting:
    """Return the meeting with one vote replaced."""
    changed = replace(meeting.votes[vote], **changes)
    if meeting.votes[vote].stage is VoteStage.OPEN and changed.stage is not VoteStage.OPEN:
        changed = replace(changed, turnover=_turnover(meeting, changed))
    return replace(meeting, votes={**meeting.votes, vote: changed})


def _turnover(meeting: Meeting, vote: Vote) -> Turnover | None:
    roll = set(frozen_of(vote).roll)
    present = set(present_delegates(meeting))
    turnover = Turnover(meeting.number + 1, len(roll - present), len(present - roll))
    return turnover if vote.halts or turnover.left else None


def frozen_of(vote: Vote) -> Frozen:
    """Return what was fixed at opening; asking it of a vote never opened is a fault."""
    if vote.frozen is None:
        raise AssertionError(f"vote {vote.id} was never opened")
    return vote.frozen


def sheet_of(vote: Vote) -> Sheet:
    """Return a personnel ballot's sheet; asking it of another vote is a fault."""
    if vote.sheet is None:
        raise AssertionError(f"vote {vote.id} has no sheet")
    return vote.sheet


def tally_of_sheet(vote: Vote) -> SheetTally:
    """Return a counted sheet's figures; asking it of another vote is a fault."""
    if vote.sheet_tally is None:
        raise AssertionError(f"the sheets of vote {vote.id} were never counted")
    return vote.sheet_tally


def is_entitled(meeting: Meeting, person: str) -> bool:
    """Say whether somebody could vote now: a delegate in office, recorded present."""
    return person in present_delegates(meeting)


def count_presses(vote: Vote) -> Tally:
    """Count the presses of a named vote as they stand."""
    choices = [press.choice for press in vote.ballots.values()]
    return tally_of(
        vote,
        in_favour=choices.count(Choice.FOR),
        against=choices.count(Choice.AGAINST),
        abstain=choices.count(Choice.ABSTAIN),
    )


def tally_of(vote: Vote, *, in_favour: int, against: int, abstain: int, invalid: int = 0) -> Tally:
    """Return a tally in which whoever was present is counted exactly once."""
    counted = in_favour + against + abstain + invalid
    return Tally(
        in_favour=in_favour,
        against=against,
        abstain=abstain,
        invalid=invalid,
        not_voted=frozen_of(vote).present - counted,
    )


def declared_votes(meeting: Meeting) -> list[Vote]:
    """Return the results that were not annulled, in the order of their declaration."""
    declared = (vote for vote in meeting.votes.values() if vote.stage is VoteStage.DECLARED)
    return sorted(declared, key=lambda vote: vote.declared_at or 0)


@memoize_stable
def votes_over(votes: Mapping[str, Vote]) -> tuple[Vote, ...]:
    """Return the votes of which nothing more becomes."""
    return tuple([vote for vote in votes.values() if vote.stage in OVER])


@memoize_stable
def without_ballots(votes: Mapping[str, Vote]) -> tuple[Vote, ...]:
    """Return all votes, the running ones without their ballots. A ballot leaves this the same."""
    return tuple(_WITHOUT_BALLOTS.of(votes).values())


def _without_ballots(vote: Vote) -> Vote:
    return vote if vote.stage in OVER else replace(vote, ballots={}, given={}, ready={}, box=None)


_WITHOUT_BALLOTS = MemoizedMap(_without_ballots)
