"""The verdict on a promise, and how far a thread has really come.

The last step is what the voters say: a `word`, which is done or not done.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from datetime import date
from enum import IntEnum, StrEnum, auto
from typing import NamedTuple, Protocol

from msgspec import Struct

from office.casework.petitions.rules import Confirmation, Result, State
from office.casework.tasks.rules import Status, days_overdue, is_short
from office.decisions.record.resolutions.articles import SubmittedResolution
from office.kit.database.records import Record
from office.oversight.ledger.tables import AskedQuestion, Promise, TaskFeedback

STEPS = ("petition", "question", "promise", "resolution", "task", "voters")


class Mark(StrEnum):
    """How one step of a thread is drawn."""

    DONE = auto()
    NOW = auto()  # as far as it has come
    BAD = auto()  # time ran out, or the voters contradict the report
    SKIP = auto()  # the thread went past it, or never comes to it
    NOT = auto()  # not yet


class Rank(IntEnum):
    DISPUTED = 0
    FOLLOWED = 1  # something was promised, or a delegate took a petition up
    PETITION = 2
    QUESTION = 3
    OVER = 4


class Verdict(StrEnum):
    KEPT = auto()
    KEPT_LATE = auto()
    NOT_KEPT = auto()
    OPEN = auto()


class Reason(StrEnum):
    """What a promise's tasks show. The first that applies is taken."""

    NO_TASK = auto()
    NOT_IMPLEMENTED = auto()
    DENIED = auto()  # by voters, after a task was done
    SHORT = auto()  # a task was closed as done with less than its amount
    UNFINISHED = auto()
    HANDED_IN = auto()  # all that is not done has a final report that awaits its verdict
    DONE = auto()


class JudgedTask(Protocol):
    """What a verdict needs of a task. A `Work` has it, and so does its public copy."""

    @property
    def status(self) -> str: ...
    @property
    def done(self) -> date | None: ...
    @property
    def handed_in_on(self) -> date | None: ...
    @property
    def disputed(self) -> bool: ...
    @property
    def amount(self) -> int | None: ...
    @property
    def amount_done(self) -> int | None: ...


class Judgement(NamedTuple):
    verdict: Verdict
    reason: Reason
    kept_on: date | None = None
    days_late: int = 0  # from the promised day to `kept_on`, or else to the last report or to today


def judge_promise(due: date | None, tasks: Sequence[JudgedTask], today: date) -> Judgement:
    """Judge a promise by the promised day and the tasks that were given for it.

    A task is a `Work` or its public copy. Its own deadline, extended or not, plays no part.
    """
    counted = [task for task in tasks if task.status != Status.WITHDRAWN]
    reason = _reason(counted)
    day = kept_on(counted)
    end = _last_report(counted) if reason is Reason.HANDED_IN else day or today
    late = max(0, (end - due).days) if due else 0
    if day:
        return Judgement(Verdict.KEPT_LATE if late else Verdict.KEPT, reason, day, late)
    failed = reason in (Reason.NOT_IMPLEMENTED, Reason.DENIED, Reason.SHORT)
    return Judgement(Verdict.NOT_KEPT if failed or late else Verdict.OPEN, reason, None, late)


def kept_on(tasks: Sequence[JudgedTask]) -> date | None:
    """Return the day on which these tasks, none of them withdrawn, fulfilled their promise."""
    return max(task.done for task in tasks if task.done) if _reason(tasks) is Reason.DONE else None


def _last_report(tasks: Sequence[JudgedTask]) -> date:
    return max(day for task in tasks if (day := task.done or task.handed_in_on))


def _reason(tasks: Sequence[JudgedTask]) -> Reason:
    if not tasks:
        return Reason.NO_TASK
    if any(task.status == Status.NOT_IMPLEMENTED for task in tasks):
        return Reason.NOT_IMPLEMENTED
    if any(task.disputed for task in tasks):
        return Reason.DENIED
    if any(task.done and is_short(task.amount, task.amount_done) for task in tasks):
        return Reason.SHORT
    if not all(task.done or task.handed_in_on for task in tasks):
        return Reason.UNFINISHED
    return Reason.DONE if all(task.done for task in tasks) else Reason.HANDED_IN


def count_verdicts(judgements: Iterable[Judgement]) -> dict[Verdict, int]:
    """Count the judgements by verdict, including the verdicts that none has."""
    counts = Counter(judgement.verdict for judgement in judgements)
    return {verdict: counts[verdict] for verdict in Verdict}


class ThreadPetition(Record, frozen=True):
    id: int
    code: str
    text: str
    place: str
    field: str
    received: date
    merged_into: int | None
    committee_unit: int | None
    body: str
    state: str
    result: str
    answered_on: date | None
    confirmation: str
    confirmed_on: date | None


class Article(NamedTuple):
    """An article of a resolution that records the promise with this id."""

    promise: str
    resolution: SubmittedResolution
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
    session: int | None = None  # the meeting that gave it
    done: date | None = None
    handed_in_on: date | None = None
    amount: int | None = None
    amount_done: int | None = None
    amount_of: str = ""
    asks_time: bool = False
    source_change: str = ""
    awaits_acceptance: bool = False  # a report has been sent and not yet judged
    words: list[TaskFeedback] = []

    def saying(self, word: str) -> list[TaskFeedback]:
        """Return the feedback that says this word.

        What was said before the work was done is left out.
        """
        return [
            entry
            for entry in self.words
            if entry.word == word and entry.day >= (self.done or date.min)
        ]

    @property
    def disputed(self) -> bool:
        """Whether it counts as done although voters say that it is not."""
        return self.status == Status.DONE and bool(self.saying(Confirmation.NOT_DONE))

    @property
    def confirmed(self) -> bool:
        """Whether it is done, some voters say so, and none deny it."""
        return bool(self.done and self.saying(Confirmation.DONE)) and not self.disputed


