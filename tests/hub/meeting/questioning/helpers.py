"""What `test_questions.py` shares with other tests."""

from msgspec.structs import replace

from hub.meeting.questioning.questions import (
    AskInWriting,
)
from hub.meeting.sitting.membership import ChangePerson
from tests.hub.meeting.askings import (
    FARMING,
)
from tests.hub.meeting.sentences import Sitting85

FORM = AskInWriting(to=FARMING, topic="Kè sông", text=" Bao giờ xong? ")


def without_mandate(sitting: Sitting85, who: str) -> Sitting85:
    """Let somebody's mandate end."""
    was = sitting.meeting.people[who]
    now = replace(was, mandate=False)
    return sitting.given(("admin", ChangePerson(was=was, person=now, reason="Thôi nhiệm vụ")))
