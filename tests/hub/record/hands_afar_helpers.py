"""What `test_hands_afar.py` shares with other tests."""

from hub.meeting.kinds import Choice, Form
from hub.meeting.sitting.home import AttendFromHome
from hub.meeting.votes.hands import ConfirmCount, EnterHands
from hub.meeting.votes.vote_results import DeclareResult
from tests.hub.meeting.sentences import CHAIR, CLERK, SECRETARY
from tests.hub.record.records import Recorded


def recorded() -> Recorded:
    """Return a show of hands with one press from home before the hall's count and one after."""
    record = Recorded()
    record.opened()
    record.ask(CLERK, AttendFromHome(person="A5"), AttendFromHome(person="A6"))
    vote = record.voting(Form.HANDS)
    record.pressed(vote, ["A5"])
    record.ask(CLERK, EnterHands(vote=vote, in_favour=60, against=8, abstain=0, hall_only=True))
    record.pressed(vote, ["A6"], Choice.ABSTAIN)
    record.ask(SECRETARY, ConfirmCount(vote=vote, entry=str(record.meeting.number)))
    record.ask(CHAIR, DeclareResult(vote=vote))
    return record
