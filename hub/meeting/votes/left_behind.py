"""Once the room has moved on from a result, the screens do not return to it."""

from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote


def moved_on(meeting: Meeting, room: str, at: int) -> Meeting:
    """Return the meeting with the room's vote left behind, if it was over before `at`."""
    vote = meeting.votes.get(meeting.rooms[room].vote or "")
    if vote is None or (vote.annulled_at or vote.declared_at or at) >= at:
        return meeting
    return meeting.with_room(room, left_behind=_key(vote))


def is_left_behind(meeting: Meeting, vote: Vote) -> bool:
    return meeting.rooms[vote.room].left_behind == _key(vote)


def _key(vote: Vote) -> str:
    """Include the stage, because the annulment of an old result is news again."""
    return f"{vote.id} {vote.stage}"
