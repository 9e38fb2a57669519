"""What waits for a decision today, and whose it is. Fit for a wall: no case's own text."""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import func

from hub.catalogue import text
from office.centre.figures import Figures
from office.centre.links import list_link
from office.centre.rules import Klass, Work
from office.centre.steps import step_of
from office.centre.works import shape_of
from office.kit.written import number

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection

# The next steps that are decisions, the most pressing first, each with the post that takes it.
DECIDED_BY = {
    (Work.FEEDBACK, "route_urgent"): "centre",
    (Work.FEEDBACK, "escalate"): "standing",
    (Work.PETITIONS, "escalate"): "standing",
    (Work.TASKS, "escalate"): "standing",
    (Work.TASKS, "refer"): "standing",
    (Work.FEEDBACK, "extend"): "centre",
    (Work.TASKS, "extend"): "giver",
    (Work.DOCUMENTS, "issue"): "office_head",
    (Work.LETTERS, "handle"): "office_head",
    (Work.INCOMING, "assign"): "office_head",
}
# These can wait until their deadline is near.
_ONLY_WHEN_DUE = ("issue", "handle", "assign")
NEAR = timedelta(days=1)


class Decision(NamedTuple):
    question: str
    who: str  # a post, never a person
    when: str
    path: str  # of the list of exactly these cases
    cases: int
    work: Work


def decisions(connection: Connection, today: date, language: str) -> list[Decision]:
    figures = Figures(connection, today)
    found = {key: (count, due) for work in Work for key, count, due in _waiting(figures, work)}
    return [_decision(language, today, *key, *found[key]) for key in DECIDED_BY if key in found]


def _waiting(figures: Figures, work: Work) -> Iterator[tuple[tuple[Work, str], int, date]]:
    shape, step = shape_of(work, figures.today), step_of(work, figures.today).label("step")
    counted = figures.cases(work, None, Klass.OPEN, step, func.count(), func.min(shape.due))
    for name, count, due in figures.connection.execute(counted.group_by(step)):
        if name not in _ONLY_WHEN_DUE or due <= figures.today + NEAR:
            yield (work, name), count, due


def _decision(language: str, today: date, work: Work, step: str, count: int, due: date) -> Decision:
    late = (today - due).days
    return Decision(
        question=text(language, f"centre.decide_{work}_{step}", count=number(language, count)),
        who=text(language, f"centre.who_{DECIDED_BY[work, step]}"),
        when=text(language, "centre.when_late" if late > 0 else "centre.when_today", count=late),
        path=list_link(work, None, Klass.OPEN, step=step),
        cases=count,
        work=work,
    )
