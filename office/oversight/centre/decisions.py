"""Finds the cases that wait for a decision today, worded so that the wall may show them."""

from collections.abc import Iterator
from datetime import date, timedelta
from textwrap import shorten
from typing import NamedTuple

from sqlalchemy import Connection, func

from hub.catalogue import text
from office.kit.formats import format_number
from office.oversight.centre.case_rows import CaseRow, summarize_publicly
from office.oversight.centre.figures import Figures
from office.oversight.centre.links import list_link
from office.oversight.centre.rows import oldest
from office.oversight.centre.rules import Category, Work
from office.oversight.centre.steps import step_of
from office.oversight.centre.work_kinds import shape_of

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
_NAMED = (Work.FEEDBACK, Work.PETITIONS, Work.TASKS)
TITLE = 44  # letters of a case's name within a question


class Decision(NamedTuple):
    """The cases of one kind of work that wait for the same decision."""

    work: Work
    step: str
    cases: int
    late: int  # days, of the oldest
    first: list[CaseRow]  # the only case, if the wall may name it

    @property
    def path(self) -> str:
        return list_link(self.work, None, Category.OPEN, step=self.step)

    def question(self, language: str) -> str:
        count = format_number(language, self.cases)
        return text(language, f"centre.decide_{self.work}_{self.step}", count=count)

    def named(self, language: str) -> str:
        if not self.first:
            return self.question(language)
        title = shorten(
            summarize_publicly(language, self.work, self.first[0]).title, TITLE, placeholder="…"
        )
        return text(language, f"centre.ask_{self.step}", title=title)

    def who(self, language: str) -> str:
        """Return the post that decides. It never names a person."""
        return text(language, f"centre.who_{DECIDED_BY[self.work, self.step]}")

    def when(self, language: str) -> str:
        """Return in words how late the oldest case is."""
        key = "today" if self.late <= 0 else "late" if self.cases > 1 else "late_one"
        return text(language, f"centre.when_{key}", count=self.late)


def decisions(connection: Connection, today: date) -> list[Decision]:
    """Return the waiting decisions, the most pressing first."""
    figures = Figures(connection, today)
    result = {
        (work, decision.step): decision for work in Work for decision in _waiting(figures, work)
    }
    return [result[key] for key in DECIDED_BY if key in result]


def _waiting(figures: Figures, work: Work) -> Iterator[Decision]:
    """Yield a decision for each step in `DECIDED_BY` that open cases of one kind wait for."""
    today = figures.today
    shape, step = shape_of(work, today), step_of(work, today).label("step")
    counted = figures.cases(work, None, Category.OPEN, step, func.count(), func.min(shape.owed_by))
    for name, count, due in figures.connection.execute(counted.group_by(step)).all():
        if (work, name) in DECIDED_BY and (name not in _ONLY_WHEN_DUE or due <= today + NEAR):
            waiting = counted.where(step_of(work, today) == name)
            first = oldest(figures, work, waiting, 1) if count == 1 and work in _NAMED else []
            yield Decision(work, name, count, (today - due).days, first)
