"""Loads what has been done about a late task, and works out what comes next."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date

from msgspec import Struct, convert
from msgspec.structs import replace
from sqlalchemy import Connection, func, select

from office.casework.tasks.escalation.rules import (
    RUNGS,
    SETTLED,
    ExplanationStatus,
    Rung,
    is_failing,
    rung_after,
)
from office.casework.tasks.escalation.tables import DelayExplanation, explanations, steps
from office.casework.tasks.rules import OPEN, SUSPENDING
from office.casework.tasks.store import PATH
from office.casework.tasks.tables import Task
from office.kit.database.records import fetch_all
from office.papers.outgoing.operations import STANDING, UNISSUED, State
from office.papers.outgoing.tables import outgoing

_SUBJECT = func.coalesce(outgoing.c.subject, "").label("subject")
WITH_PAPERS = select(steps, *outgoing.c["state", "reason"], _SUBJECT).outerjoin(outgoing)


def path_of(task: int) -> str:
    return f"{PATH}/{task}/escalate"


class StepWithPaper(Struct, frozen=True):
    """A step. `state`, `reason` and `subject` are those of its `paper`, if it has one."""

    id: int
    rung: Rung
    body: str
    paper: int | None
    day: date | None
    notation: str
    wait_until: date | None
    state: State | None
    reason: str | None
    subject: str


class Escalation(Struct, frozen=True):
    """The steps and explanations of one task.

    `taken` are the steps that count, and `dropped` those whose paper was returned or annulled.
    `explanations` has the newest first.
    """

    task: Task
    today: date
    taken: Sequence[StepWithPaper]
    dropped: Sequence[StepWithPaper]
    explanations: Sequence[DelayExplanation]

    @property
    def path(self) -> str:
        return path_of(self.task.id)

    @property
    def settled(self) -> bool:
        """Whether the task is done or withdrawn, so that nothing is left to urge or explain."""
        return self.task.status in SETTLED

    @property
    def suspended(self) -> bool:
        """Whether the task's source has so changed that the lead may no longer owe it."""
        return self.task.source_change in SUSPENDING

    @property
    def failing(self) -> bool:
        """Whether a step has cause: the task is overdue, unsatisfactory or not implemented."""
        return not self.suspended and is_failing(self.task, self.today)

    @property
    def of_lead(self) -> list[StepWithPaper]:
        """The steps against the present lead. A new lead begins again at the first."""
        return [step for step in self.taken if step.body == self.task.body]

    @property
    def rung(self) -> Rung | None:
        """The kind of step that is next in order, or None after the last."""
        return rung_after(step.rung for step in self.of_lead)

    @property
    def rungs(self) -> dict[Rung, list[StepWithPaper]]:
        """Every step with its papers, those to a former lead included."""
        return {rung: [step for step in self.taken if step.rung == rung] for rung in RUNGS}

    @property
    def unissued(self) -> StepWithPaper | None:
        """The step whose paper is on its way to being issued, if there is one."""
        return next((step for step in self.taken if step.state in UNISSUED), None)

    @property
    def papers(self) -> list[StepWithPaper]:
        """The steps whose papers were submitted here, the oldest first."""
        written = (step for step in (*self.taken, *self.dropped) if step.paper)
        return sorted(written, key=lambda step: step.id)

    @property
    def obstacle(self) -> str:
        """The key of the reason why no paper can be submitted now, or "" if one can."""
        if self.suspended:
            return "review.suspended"
        if self.task.handed_in_on:
            return "escalation.handed_in"
        if not self.failing:
            return "escalation.no_cause"
        return "escalation.paper_on_its_way" if self.unissued else ""

    def next_subject(self, rung: Rung) -> str:
        """Return the subject for a rung's paper: that of the lead's unissued one, or a new one."""
        written = [step for step in self.papers if step.rung == rung]
        if written and written[-1].state != State.ISSUED and written[-1].body == self.task.body:
            return written[-1].subject
        return f"escalation:{self.task.id}:{rung}:{len(written) + 1}"

    def before(self, step: StepWithPaper | None) -> Escalation:
        """Return the escalation as it stood before a step, with the lead that the step addressed.

        The step's paper is worded from this. For no step, or one whose paper was returned or
        annulled, return the escalation as it is now.
        """
        if step is None or step.state not in STANDING:
            return self
        earlier = [other for other in self.taken if other.id < step.id]
        return replace(self, task=replace(self.task, body=step.body), taken=earlier)

    @property
    def asked(self) -> DelayExplanation | None:
        """The explanation that the lead still owes."""
        return next(
            (explanation for explanation in self.explanations if self.is_owed(explanation)), None
        )

    @property
    def given(self) -> DelayExplanation | None:
        """The explanation that awaits its verdict."""
        return next(
            (
                explanation
                for explanation in self.explanations
                if explanation.state == ExplanationStatus.GIVEN
            ),
            None,
        )

    @property
    def waits_until(self) -> date | None:
        """The last day that the body was given to answer, while it has not passed."""
        days = [step.wait_until for step in self.of_lead if step.wait_until]
        days += [self.asked.due] if self.asked else []
        return max((day for day in days if day >= self.today), default=None)

    def is_outdated(self, step: StepWithPaper) -> bool:
        """Return whether a step's paper is untrue: the task no longer fails, or changed lead."""
        return not self.failing or step.body != self.task.body

    def is_owed(self, explanation: DelayExplanation) -> bool:
        """Return whether the present lead must still give this explanation."""
        is_asked = explanation.state == ExplanationStatus.ASKED
        return is_asked and explanation.body == self.task.body and not self.settled

    @property
    def next(self) -> tuple[str, str] | None:
        """The label's key and the page of what the council should do next, if anything."""
        if self.given:
            return "escalation.to_judge", self.path
        if self.unissued:
            return "escalation.to_paper", f"{self.path}/papers/{self.unissued.id}"
        if self.failing and self.task.status in OPEN and self.rung and not self.waits_until:
            return f"escalation.do_{self.rung}", f"{self.path}/steps/{self.rung}"
        return None


def load_escalations(
    connection: Connection, tasks: Sequence[Task], today: date
) -> list[Escalation]:
    """Load the escalation of each task, with two queries in all."""
    ids = [task.id for task in tasks]
    stepped = WITH_PAPERS.where(steps.c.task.in_(ids)).order_by(steps.c.id)
    query = select(explanations).where(explanations.c.task.in_(ids))
    taken, dropped = (defaultdict[int, list[StepWithPaper]](list) for _ in range(2))
    explained = defaultdict[int, list[DelayExplanation]](list)
    for row in connection.execute(stepped):
        step = convert(row._mapping, StepWithPaper)
        counts = step.paper is None or step.state in STANDING
        (taken if counts else dropped)[row.task].append(step)
    for explanation in fetch_all(
        connection, DelayExplanation, query.order_by(explanations.c.id.desc())
    ):
        explained[explanation.task].append(explanation)
    return [
        Escalation(task, today, taken[task.id], dropped[task.id], explained[task.id])
        for task in tasks
    ]


def load_escalation(connection: Connection, task: Task, today: date) -> Escalation:
    return load_escalations(connection, [task], today)[0]


def load_for_lead(connection: Connection, task: Task, today: date) -> Escalation:
    """Load the escalation as the lead may see it: only issued steps, and none of a former lead."""
    whole = load_escalation(connection, task, today)
    rows = [explanation for explanation in whole.explanations if explanation.body == task.body]
    return Escalation(task, today, [step for step in whole.of_lead if step.day], (), rows)


def next_step(connection: Connection, task: Task, today: date) -> tuple[str, str] | None:
    return load_escalation(connection, task, today).next
