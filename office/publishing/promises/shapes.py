"""All that is public of a promise."""

from datetime import date
from enum import StrEnum, auto

from msgspec import Struct

from office.publishing.outcomes.work import Task

PROMISES = "promises"


class Outcome(StrEnum):
    """In the order of the bar."""

    ON_TIME = auto()
    LATE = auto()
    OVERDUE = auto()
    NOT_DUE = auto()
    UNDATED = auto()  # kept or not, it can be neither on time nor late


class Promise(Struct, frozen=True, kw_only=True):
    """`body` is the office that promised. `id` and `question` are those of the session."""

    session: int
    id: str
    question: str = ""
    body: str
    text: str
    day: date
    due: date | None
    kept_on: date | None = None
    disputed: bool = False  # its voters say that it is not done
    tasks: tuple[Task, ...] = ()
    fields: tuple[str, ...] = ()
    places: tuple[str, ...] = ()
    petitions: tuple[str, ...] = ()  # their keys; each has a page only if it is published
    articles: tuple[tuple[str, str], ...] = ()  # a resolution's key, and an article's number
    version: int = 0
    published_at: int = 0

    @property
    def key(self) -> str:
        return f"{self.session}-{self.id}"

    @property
    def path(self) -> str:
        return f"/promises/{self.key}"

    def days_late(self, today: date) -> int:
        """The day that was promised counts, whatever time its tasks were given since."""
        return max(0, ((self.kept_on or today) - self.due).days) if self.due else 0

    def outcome(self, today: date) -> Outcome:
        if not self.due:
            return Outcome.UNDATED
        if self.kept_on:
            return Outcome.LATE if self.days_late(today) else Outcome.ON_TIME
        return Outcome.OVERDUE if self.days_late(today) else Outcome.NOT_DUE
