"""Works out how far a supervision is, which paper is due next, and its bar on the year's chart."""

from calendar import monthrange
from collections.abc import Mapping
from datetime import date
from enum import StrEnum, auto
from typing import NamedTuple

from msgspec import Struct

from office.oversight.supervision.tables import Supervision

COUNCIL, STANDING_COMMITTEE, DELEGATE = "council", "standing", "delegate"


class Step(StrEnum):
    DELEGATION = auto()
    NOTICE = auto()
    OUTLINE = auto()
    VISITS = auto()
    REPORT = auto()
    CONCLUSION = auto()
    TASKS = auto()
    CLOSED = auto()


class Kind(StrEnum):
    """The papers. The outline is the annex of the notice, and is issued with it."""

    PLAN = auto()
    OUTLINE = auto()
    NOTICE = auto()
    REPORT = auto()
    CONCLUSION = auto()


class Tally(NamedTuple):
    done: int = 0
    total: int = 0
    open: int = 0
    overdue: int = 0


class SupervisionStatus(Struct, frozen=True, kw_only=True):
    """A supervision on one day. `issued` gives the day of each issued paper."""

    supervision: Supervision
    today: date
    notice_by: date
    people: int = 0
    issued: Mapping[str, date] = {}
    signing: frozenset[str] = frozenset()
    answers: Tally = Tally()
    visits: Tally = Tally()
    tasks: Tally = Tally()
    held: int = 0  # recommendations that still lack a body or a day

    @property
    def step(self) -> Step:
        """The step that the supervision is at. A later paper skips what was left out before it."""
        reached = (
            (Step.CLOSED, self.supervision.closed_on),
            (Step.TASKS, Kind.CONCLUSION in self.issued),
            (Step.CONCLUSION, Kind.REPORT in self.issued),
            (Step.DELEGATION, not self.people),
            (Step.NOTICE, Kind.NOTICE not in self.issued),
            (Step.VISITS, self.visits.open and (self.visits.done or not self._awaits_answers)),
            (Step.OUTLINE, self._awaits_answers),
        )
        return next((step for step, holds in reached if holds), Step.REPORT)

    @property
    def _awaits_answers(self) -> bool:
        """Whether any body that has not reported still has time to."""
        return self.answers.open > self.answers.overdue

    @property
    def owed(self) -> tuple[Kind, date] | None:
        """The next paper and its last day."""
        if self.step in (Step.DELEGATION, Step.NOTICE):
            return Kind.NOTICE, self.notice_by
        if self.step in (Step.TASKS, Step.CLOSED):
            return None
        if self.step is Step.CONCLUSION:
            return Kind.CONCLUSION, self.supervision.last_day
        return Kind.REPORT, self.supervision.report_due or self.supervision.last_day

    @property
    def at_signer(self) -> Kind | None:
        """The furthest paper that waits to be signed, unless the work has gone past it."""
        line = (Kind.NOTICE, Kind.REPORT, Kind.CONCLUSION)
        ahead = line[line.index(self.owed[0]) :] if self.owed else ()
        return next((kind for kind in reversed(ahead) if kind in self.signing), None)

    @property
    def lacks_plan(self) -> bool:
        return bool(self.people and self.owed) and Kind.PLAN not in {*self.issued, *self.signing}

    @property
    def days_late(self) -> int:
        return max(0, (self.today - self.owed[1]).days) if self.owed else 0

    @property
    def running(self) -> bool:
        """Whether it has begun, or should have, and has no conclusion yet."""
        return bool(self.owed and (self.issued or self.today > self.notice_by))

    @property
    def all_ended(self) -> bool:
        """Whether the conclusion has tasks, and none is open or held back."""
        return bool(self.tasks.total) and not (self.tasks.open or self.held)

    @property
    def bar(self) -> tuple[date, date, date]:
        """The bar on the year's chart: its first day, how far it has run, and its last day."""
        first, ended = self.supervision.first_day, self.issued.get(Kind.CONCLUSION)
        if ended := ended or self.supervision.closed_on:
            return min(first, ended), ended, ended
        reached = max(first, self.today) if self.issued else first
        return first, reached, max(reached, self.supervision.last_day)


def share_of_year(day: date, year: int) -> float:
    """Return how far through `year` a day is, in percent, counting all months as equally long."""
    months = (day.year - year) * 12 + day.month - 1 + day.day / monthrange(day.year, day.month)[1]
    return round(min(100, max(0, months * 100 / 12)), 2)


def paper_subject(id: int, kind: str) -> str:
    return f"supervision:{id}:{kind}"


def outline_subject(id: int) -> str:
    return f"outline:{id}"


def conclusion_subject(id: int) -> str:
    return f"conclusion:{id}"
