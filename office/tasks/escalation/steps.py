"""Reads a task's ladder, and says what is to be done next about a task that is late."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from typing import TYPE_CHECKING, Any

from msgspec import Struct, convert
from msgspec.structs import replace
from sqlalchemy import Row, func, select

from office.outgoing.operations import STANDING, UNISSUED, State
from office.outgoing.tables import outgoing
from office.tasks.escalation.rules import (
    RUNGS,
    SETTLED,
    ExplanationStatus,
    Rung,
    is_failing,
    rung_after,
)
from office.tasks.escalation.tables import explanations, steps
from office.tasks.rules import OPEN, SUSPENDING
from office.tasks.store import PATH

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection

    Task = Mapping[Any, Any]

_SUBJECT = func.coalesce(outgoing.c.subject, "").label("subject")
WITH_PAPERS = select(steps, *outgoing.c["state", "reason"], _SUBJECT).outerjoin(outgoing)


def path_of(task: int) -> str:
    return f"{PATH}/{task}/escalate"


class Step(Struct, frozen=True):
    """A row of `steps`. `state`, `reason` and `subject` are those of its `paper`, if it has one."""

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


class Ladder(Struct, frozen=True):
    """`taken` count; `dropped` had their paper returned or annulled. Explanations: newest first."""

    task: Task
    today: date
    taken: Sequence[Step]
    dropped: Sequence[Step]
    explanations: Sequence[Row[Any]]

    @property
    def path(self) -> str:
        return path_of(self.task["id"])

    @property
    def settled(self) -> bool:
        return self.task["status"] in SETTLED

    @property
    def suspended(self) -> bool:
        return self.task["source_change"] in SUSPENDING

    @property
    def failing(self) -> bool:
        return not self.suspended and is_failing(self.task["status"], self.task["due"], self.today)

    @property
    def of_lead(self) -> list[Step]:
        """A new lead begins at the foot of the ladder."""
        return [row for row in self.taken if row.body == self.task["body"]]

    @property
    def rung(self) -> Rung | None:
        return rung_after(row.rung for row in self.of_lead)

    @property
    def rungs(self) -> dict[Rung, list[Step]]:
        """Every step with its papers, those to a former lead included."""
        return {rung: [row for row in self.taken if row.rung == rung] for rung in RUNGS}

    @property
    def unissued(self) -> Step | None:
        return next((row for row in self.taken if row.state in UNISSUED), None)

    @property
    def papers(self) -> list[Step]:
        """The steps whose papers were submitted here, the oldest first."""
        written = (step for step in (*self.taken, *self.dropped) if step.paper)
        return sorted(written, key=lambda step: step.id)

    @property
    def obstacle(self) -> str:
        """The key of why no paper can be submitted: one at a time, and only with cause."""
        if self.suspended:
            return "review.suspended"
        if not self.failing:
            return "escalation.no_cause"
        return "escalation.paper_on_its_way" if self.unissued else ""

    def next_subject(self, rung: Rung) -> str:
        """Return the subject of a step's paper to this lead that is not issued, or a new one."""
        own = [step for step in self.papers if step.rung == rung]
        if own and own[-1].state != State.ISSUED and own[-1].body == self.task["body"]:
            return own[-1].subject
        return f"escalation:{self.task['id']}:{rung}:{len(own) + 1}"

    def before(self, step: Step | None) -> Ladder:
        """Return the ladder of which a step's paper tells: its lead, and the steps before it."""
        if step is None or step.state not in STANDING:
            return self
        earlier = [other for other in self.taken if other.id < step.id]
        return replace(self, task={**self.task, "body": step.body}, taken=earlier)

    @property
    def asked(self) -> Row[Any] | None:
        """The explanation that the lead still owes."""
        return next(
            (explanation for explanation in self.explanations if self.is_owed(explanation)), None
        )

    @property
    def given(self) -> Row[Any] | None:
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
        days = [row.wait_until for row in self.of_lead if row.wait_until]
        days += [self.asked.due] if self.asked else []
        return max((day for day in days if day >= self.today), default=None)

    def is_outdated(self, step: Step) -> bool:
        """Say that a step's paper would no longer tell the truth."""
        return not self.failing or step.body != self.task["body"]

    def is_owed(self, row: Row[Any]) -> bool:
        return (row.state, row.body) == (
            ExplanationStatus.ASKED,
            self.task["body"],
        ) and not self.settled

    @property
    def next(self) -> tuple[str, str] | None:
        if self.given:
            return "escalation.to_judge", self.path
        if self.unissued:
            return "escalation.to_paper", f"{self.path}/papers/{self.unissued.id}"
        if self.failing and self.task["status"] in OPEN and self.rung and not self.waits_until:
            return f"escalation.do_{self.rung}", f"{self.path}/steps/{self.rung}"
        return None


def ladders_of(connection: Connection, rows: Sequence[Task], today: date) -> list[Ladder]:
    ids = [row["id"] for row in rows]
    stepped = WITH_PAPERS.where(steps.c.task.in_(ids)).order_by(steps.c.id)
    query = select(explanations).where(explanations.c.task.in_(ids))
    taken, dropped = (defaultdict[int, list[Step]](list) for _ in range(2))
    explained = defaultdict[int, list[Row[Any]]](list)
    for row in connection.execute(stepped):
        step = convert(row._mapping, Step)
        (taken if step.paper is None or step.state in STANDING else dropped)[row.task].append(step)
    for row in connection.execute(query.order_by(explanations.c.id.desc())):
        explained[row.task].append(row)
    return [
        Ladder(row, today, taken[id], dropped[id], explained[id])
        for id, row in zip(ids, rows, strict=True)
    ]


def ladder_of(connection: Connection, task: Task, today: date) -> Ladder:
    return ladders_of(connection, [task], today)[0]


def as_lead_sees(connection: Connection, task: Task, today: date) -> Ladder:
    """Leave out what is not issued, and all that concerned a former lead."""
    whole = ladder_of(connection, task, today)
    rows = [explanation for explanation in whole.explanations if explanation.body == task["body"]]
    return Ladder(task, today, [row for row in whole.of_lead if row.day], (), rows)


def next_step(connection: Connection, task_row: Task, today: date) -> tuple[str, str] | None:
    """Return the key of a label and its page; None while the body has time, or all is well."""
    return ladder_of(connection, task_row, today).next
