"""How far a task is. A body claims, whoever assigned it decides, and the calendar says overdue."""

from datetime import date
from enum import StrEnum, auto

from hub.errors import UserError


class Status(StrEnum):
    """The six official statuses, and that of a task which counts nowhere."""

    OVERDUE = auto()  # never stored
    NOT_DONE = auto()
    PARTLY_DONE = auto()
    UNSATISFACTORY = auto()
    DONE = auto()
    NOT_IMPLEMENTED = auto()
    WITHDRAWN = auto()


class Source(StrEnum):
    RESOLUTION = auto()
    PROMISE = auto()
    CONCLUSION = auto()
    MEETING = auto()  # a conclusion of a body's meeting
    DOCUMENT = auto()
    INSTRUCTION = auto()
    PETITION = auto()
    OUTLINE = auto()  # a report that a supervised body owes: no recommendation
    REQUEST = auto()  # a file or an answer that a procedure asks for; see `requests.py`
    IMPORTED = auto()  # a row of an earlier register


class SourceChange(StrEnum):
    """What has happened to an open task's source."""

    GONE = auto()  # annulled, returned, taken off, merged or split
    RECALLED = auto()
    REPEALED = auto()
    DROPPED = auto()  # its new text lacks the task's words
    LEAD = auto()
    ENDING = auto()  # repealed from a later day
    DUE = auto()
    WORDS = auto()
    AMENDED = auto()
    NAME = auto()


class ReportState(StrEnum):
    DRAFT = auto()
    SENT = auto()
    ACCEPTED = auto()
    RETURNED = auto()


class ExtensionState(StrEnum):
    ASKED = auto()
    REFERRED = auto()  # to the Standing Committee
    GRANTED = auto()
    REFUSED = auto()
    LAPSED = auto()  # the task has ended, or has another lead


S = Status
OFFICIAL = tuple(status for status in S if status is not S.WITHDRAWN)
OPEN = (S.NOT_DONE, S.PARTLY_DONE, S.UNSATISFACTORY)
ENDING = (S.DONE, S.NOT_IMPLEMENTED)
CLAIMS = (S.NOT_DONE, S.PARTLY_DONE, *ENDING)
# The lead may no longer owe such a task, and so is neither reminded nor urged.
SUSPENDING = (
    SourceChange.GONE,
    SourceChange.RECALLED,
    SourceChange.REPEALED,
    SourceChange.DROPPED,
    SourceChange.LEAD,
)
UNDECIDED = (ExtensionState.ASKED, ExtensionState.REFERRED)


def code_of(number: int) -> str:
    return f"NV-{number:04}"


def days_late(status: str, due: date, today: date) -> int:
    return max(0, (today - due).days) if status in OPEN else 0


def status_on(status: str, due: date, today: date) -> Status:
    return S.OVERDUE if days_late(status, due, today) else S(status)


def is_short(amount: int | None, amount_done: int | None) -> bool:
    """Return whether less than a task's amount is done. An amount never stated is not zero."""
    return amount_done is not None and amount_done < (amount or 0)


def amount_in_doubt(claim: str, amount: int | None, amount_done: int | None) -> bool:
    """Return whether a report claims "done" with a missing or short amount."""
    return claim == S.DONE and is_short(amount, amount_done or 0)


def check_open(status: str) -> None:
    if status not in OPEN:
        raise UserError("tasks.ended")


def check_report(claim: str, *, has_text: bool, has_evidence: bool) -> None:
    if claim not in CLAIMS:
        raise UserError("tasks.claim_needed")
    if not has_text:
        raise UserError("tasks.text_needed")
    if claim == S.DONE and not has_evidence:
        raise UserError("tasks.evidence_needed")


def status_after(status: str, claim: str, *, accepted: bool, of_lead: bool) -> Status:
    """Only the lead's word moves an open task. "Done" that is returned is unsatisfactory."""
    if not of_lead or status not in OPEN:
        return S(status)
    if accepted:
        return S(status if claim == S.NOT_DONE else claim)
    return S.UNSATISFACTORY if claim == S.DONE else S(status)
