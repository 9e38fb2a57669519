"""What `test_floor_return.py` shares with other tests."""

from hub.meeting.speaking.floor import GiveFloor
from tests.hub.meeting.discussions import (
    discussion,
    request,
)
from tests.hub.meeting.sentences import CHAIR, Sitting85


def call(sitting: Sitting85, who: str) -> Sitting85:
    return sitting.given((CHAIR, GiveFloor(request=request(sitting, who).id)))


def speaking() -> Sitting85:
    """A82 has spoken one minute of seven; two wait."""
    return call(discussion("A82", "A6", "A7"), "A82").after(60)
