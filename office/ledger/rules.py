"""A thread, and how far it has really come."""

from datetime import date
from enum import IntEnum, StrEnum, auto
from typing import Any, NamedTuple

from msgspec import Struct

from office.petitions.rules import Confirmation, Result, State
from office.tasks.rules import OPEN, Status

Record = Any  # a row with the columns that `thread.py` reads
STEPS = ("petition", "question", "promise", "resolution", "task", "voters")


class Mark(StrEnum):
    DONE = auto()
    NOW = auto()  # as far as it has come
    BAD = auto()  # time ran out, or the voters contradict the report
    SKIP = auto()  # the thread went past it, or never comes to it
    NOT = auto()  # not yet


class Rank(IntEnum):
    """The groups of the picture, from the top."""

    DISPUTED = 0
    FOLLOWED = 1  # something was promised, or a delegate took a petition up
    PETITION = 2
    QUESTION = 3
    OVER = 4


class Article(NamedTuple):
    promise: str
    resolution: Record
    number: str


class Work(Struct, frozen=True, kw_only=True):
    """A task that was given because of a petition, a promise or a resolution."""

    id: int
    subject: str
    title: str
    path: str
    body: str
    status: str
    due: date
    first_due: date
    done: date | None = None
    amount: int | None = None
    amount_done: int | None = None
    amount_of: str = ""
    asks_time: bool = False
    words: list[Record] = []

    def saying(self, word: str) -> list[Record]:
        """What was said before the work was done no longer stands."""
        return [it for it in self.words if it.word == word and it.day >= (self.done or date.min)]

    @property
    def disputed(self) -> bool:
        return self.status == Status.DONE and bool(self.saying(Confirmation.NOT_DONE))

    @property
    def confirmed(self) -> bool:
        return bool(self.done and self.saying(Confirmation.DONE)) and not self.disputed


class Thread(Struct):
    key: str
    question: Record | None = None
    petitions: list[Record] = []  # those merged into another too
    promises: list[Record] = []
    articles: list[Article] = []
    tasks: list[Work] = []

    @property
    def subjects(self) -> set[str]:
        """What a task can be given for: `petition:12`, `promise:3:845`, `resolution:3:i53:2`."""
        return {
            *(f"petition:{row.id}" for row in self.petitions),
            *(f"promise:{row.id}" for row in self.promises),
            *(f"resolution:{one.resolution.key}:{one.number}" for one in self.articles),
        }

    @property
    def title(self) -> str:
        if self.question:
            return str(self.question.topic or self.question.text)
        return str((self.promises or self.petitions)[0].text)

    @property
    def counted(self) -> list[Record]:
        return [row for row in self.petitions if not row.merged_into]

    @property
    def places(self) -> list[str]:
        return list(dict.fromkeys(row.place for row in self.petitions if row.place))

    @property
    def disputed(self) -> list[Record]:
        """The petitions that count as resolved although their voters say they are not."""
        denied = {row.merged_into or row.id for row in self.saying(Confirmation.NOT_DONE)}
        resolved = (State.EVALUATED, Result.RESOLVED)
        return [it for it in self.counted if it.id in denied and (it.state, it.result) == resolved]

    @property
    def confirmed(self) -> bool:
        """Whether the voters of every petition say that it is done; with none, of every task."""
        if not self.petitions:
            return bool(self.tasks) and all(one.confirmed for one in self.tasks)
        done = {row.merged_into or row.id for row in self.saying(Confirmation.DONE)}
        return 0 < len(done) == len(self.counted) and not self.denied

    @property
    def denied(self) -> bool:
        of_tasks = any(it.saying(Confirmation.NOT_DONE) for it in self.tasks)
        return of_tasks or bool(self.saying(Confirmation.NOT_DONE))

    @property
    def moved(self) -> date:
        """The day on which something last happened."""
        days = [row.day for row in (self.question, *self.promises) if row]
        days += [row.confirmed_on or row.answered_on or row.received for row in self.petitions]
        days += [one.resolution.day for one in self.articles] + [one.done for one in self.tasks]
        return max(day for day in days if isinstance(day, date))

    def saying(self, confirmation: str) -> list[Record]:
        return [row for row in self.petitions if row.confirmation == confirmation]

    def days_late(self, today: date) -> dict[str, int]:
        """Return, for the steps whose time has run out, by how many days."""
        kept = self.confirmed or (self.tasks and all(one.done for one in self.tasks))
        dues = {
            "question": [self.question.owed_by] if self.question else [],
            "promise": [] if kept else [row.due for row in self.promises],
            "task": [one.due for one in self.tasks if one.status in OPEN],
        }
        past = {step: [day for day in days if day and day < today] for step, days in dues.items()}
        return {step: (today - min(days)).days for step, days in past.items() if days}


def marks(thread: Thread, today: date) -> list[Mark]:
    """Return a mark for each of `STEPS`. The line is solid only where something happened."""
    asked = any(row.confirmation for row in thread.petitions) or any(
        one.saying(word) for one in thread.tasks for word in Confirmation
    )
    has = (thread.petitions, thread.question, thread.promises, thread.articles, thread.tasks, asked)
    last = max(at for at, reached in enumerate(has) if reached)
    found = [Mark.DONE if it else Mark.SKIP if at < last else Mark.NOT for at, it in enumerate(has)]
    found[last] = Mark.DONE if is_over(thread) else Mark.NOW
    if not (thread.petitions or asked):
        found[-1] = Mark.SKIP
    for step in thread.days_late(today):
        found[STEPS.index(step)] = Mark.BAD
    if thread.denied:
        found[-1] = Mark.BAD
    return found


def is_over(thread: Thread) -> bool:
    if thread.petitions:
        return thread.confirmed
    return bool(thread.tasks) and all(one.done for one in thread.tasks) and not thread.denied


def rank(thread: Thread) -> Rank:
    if thread.disputed or any(one.disputed for one in thread.tasks):
        return Rank.DISPUTED
    if is_over(thread):
        return Rank.OVER
    if thread.promises or (thread.question and thread.petitions):
        return Rank.FOLLOWED
    return Rank.QUESTION if thread.question else Rank.PETITION
