"""The seven steps that the council can take against a late task, and which of them is next."""

from collections.abc import Iterable
from datetime import date
from enum import StrEnum, auto

from office.casework.tasks.rules import Status, TimedTask, status_on


class Rung(StrEnum):
    """The kinds of step that the council takes about a late task, the mildest first."""

    URGE = auto()
    URGE_AGAIN = auto()
    SUPERIOR = auto()
    HEARING = auto()
    QUESTIONING = auto()
    SUPERVISION = auto()
    COUNCIL = auto()


class ExplanationStatus(StrEnum):
    ASKED = auto()
    GIVEN = auto()
    ACCEPTED = auto()
    REFUSED = auto()
    WITHDRAWN = auto()


RUNGS = tuple(Rung)
# Codes of the rule table.
ANSWER_LIMIT = "task_step"
EXPLAINING_LIMITS = ("task_explanation", "task_explanation_complex")
FAILING = (Status.OVERDUE, Status.UNSATISFACTORY, Status.NOT_IMPLEMENTED)
SETTLED = (Status.DONE, Status.WITHDRAWN)  # nothing is left to urge or to explain


def is_failing(task: TimedTask, today: date) -> bool:
    """Return whether a task is overdue, unsatisfactory or not implemented.

    A lead whose final report awaits its verdict has nothing to be urged to, even if it was late.
    """
    return not task.handed_in_on and status_on(task, today) in FAILING


def rung_after(taken: Iterable[str]) -> Rung | None:
    """Return the step above the highest that was taken. Those below it may have been left out."""
    above = max((RUNGS.index(Rung(value)) + 1 for value in taken), default=0)
    return RUNGS[above] if above < len(RUNGS) else None
