"""What `test_schedule.py` shares with other tests."""

from datetime import timedelta

from hub.clock import localtime
from hub.meeting.sitting.outline import Outline, outline_of
from tests.hub.meeting.sentences import START, Sitting85

NOW = localtime(START).replace(hour=12, minute=0)


def day(ahead: int) -> str:
    return (NOW + timedelta(days=ahead)).date().isoformat()


def stored(planned, *script) -> Outline:
    world = Sitting85(planned)
    for who, command in script:
        world.ask(who, command)
    return outline_of(world.meeting)
