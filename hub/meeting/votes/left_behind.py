"""Once the room has moved on from a result, the screens do not return to it."""

from hub.meeting.kinds import VoteStage
from hub.meeting.memo import memoize_last
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.votes import votes_over


def moved_on(meeting: Meeting, room: str, at: int) -> Meeting:
    """Return the meeting with the room's vote and annulments left behind, if before `at`."""
    told = [vote.annulled_event for vote in _untold(meeting, room) if (vote.annulled_at or 0) <= at]
    if told:
        meeting = meeting.with_room(room, annulments_told=max(told))
    vote = meeting.votes.get(meeting.rooms[room].vote or "")
    if vote is None or (vote.annulled_at or vote.declared_at or at) >= at:
        return meeting
    return meeting.with_room(room, left_behind=_key(vote))


def is_left_behind(meeting: Meeting, vote: Vote) -> bool:
    return meeting.rooms[vote.room].left_behind == _key(vote)


def annulled_results(meeting: Meeting, room: str) -> list[Vote]:
    """Return the results annulled since the room last began an item, a speech or a vote's step."""
    if not (results := _untold(meeting, room)):
        return []
    votes, sittings = meeting.votes.values(), meeting.sittings.values()
    steps = (at or 0 for vote in votes for at in (vote.opened_at, vote.declared_at))
    since = max(*steps, *(sitting.opened_at or 0 for sitting in sittings))
    newest = max(int(vote.id) for vote in votes)
    return [
        vote
        for vote in results
        if vote.annulled_event > newest and (vote.annulled_at or 0) >= since
    ]


def _untold(meeting: Meeting, room: str) -> list[Vote]:
    told = meeting.rooms[room].annulments_told
    results = _once_declared(votes_over(meeting.votes))
    return [vote for vote in results if vote.room == room and vote.annulled_event > told]


@memoize_last
def _once_declared(over: tuple[Vote, ...]) -> list[Vote]:
    return [vote for vote in over if vote.annulled_from is VoteStage.DECLARED]


def _key(vote: Vote) -> str:
    """Include the stage, because the annulment of an old result is news again."""
    return f"{vote.id} {vote.stage}"
