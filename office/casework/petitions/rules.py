"""A petition's states and results. The state says where it is, the result what came of it."""

import re
from datetime import date
from enum import StrEnum, auto

from hub.errors import UserError

REPORT_PAPER, LETTER_PAPER = "petition-report", "petitions"  # what their subjects begin with


class State(StrEnum):
    RECEIVED = auto()
    CLASSIFIED = auto()  # it waits for its letter of transfer
    SENT = auto()
    ANSWERED = auto()  # it waits for the committee
    RETURNED = auto()
    EVALUATED = auto()
    MERGED = auto()  # it shares the fate of `merged_into`
    SPLIT = auto()  # its parts name it as `parent`
    MOVED = auto()  # it was a letter, and is in that register now


class Result(StrEnum):
    RESOLVED = auto()
    IN_PROGRESS = auto()
    PLANNED = auto()
    EXPLAINED = auto()
    NOT_RESOLVED = auto()


class Level(StrEnum):
    PROVINCE = auto()
    COMMUNE = auto()
    CENTRAL = auto()
    COUNCIL = auto()
    OTHER = auto()
    DISTRICT = auto()  # only in what was received before July 2025


class Source(StrEnum):
    MEETING = auto()
    COUNTER = auto()
    ONLINE = auto()
    COMMUNE = auto()  # passed up by a commune's council
    FILE = auto()
    ARCHIVE = auto()  # from a file, and sent long before it was imported: nobody is chased for it


class Confirmation(StrEnum):
    """What the voters say when asked whether it is done."""

    ASKED = auto()
    DONE = auto()
    NOT_DONE = auto()


S = State
UNCOUNTED = (S.MERGED, S.SPLIT, S.MOVED)
WITH_BODY = (S.SENT, S.RETURNED)
HAS_ANSWER = (S.ANSWERED, S.EVALUATED)

_NEXT = {
    S.RECEIVED: {S.CLASSIFIED, *UNCOUNTED},
    S.CLASSIFIED: {S.RECEIVED, S.CLASSIFIED, S.SENT, *UNCOUNTED},
    S.SENT: {S.ANSWERED, S.RECEIVED, S.CLASSIFIED},  # not this body's, or its letter is annulled
    S.ANSWERED: {S.EVALUATED, S.RETURNED},
    S.RETURNED: {S.ANSWERED, S.RECEIVED},
    S.EVALUATED: {S.ANSWERED, S.EVALUATED, S.RETURNED},  # work goes on after a first answer
    S.MERGED: {S.RECEIVED, S.CLASSIFIED},
    S.SPLIT: {S.RECEIVED, S.CLASSIFIED},
    S.MOVED: set(),
}


def check_step(now: str, then: State) -> None:
    if then not in _NEXT[State(now)]:
        raise UserError("petitions.moved_on")


def code_of(number: int) -> str:
    """Format a petition's number as its code: `KN-0012`."""
    return f"KN-{number:04}"


def days_late(state: str, due: date | None, today: date) -> int:
    return max(0, (today - due).days) if due and state in WITH_BODY else 0


def deadline_code(level: str) -> str:
    return "petition_central" if level == Level.CENTRAL else "petition_local"


def has_number(text: str) -> bool:
    """Return whether a text holds what looks like a telephone or identity card number."""
    return bool(re.search(r"(?<![\d.,])(?:0|\+84 ?)\d(?:[ .]?\d){8,10}(?!\d)", text))
