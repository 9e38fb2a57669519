"""The next step that each case waits for, in SQL, so that lists filter and count by it.

`refer` and `extend` are decisions on a request for more time, and `prove` is supplying the evidence
that a closed case was done.
"""

from datetime import date, timedelta
from functools import lru_cache

from sqlalchemy import ColumnElement, case, select

from office.casework.feedback.rules import State as CaseState
from office.casework.feedback.tables import cases
from office.casework.letters.rules import State as LetterState
from office.casework.petitions.rules import State as PetitionState
from office.casework.tasks.rules import ExtensionState
from office.casework.tasks.store import TO_EXTEND, TO_JUDGE
from office.casework.tasks.tables import extensions, tasks
from office.oversight.centre.rules import Work
from office.oversight.centre.tables import days
from office.oversight.centre.work_kinds import Shape, shape_of
from office.papers.incoming.tables import State as PaperState

type Steps = dict[str, ColumnElement[bool]]

STEPS = (
    *("route_urgent", "route", "handle", "assign", "issue", "refer", "extend", "review"),
    *("escalate", "remind", "prove", "hear", "wait", "none"),
)
LONG_OVERDUE = timedelta(days=30)  # after which a reminder is no longer the next step
_REFERRED = select(extensions.c.task).where(extensions.c.state == ExtensionState.REFERRED)


@lru_cache(maxsize=2 * len(Work))
def step_of(work: Work, today: date) -> ColumnElement[str]:
    """Return the SQL for a case's next step: the first whose condition holds.

    A case that is done, proven and reviewed has the step "none".
    """
    shape = shape_of(work, today)
    usual = {
        "prove": ~shape.open & ~shape.proven,
        "none": ~shape.open,
        "escalate": shape.overdue & (shape.owed_by < today - LONG_OVERDUE),
        "remind": shape.overdue,
    }
    steps = (*_own_steps(work, shape, today).items(), *usual.items())
    return case(*((holds, name) for name, holds in steps), else_="wait")


def _own_steps(work: Work, shape: Shape, today: date) -> Steps:
    """Return the conditions of the steps that only this kind of work has, in order."""
    if work is Work.FEEDBACK:
        return {
            "route_urgent": (shape.state == CaseState.RECEIVED)
            & (cases.c.urgent | (shape.due <= today)),
            "route": shape.state == CaseState.RECEIVED,
            "extend": shape.open & cases.c.asked_due.is_not(None),
            "review": shape.state == CaseState.REVIEWING,
            "hear": shape.state == CaseState.ASKING,
        }
    if work is Work.TASKS:
        waits = {"refer": tasks.c.id.in_(_REFERRED), "extend": TO_EXTEND, "review": TO_JUDGE}
        return {name: shape.open & holds for name, holds in waits.items()}
    if work is Work.DOCUMENTS:
        return {"none": ~shape.open | days.c.done_on.is_not(None), "issue": shape.open}
    by_state: dict[Work, dict[str, str]] = {
        Work.PETITIONS: {"review": PetitionState.ANSWERED},
        Work.LETTERS: {"handle": LetterState.RECEIVED, "review": LetterState.ANSWERED},
        Work.INCOMING: {"assign": PaperState.NEW},
    }
    return {name: shape.state == state for name, state in by_state[work].items()}
