"""The statuses of a task, and how they change.

A body claims a status and the giver decides on it. "Overdue" is never stored.
"""

from datetime import date
from enum import StrEnum, auto
from typing import Protocol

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


OFFICIAL = tuple(status for status in Status if status is not Status.WITHDRAWN)
OPEN = (Status.NOT_DONE, Status.PARTLY_DONE, Status.UNSATISFACTORY)
ENDING = (Status.DONE, Status.NOT_IMPLEMENTED)
CLAIMS = (Status.NOT_DONE, Status.PARTLY_DONE, *ENDING)
# The lead may no longer owe such a task, and so is neither reminded nor urged.
SUSPENDING = (
    SourceChange.GONE,
    SourceChange.RECALLED,
    SourceChange.REPEALED,
    SourceChange.DROPPED,
    SourceChange.LEAD,
)
UNDECIDED = (ExtensionState.ASKED, ExtensionState.REFERRED)
HANDED_IN = "handed_in"  # shown in place of an open status
HANDED_IN_LATE = "handed_in_late"  # shown in place of "overdue"


class TimedTask(Protocol):
    @property
    def status(self) -> str: ...
    @property
    def due(self) -> date: ...
    @property
    def handed_in_on(self) -> date | None: ...


def code_of(number: int) -> str:
    return f"NV-{number:04}"


def days_overdue(task: TimedTask, today: date) -> int:
    """Return by how many days a task is overdue, or 0. `store.overdue` is the same in SQL.

    The clock stands still from the day of a final report until that report is judged.
    """
    end = task.handed_in_on or today
    return max(0, (end - task.due).days) if task.status in OPEN else 0


def status_on(task: TimedTask, today: date) -> Status:
    """Return the status that is shown on a day: the stored one, or "overdue"."""
    return Status.OVERDUE if days_overdue(task, today) else Status(task.status)


def shown_status(task: TimedTask, today: date) -> str:
    """Return `status_on`, or that a final report awaits review and whether it came late."""
    status = status_on(task, today)
    if task.handed_in_on and status is Status.OVERDUE:
        return HANDED_IN_LATE
    return HANDED_IN if task.handed_in_on and status in OPEN else status


def is_short(amount: int | None, amount_done: int | None) -> bool:
    """Return whether less than a task's amount is done. An amount never stated is not zero."""
    return amount_done is not None and amount_done < (amount or 0)


def amount_in_doubt(claim: str, amount: int | None, amount_done: int | None) -> bool:
    """Return whether a report claims "done" with a missing or short amount."""
    return claim == Status.DONE and is_short(amount, amount_done or 0)


def check_open(status: str) -> None:
    if status not in OPEN:
        raise UserError("tasks.ended")


def check_report(claim: str, *, has_text: bool, has_evidence: bool) -> None:
    """Refuse a report that lacks a claim or a text, or that claims "done" without evidence."""
    if claim not in CLAIMS:
        raise UserError("tasks.claim_needed")
    if not has_text:
        raise UserError("tasks.text_needed")
    if claim == Status.DONE and not has_evidence:
        raise UserError("tasks.evidence_needed")


def status_after(status: str, claim: str, *, accepted: bool, of_lead: bool) -> Status:
    """Return a task's status once a report on it is judged.

    Only the lead's report changes an open task. A claim of "done" that is returned makes the task
    unsatisfactory.
    """
    if not of_lead or status not in OPEN:
        return Status(status)
    if accepted:
        return Status(status if claim == Status.NOT_DONE else claim)
    return Status.UNSATISFACTORY if claim == Status.DONE else Status(status)
