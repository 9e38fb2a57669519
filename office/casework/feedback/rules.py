"""The states of a report, how it stands on a day, and its look-up code."""

import re
from datetime import date, timedelta
from enum import StrEnum, auto
from math import cos, hypot, radians

from hub.errors import UserError
from hub.meeting.rules.time_limits import usual_days
from office.casework.feedback.tables import FeedbackCase
from office.council.maps.shapes import Point

VERDICT_PERIOD = timedelta(days=usual_days("case_confirmation"))
GROUNDS = ("partly", "nothing", "again", "elsewhere")  # why a reporter says "not solved"
RATINGS = range(1, 6)
METRES_A_DEGREE = 111_195
# Damm's table: it notices every wrong digit and every two neighbours that changed places.
_DAMM = (
    *("0317598642", "7092154863", "4206871359", "1750983426", "6123045978"),
    *("3674209581", "5869720134", "8945362017", "9438617205", "2581436790"),
)


class State(StrEnum):
    RECEIVED = auto()
    HANDLING = auto()
    ASKING = auto()  # the reporter was asked a question
    REVIEWING = auto()  # the centre checks the body's answer
    ANSWERED = auto()
    DECLINED = auto()  # the answer is that it will not be done
    REJECTED = auto()
    DUPLICATE = auto()


class Reason(StrEnum):
    """Why a report is not handled here."""

    SPAM = auto()
    OUT_OF_SCOPE = auto()
    EMERGENCY = auto()
    COMPLAINT = auto()
    DENUNCIATION = auto()
    SECRET = auto()


class Channel(StrEnum):
    PHONE = auto()
    COUNTER = auto()
    TELEPHONE = auto()
    OPEN311 = auto()
    IMPORT = auto()


class Verdict(StrEnum):
    """Whether the reporter finds the case solved. No verdict is stored as an empty text."""

    SOLVED = auto()
    UNSOLVED = auto()


class AnswerState(StrEnum):
    DRAFT = auto()
    SENT = auto()
    RETURNED = auto()
    PUBLISHED = auto()


class Step(StrEnum):
    RECEIVED = auto()
    ROUTED = auto()
    PASSED_ON = auto()
    NAMED = auto()  # an official of the same body is to answer
    REJECTED = auto()
    MERGED = auto()
    ASKED = auto()
    RESUMED = auto()
    EXTENSION_ASKED = auto()
    EXTENDED = auto()
    EXTENSION_REFUSED = auto()
    ANSWERED = auto()
    RETURNED = auto()
    PUBLISHED = auto()
    CONFIRMED = auto()
    REOPENED = auto()
    DISPUTED = auto()
    REMINDED = auto()
    HANDED_BACK = auto()
    RELAYED = auto()  # the centre tells the lead what the reporter has said
    WITHHELD = auto()  # the centre has read it, and passes nothing on
    RESTORED = auto()  # after a merger or a rejection
    PROOF_ASKED = auto()
    PROOF_SENT = auto()
    PROOF_ACCEPTED = auto()
    # These are never a case's `last_step`, which says what it waits for.
    UNIT_MERGED = auto()
    ADDED = auto()  # a remark of the reporter, with or without photos
    PHOTO_ADDED = auto()
    ALARMED = auto()  # later words suggest an emergency
    CALMED = auto()  # the centre has found that they do not


class Mark(StrEnum):
    """The status shown for a case, the same on every screen."""

    RECEIVED = auto()
    HANDLING = auto()
    ASKING = auto()
    REVIEWING = auto()
    REOPENED = auto()
    OVERDUE = auto()
    WAITING = auto()
    PROVEN = auto()
    CONFIRMED = auto()
    UNPROVEN = auto()
    DISPUTED = auto()
    DECLINED = auto()
    REJECTED = auto()
    DUPLICATE = auto()


OPEN = (State.RECEIVED, State.HANDLING, State.ASKING, State.REVIEWING)
UNCOUNTED = (State.REJECTED, State.DUPLICATE)


def days_late(case: FeedbackCase, today: date) -> int:
    """Return by how many days an open case is overdue, or a closed one missed its first deadline.

    `store.overdue` is the same in SQL.
    """
    if case.state in UNCOUNTED:
        return 0
    end = case.done_on or case.stopped_on or today
    return max(0, (end - (case.due if case.state in OPEN else case.first_due)).days)


def mark_of(case: FeedbackCase, today: date) -> Mark:
    """Return the status to show for a case on a day."""
    if case.state == State.ANSWERED:
        return _mark_of_answered(case, today)
    if case.state in OPEN and days_late(case, today):
        return Mark.OVERDUE
    if case.state == State.HANDLING and case.reopened_on:
        return Mark.REOPENED
    return Mark(case.state)


def _mark_of_answered(case: FeedbackCase, today: date) -> Mark:
    """Return the status of an answered case, by the reporter's verdict or else by its proof."""
    if case.verdict:
        return Mark.CONFIRMED if case.verdict == Verdict.SOLVED else Mark.DISPUTED
    assert case.published_on  # set whenever a case is answered
    if today <= case.published_on + VERDICT_PERIOD:
        return Mark.WAITING
    return Mark.PROVEN if case.proven else Mark.UNPROVEN


def check_state(case: FeedbackCase, *states: State) -> None:
    """Raise UserError unless the case is in one of these states."""
    if case.state not in states:
        raise UserError("feedback.moved_on")


def with_check_digit(digits: str) -> str:
    """Append the check digit of the Damm algorithm."""
    interim = 0
    for digit in digits:
        interim = int(_DAMM[interim][int(digit)])
    return f"{digits}{interim}"


def code_in(raw_value: str) -> str:
    """Return the look-up code in a text such as `48 21-93 7`, or "" if it has no valid one."""
    digits = re.sub(r"[^0-9]", "", raw_value[:100])
    return digits if len(digits) in (7, 8) and with_check_digit(digits[:-1]) == digits else ""


def format_code(code: str) -> str:
    return " ".join(re.findall("..?", code))


def metres(first: Point, other: Point) -> float:
    """Return the distance between two points, accurate enough within a province."""
    east = (first[1] - other[1]) * cos(radians(first[0]))
    return hypot(first[0] - other[0], east) * METRES_A_DEGREE
