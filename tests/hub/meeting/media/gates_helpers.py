"""What `test_gates.py` shares with other tests."""

from hub.meeting.base import HALL
from hub.meeting.media.admission import Admit
from hub.meeting.people import Party
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.session import OpenSitting, Plan
from tests.hub.meeting.sentences import CHAIR, SECRETARY, Sitting85, people, plan

FEED, REMOTE = Party(room=HALL), Party(room="remote1")
CLOSE = DecidePrivacy(sitting="B1", closed=True, reason="công tác nhân sự")
REOPEN = DecidePrivacy(sitting="B1", closed=False, reason="hết nội dung họp kín")


def without_operator(**changes: object) -> Plan:
    """Return a session whose remote delegates sit each before a device of their own."""
    return plan(people=tuple(one for one in people() if one.id != "R1"), **changes)


def apart(**changes: object) -> Sitting85:
    """Return an open sitting of it; A82 and A83 have come online and were let in."""
    sitting = Sitting85(without_operator(**changes)).given((CHAIR, OpenSitting(sitting="B1")))
    sitting.given((SECRETARY, Admit(people=("A82", "A83"), places=("remote1",))))
    return sitting.given(("A82", CheckIn(sitting="B1")), ("A83", CheckIn(sitting="B1")))
