"""The kinds of work, the classes into which their cases fall, and what a count may claim."""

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


class Klass(StrEnum):
    """Each is a figure of `Count` and has a list."""

    RECEIVED = auto()
    DUE = auto()
    ON_TIME = auto()
    UNPROVEN = auto()
    LATE = auto()
    EXTENDED = auto()  # those of the late that were given more time
    OVERDUE = auto()
    WAITING = auto()  # open and not yet due, or with its clock stopped: outside "due"
    OPEN = auto()  # overdue or waiting


CLASSES = (Klass.ON_TIME, Klass.UNPROVEN, Klass.LATE, Klass.OVERDUE)


class Count(NamedTuple):
    received: int = 0
    due: int = 0
    on_time: int = 0
    unproven: int = 0
    late: int = 0
    extended: int = 0
    overdue: int = 0
    waiting: int = 0

    @property
    def open(self) -> int:
        return self.overdue + self.waiting

    @property
    def classes(self) -> tuple[int, int, int, int]:
        return self.on_time, self.unproven, self.late, self.overdue

    @property
    def adds_up(self) -> bool:
        """`due` is counted by itself, so this can fail."""
        return sum(self.classes) == self.due

    @property
    def percent(self) -> int | None:
        return self._share(100)

    @property
    def permille(self) -> int | None:
        """Reports have one decimal."""
        return self._share(1000)

    def points_over(self, other: "Count") -> int | None:
        """Subtract the percentages as they are shown, so that a reader gets the same."""
        own, others = self.percent, other.percent
        return None if own is None or others is None else own - others

    def _share(self, whole: int) -> int | None:
        """Round half up, but never to "all" while one case is missing."""
        if self.due < FEWEST:
            return None
        rounded = (2 * whole * self.on_time + self.due) // (2 * self.due)
        return min(rounded, whole - (self.on_time < self.due))