class Thread(Struct):
    """One matter: a question or promise with the petitions, articles and tasks linked to it.

    A petition that no question takes up is a thread of its own.
    """

    key: str
    question: AskedQuestion | None = None
    petitions: list[ThreadPetition] = []  # those merged into another too
    promises: list[Promise] = []
    articles: list[Article] = []
    tasks: list[Work] = []

    @property
    def subjects(self) -> set[str]:
        """What a task can be given for: `petition:12`, `promise:3:845`, `resolution:3:i53:2`."""
        return {
            *(f"petition:{row.id}" for row in self.petitions),
            *(f"promise:{row.id}" for row in self.promises),
            *(f"resolution:{article.resolution.key}:{article.number}" for article in self.articles),
        }

    @property
    def title(self) -> str:
        if self.question:
            return self.question.topic or self.question.text
        return (self.promises or self.petitions)[0].text

    @property
    def counted(self) -> list[ThreadPetition]:
        """The petitions that are not merged into another."""
        return [row for row in self.petitions if not row.merged_into]

    @property
    def places(self) -> list[str]:
        return list(dict.fromkeys(row.place for row in self.petitions if row.place))

    @property
    def disputed(self) -> list[ThreadPetition]:
        """The petitions that count as resolved although their voters say they are not."""
        denied = {row.merged_into or row.id for row in self.saying(Confirmation.NOT_DONE)}
        resolved = (State.EVALUATED, Result.RESOLVED)
        return [
            entry
            for entry in self.counted
            if entry.id in denied and (entry.state, entry.result) == resolved
        ]

    @property
    def confirmed(self) -> bool:
        """Whether the voters of every petition say that it is done; with none, of every task."""
        if not self.petitions:
            return bool(self.tasks) and all(work.confirmed for work in self.tasks)
        done = {row.merged_into or row.id for row in self.saying(Confirmation.DONE)}
        return 0 < len(done) == len(self.counted) and not self.denied

    @property
    def denied(self) -> bool:
        """Whether any voters say that a petition or a task is not done."""
        of_tasks = any(work.saying(Confirmation.NOT_DONE) for work in self.tasks)
        return of_tasks or bool(self.saying(Confirmation.NOT_DONE))

    @property
    def moved(self) -> date:
        """The day on which something last happened."""
        days: list[date | None] = [row.day for row in (self.question, *self.promises) if row]
        days += [row.confirmed_on or row.answered_on or row.received for row in self.petitions]
        days += [article.resolution.day for article in self.articles] + [
            work.done for work in self.tasks
        ]
        return max(day for day in days if isinstance(day, date))

    def saying(self, confirmation: str) -> list[ThreadPetition]:
        return [row for row in self.petitions if row.confirmation == confirmation]

    def tasks_of(self, promise: Promise) -> list[Work]:
        return [work for work in self.tasks if work.subject == f"promise:{promise.id}"]

    def judgement(self, promise: Promise, today: date) -> Judgement:
        return judge_promise(promise.due, self.tasks_of(promise), today)

    def verdicts(self, today: date) -> set[Verdict]:
        return {self.judgement(promise, today).verdict for promise in self.promises}

    def days_late(self, today: date) -> dict[str, int]:
        """Return by how many days the written answer and the open tasks are overdue."""
        owed_by = self.question.owed_by if self.question else None
        late = {
            "question": (today - owed_by).days if owed_by else 0,
            "task": max((days_overdue(work, today) for work in self.tasks), default=0),
        }
        return {step: days for step, days in late.items() if days > 0}


def marks(thread: Thread, today: date) -> list[Mark]:
    """Return how to draw each of `STEPS` for a thread. A step is `DONE` only if it took place."""
    asked = any(row.confirmation for row in thread.petitions) or any(
        work.saying(word) for work in thread.tasks for word in Confirmation
    )
    has = (thread.petitions, thread.question, thread.promises, thread.articles, thread.tasks, asked)
    last = max(at for at, reached in enumerate(has) if reached)
    results = [Mark.DONE if reached else Mark.SKIP for reached in has[: last + 1]]
    results += [Mark.NOT] * (len(has) - len(results))
    results[last] = Mark.DONE if is_over(thread) else Mark.NOW
    if not (thread.petitions or asked):
        results[-1] = Mark.SKIP
    for step in thread.days_late(today):
        results[STEPS.index(step)] = Mark.BAD
    if Verdict.NOT_KEPT in thread.verdicts(today):
        results[STEPS.index("promise")] = Mark.BAD
    if thread.denied:
        results[-1] = Mark.BAD
    return results


def is_over(thread: Thread) -> bool:
    """Return whether all promises are kept and the matter is confirmed.

    A thread without petitions needs no confirmation, only finished tasks that nobody denies.
    """
    if not all(kept_on(thread.tasks_of(promise)) for promise in thread.promises):
        return False
    if thread.petitions:
        return thread.confirmed
    return bool(thread.tasks) and all(work.done for work in thread.tasks) and not thread.denied


def rank(thread: Thread) -> Rank:
    if thread.disputed or any(work.disputed for work in thread.tasks):
        return Rank.DISPUTED
    if is_over(thread):
        return Rank.OVER
    if thread.promises or (thread.question and thread.petitions):
        return Rank.FOLLOWED
    return Rank.QUESTION if thread.question else Rank.PETITION
