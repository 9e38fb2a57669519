"""What `test_unreached.py` shares with other tests."""

from hub.meeting.votes.vote_results import DeclareResult
from tests.hub.meeting.sentences import CHAIR
from tests.hub.record.records import PRESENT, Recorded


def with_two_votes() -> tuple[Recorded, str, str]:
    """Return a named and a secret vote of 70, with A1, A69 and A70 cut off."""
    record = Recorded()
    record.opened()
    record.lost = frozenset({"A1", "A69", "A70"})
    named = record.voting()
    record.pressed(named, PRESENT[:65])
    record.over(named)
    secret = record.counted(record.secret())
    record.ask(CHAIR, DeclareResult(vote=secret))
    return record, named, secret
