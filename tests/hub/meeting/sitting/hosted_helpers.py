"""What `test_hosted.py` shares with other tests."""

from hub.meeting.votes.vote_start import PrepareVote
from tests.hub.meeting.sentences import CHAIR, Sitting85


def prepare(room: Sitting85) -> str:
    vote = room.meeting.next_id
    room.ask(CHAIR, PrepareVote(title="Mức phí", item="1"))
    return vote
