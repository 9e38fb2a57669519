"""The kinds of work, the classes into which their cases fall, and what a count may claim.

Whether a case is overdue is another question, which its own module answers by the deadline that
runs now.
"""

from collections.abc import Iterable
from datetime import date
from enum import StrEnum, auto
from typing import NamedTuple

FEWEST = 20  # cases, below which there is no percentage and no rank


class Work(StrEnum):
    FEEDBACK = auto()
    PETITIONS = auto()
    LETTERS = auto()
    TASKS = auto()
    INCOMING = auto()
    DOCUMENTS = auto()


class Category(StrEnum):
    """A category of cases. Each has a list, and all but the last three are figures of `Count`."""

    RECEIVED = auto()
    DUE = auto()
    ON_TIME = auto()
    UNPROVEN = auto()
    LATE = auto()
    EXTENDED = auto()  # those of the late that were given more time
    MISSED = auto()  # open after its first deadline, even if it has a new one
    WAITING = auto()  # open and not yet due, or with its clock stopped: outside "due"
    OPEN = auto()  # missed or waiting
    OVERDUE = auto()  # as on Today and in the module's own list
    DONE = auto()  # finished in the period, whenever it was due


PLACED = (Work.FEEDBACK, Work.PETITIONS)  # the kinds whose cases have a commune
CLASSES = (Category.ON_TIME, Category.UNPROVEN, Category.LATE, Category.MISSED)


class Count(NamedTuple):
    """How many cases of a period fall into each `Category`."""

    received: int = 0
    due: int = 0
    on_time: int = 0
    unproven: int = 0
    late: int = 0
    extended: int = 0
    missed: int = 0
    waiting: int = 0

    @property
    def open(self) -> int:
        return self.missed + self.waiting

    @property
    def classes(self) -> tuple[int, int, int, int]:
        return self.on_time, self.unproven, self.late, self.missed

    @property
    def adds_up(self) -> bool:
        """Whether the four classes add up to `due`, which is counted separately."""
        return sum(self.classes) == self.due

    @property
    def percent(self) -> int | None:
        """The share done on time, or None for too few cases."""
        return self._share(100)

    @property
    def permille(self) -> int | None:
        """The share done on time in thousandths, since reports have one decimal."""
        return self._share(1000)

    def points_over(self, other: Count) -> int | None:
        """Return the gain in percentage points, from the rounded shares that a reader sees."""
        own, others = self.percent, other.percent
        return None if own is None or others is None else own - others

    def _share(self, whole: int) -> int | None:
        """Return the share done on time out of `whole`, or None for too few cases.

        It is rounded half up, but never up to `whole` while any case was not on time.
        """
        if self.due < FEWEST:
            return None
        rounded = (2 * whole * self.on_time + self.due) // (2 * self.due)
        return min(rounded, whole - (self.on_time < self.due))


class Debt(NamedTuple):
    """The overdue cases of one body or commune. Those without one have the empty name."""

    name: str
    cases: int
    longest: int  # days late


def rank_debts(debts: Iterable[Debt]) -> list[Debt]:
    """Add up the debts of each name, and put the largest first."""
    sums: dict[str, Debt] = {}
    for name, cases, longest in debts:
        known = sums.get(name, Debt(name, 0, 0))
        sums[name] = Debt(name, known.cases + cases, max(known.longest, longest))
    return sorted(sums.values(), key=lambda debt: (-debt.cases, -debt.longest, debt.name))


class Handover(NamedTuple):
    """A case changed its lead body. An empty name means that it had none."""

    case: int
    day: date
    former: str
    next: str


class Month(NamedTuple):
    year: int
    month: int
    received: int
    done: int

    @property
    def period(self) -> str:
        return f"{self.year}-{self.month:02}"


class StoredDeadline(NamedTuple):
    """What is remembered of a row whose deadline can be overwritten."""

    first_due: date | None = None
    set_on: date | None = None
    done_on: date | None = None

    def with_deadline(self, due: date | None, day: date) -> StoredDeadline:
        """Return this record after its row got a deadline on a day.

        A deadline can be corrected on the day it is set. After that it can only come earlier.
        """
        if self.first_due is None or self.set_on == day:
            return self._replace(first_due=due, set_on=day)
        return self._replace(first_due=min(self.first_due, due or self.first_due))


class Stars(NamedTuple):
    """A body's cases that are due, and what their reporters said."""

    due: int
    reopened: int
    given: tuple[int, ...]  # how many gave one star, two, and so on

    @property
    def rated(self) -> int:
        return sum(self.given)

    @property
    def tenths(self) -> int | None:
        """The mean rating in tenths of a star, or None for too few ratings."""
        if self.rated < FEWEST:
            return None
        total = sum(stars * count for stars, count in enumerate(self.given, 1))
        return (20 * total + self.rated) // (2 * self.rated)


def rank_bodies(bodies: dict[str, Stars]) -> list[tuple[int | None, str, Stars]]:
    """Return each body with its rank, the best first. Equal means share a rank.

    Bodies without a mean follow unranked, in the order given.
    """
    means = [stars.tenths for stars in bodies.values() if stars.tenths]
    lines = [
        (stars.tenths and 1 + sum(mean > stars.tenths for mean in means), name, stars)
        for name, stars in bodies.items()
    ]
    return sorted(lines, key=lambda line: line[0] or len(lines) + 1)


def sum_of(counts: list[Count]) -> Count:
    return Count(*map(sum, zip(*counts, strict=True)))
