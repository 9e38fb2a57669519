"""What `test_remote_hands.py` shares with other tests."""

from hub.meeting.kinds import Choice, Form
from hub.meeting.sitting.attendance import CheckInCard
from hub.meeting.sitting.home import AttendFromHome
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.hands import ConfirmCount, EnterHands
from tests.hub.meeting.sentences import CLERK, DELEGATES
from tests.hub.meeting.votes.room_hands_helpers import PLACE
from tests.hub.meeting.voting import Voting


def voting(form: Form = Form.HANDS) -> Voting:
    """Return an open vote of 58 in the hall, three in a room, and A5 and A6 at home."""
    here = Voting().here(DELEGATES[:60])
    for who in ("A81", "A82", "A83"):
        here.given(("R1", CheckInCard(sitting="B1", person=who, room=PLACE)))
    here.given(*((CLERK, AttendFromHome(person=who)) for who in ("A5", "A6", "A70")))
    return here.opened(form)


def hand(world: Voting, choice: Choice = Choice.AGAINST, replaces: int = 0) -> CastBallot:
    return CastBallot(vote=world.vote_id, choice=choice, replaces=replaces)


def hall(world: Voting, count: int = 58) -> EnterHands:
    return EnterHands(vote=world.vote_id, in_favour=count, against=0, abstain=0, hall_only=True)


def confirmation(world: Voting) -> ConfirmCount:
    assert world.vote.entry
    return ConfirmCount(vote=world.vote_id, entry=world.vote.entry.id)
