"""What `test_messages.py` shares with other tests."""

from hub.auth.service import MINUTE
from office.casework.feedback.messages.sender import notify_reporters
from office.kit.jobs import Job


def run(street, work=notify_reporters, minutes: int = 11) -> None:
    """A job goes by the street's clock. News that is found at once waits two minutes."""
    house = street.house
    house.now += minutes * MINUTE
    facts = {"now": house.now, "office": house.office, "settings": house.doors.settings}
    work(Job(id=1, args={}, owner=None, done=0, progress=lambda *_: None, **facts))
