"""What `test_room_hands.py` shares with other tests."""

from hub.meeting.votes.room_hands import ReportHands

PLACE = "remote1"


def report(vote: str, in_favour: int = 2, against: int = 1, abstain: int = 0) -> ReportHands:
    return ReportHands(vote=vote, in_favour=in_favour, against=against, abstain=abstain)
