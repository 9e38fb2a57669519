"""What is measured, for which period, and whether a figure reaches its target."""

import re
from datetime import date, timedelta
from typing import NamedTuple

from hub.errors import UserError

EXTENSIBLE = ("tasks", "recommendations")
OF_WORK = (*EXTENSIBLE, "petitions")
OF_SESSIONS = ("discussion", "evoting", "questioning", "attendance", "spoke", "answered", "adopted")
OF_PAPERS = ("digital", "published", "verified", "hearings")
MEASURES = (*OF_WORK, *OF_SESSIONS, *OF_PAPERS)
ENTERED = ("digital", "hearings")  # the office enters what no record tells
USUAL = {
    "recommendations": 85,
    "petitions": 90,
    "discussion": 40,
    "evoting": 100,
    "questioning": 100,
    **dict.fromkeys(OF_PAPERS, 100),
}
QUARTERS = (1, 2, 3, 4)


class Period(NamedTuple):
    year: int
    quarter: int = 0  # 0 for the whole year

    @property
    def days(self) -> tuple[date, date]:
        first, last = self.quarter or 1, self.quarter or 4
        after = date(self.year + last // 4, last % 4 * 3 + 1, 1)
        return date(self.year, first * 3 - 2, 1), after - timedelta(days=1)

    def __str__(self) -> str:
        return f"{self.year}-{self.quarter}" if self.quarter else str(self.year)


class Target(NamedTuple):
    percent: int | None
    basis: str


def period_in(raw_value: str, today: date) -> Period:
    """Parse `2027` or `2027-3`. An empty text gives the present year."""
    match = re.fullmatch(r"(20[0-9]{2})(?:-([1-4]))?", raw_value or str(today.year))
    if match is None:
        raise UserError("kpi.no_period")
    return Period(int(match[1]), int(match[2] or 0))


def row_kind(measure: str) -> str:
    """Return what a row of a measure's table stands for."""
    return "body" if measure in OF_WORK else "session" if measure in OF_SESSIONS else "paper"


def in_time(due: date, done: date | None, today: date) -> tuple[int, int]:
    """Return the part and the whole that one thing with a deadline adds to a measure.

    That is `(1, 1)` if it was done in time, `(0, 1)` if it is late, and `(0, 0)` while it is
    neither done nor overdue.
    """
    return int(done is not None and done <= due), int(done is not None or due < today)


def verdict(part: int, whole: int, percent: int | None) -> str:
    """Return how a figure compares with its target. It is not rounded: 84.996 % misses 85.

    The result is "reached", "short", "watched" if there is no target, or "empty" if nothing counts.
    """
    if not whole:
        return "empty"
    if percent is None:
        return "watched"
    return "reached" if 100 * part >= percent * whole else "short"
