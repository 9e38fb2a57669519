"""One's own ballots in the votes that are over.

Part `own` is made for every screen at most events. So this is made once for each person when a
vote ends, and is the very same object until the next one does: comparing it costs nothing.
"""

from collections.abc import Callable
from functools import cache

from hub.meeting.kinds import Form
from hub.meeting.memo import MemoizedMap, memoize_last
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.vote_shapes import PastBallotShape
from hub.meeting.votes.votes import votes_over

Ballots = dict[str, PastBallotShape]


def own_past(meeting: Meeting, person: str) -> Ballots | None:
    """Return a delegate's ballots by vote; a vote that did not have them on its roll is missing."""
    if not meeting.people[person].mandate:
        return None
    return _by_person(votes_over(meeting.votes))(person) or None


def _ballot(vote: Vote, person: str) -> PastBallotShape:
    press = vote.ballots.get(person)
    if press is None:
        cast = person in vote.given
        cut_off = not (cast or vote.cut_off_unknown) and person in vote.cut_off
        return PastBallotShape(cast=cast, cut_off=cut_off or None)
    changed = press.changes > 0 or None
    return PastBallotShape(cast=True, choice=press.choice, at=press.at, changed=changed)


def _of_roll(vote: Vote) -> Ballots:
    if vote.frozen is None or vote.form not in (Form.NAMED, Form.SECRET):
        return {person: _ballot(vote, person) for person in vote.ballots}  # hands at home
    return {person: _ballot(vote, person) for person in vote.frozen.roll}


_ROLLS = MemoizedMap(_of_roll)


@memoize_last
def _by_person(over: tuple[Vote, ...]) -> Callable[[str], Ballots]:
    rolls = _ROLLS.of({vote.id: vote for vote in over}).items()
    return cache(lambda person: {vote: roll[person] for vote, roll in rolls if person in roll})
