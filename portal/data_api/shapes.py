"""What the API answers. The OpenAPI file is made of these types and their first lines."""

from datetime import date, datetime

from msgspec import Struct

from office.oversight.centre.rules import Category, Work


class Figure(Struct):
    """on_time, unproven, late and overdue add up to due. Below 20 due there is no percentage."""

    key: str
    received: int
    due: int
    on_time: int
    unproven: int
    late: int
    extended: int
    overdue: int
    waiting: int
    on_time_percent: float | None


class FigureTable(Struct):
    """The figures of a period as they stand at taken_at."""

    taken_at: datetime
    period: str
    first_day: date
    last_day: date
    scope: str
    figures: list[Figure]


class Case(Struct):
    """A case without any text or person. A citizen's letter has no code either."""

    id: int
    code: str | None
    body: str
    commune: int | None
    state: str
    received_on: date | None
    first_due: date | None
    stopped_on: date | None
    done_on: date | None
    open: bool
    proven: bool
    extended: bool


class CaseList(Struct):
    """One page of the cases behind a figure. Pass next_after as after for the next."""

    taken_at: datetime
    work: Work
    period: str
    figure: Category
    scope: str
    total: int
    cases: list[Case]
    next_after: int | None


class ReportHead(Struct):
    """A frozen report. Its code is printed on each of its files."""

    id: int
    code: str
    title: str
    period: str
    scope: str
    taken_at: datetime


class Owed(Struct):
    """A body's overdue cases of a report's period and of earlier ones."""

    body: str
    overdue: int
    most_days_late: int


class ReportLine(Struct):
    """One kind of work. backlog is overdue from earlier periods. Older reports have no owed."""

    work: Work
    total: Figure
    year_before: Figure
    backlog: int
    bodies: list[Figure]
    owed: list[Owed] | None


class Report(ReportHead):
    """A report's figures, which never change. Without is_over its period was still running."""

    is_over: bool
    lines: list[ReportLine]


class Commune(Struct):
    """A commune, present or past."""

    id: int
    name: str
    last_day: date | None
    successor: int | None


class Problem(Struct):
    """Why a request is refused. Programs go by reason."""

    reason: str
    message: str
