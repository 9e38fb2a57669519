"""The states of a message, and when its delegate is reminded."""

from datetime import date
from enum import StrEnum, auto

from hub.meeting.rules.time_limits import usual_days
from office.council.deadlines.rules import Works, reminder_day

TRACK = "delegate"
PATH = "/office/delegate-messages"
OWN_PATH = "/my/messages"
ANSWER_DAYS = usual_days("voter_message")
WARNING_DAYS = 3
REPEAT_DAYS = 7


class State(StrEnum):
    WAITING = auto()
    PROTECTED = auto()  # it may be a denunciation, so the delegate has it no longer
    ANSWERED = auto()
    PETITION = auto()
    PLANNED = auto()  # as a question that no session has received yet
    QUESTION = auto()
    CLOSED = auto()  # by the Office, without the delegate's answer
    ERASED = auto()


class StepKind(StrEnum):
    DELIVERED = auto()
    PROTECTED = auto()
    ANSWERED = auto()
    OFFICE_ANSWERED = auto()
    PETITION = auto()
    PLANNED = auto()
    QUESTION = auto()


OWED = (State.WAITING, State.PLANNED)
OPEN = (*OWED, State.PROTECTED)
# What a delegate may read, and write to the voter about.
WITH_DELEGATE = (*OWED, State.ANSWERED, State.PETITION, State.QUESTION)
CAN_BE_TAKEN_UP = (*OWED, State.ANSWERED)


def reminder_due(due: date, last: date, today: date, works: Works) -> bool:
    """Return whether a reminder is due today, given the day of the `last` notice.

    One is sent shortly before the deadline, on the working day after it, and then every week.
    """
    if not works(today):
        return False
    if today <= due:
        return last < reminder_day(due, -WARNING_DAYS, works) <= today
    return last <= due or reminder_day(last, REPEAT_DAYS, works) <= today
