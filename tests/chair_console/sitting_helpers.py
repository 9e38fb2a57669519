"""What `test_sitting.py` shares with other tests."""

from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.speakers import AskToSpeak
from tests.delegate_ui.sitting import (
    CHAIR,
)

REGISTERED = (CHAIR, OpenRegistration())


def asks(*people: str) -> tuple[tuple[str, AskToSpeak], ...]:
    """Say that these people have asked to speak."""
    return tuple((who, AskToSpeak()) for who in people)
