"""The states of a voter's question, and the secretariat's decisions."""

from datetime import date
from enum import StrEnum, auto

from msgspec import Struct

from hub.meeting.rules.time_limits import usual_days

TRACK = "question"
OWN_PATH = "/my/questions"
LONGEST = 1500  # letters: a question is to be read aloud
WRITING_DAYS = usual_days("voter_question")


class State(StrEnum):
    NEW = auto()
    CHAIR = auto()
    DELEGATE = auto()
    WRITING = auto()
    RAISED = auto()  # in the hall
    ANSWERED = auto()
    REJECTED = auto()
    ERASED = auto()


class Reason(StrEnum):
    OFF_TOPIC = auto()
    PERSONAL = auto()
    UNCLEAR = auto()
    IMPROPER = auto()
    LATE = auto()
    CANCELLED = auto()


OPEN = (State.NEW, State.WRITING)  # the secretariat still owes something
PASSED = (State.CHAIR, State.DELEGATE, State.WRITING, State.RAISED, State.ANSWERED)
WITH_REPLY = (State.RAISED, State.ANSWERED, State.REJECTED)
VIEWS = {
    "new": (State.NEW,),
    "passed": (State.CHAIR, State.DELEGATE),
    "writing": (State.WRITING,),
    "done": (State.RAISED, State.ANSWERED),
    "rejected": (State.REJECTED,),
}


class Decision(Struct, frozen=True):
    """What the secretariat has decided about a question. The fields are columns of `questions`."""

    state: str
    person: str = ""
    recipient: str = ""
    due: date | None = None
    reason: str = ""


def queue_path(session: int) -> str:
    return f"/office/sessions/{session}/voter-questions"
