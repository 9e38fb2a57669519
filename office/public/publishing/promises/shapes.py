"""All that is public of a promise."""

from datetime import date
from enum import StrEnum, auto

from msgspec import UNSET, Struct, UnsetType

from office.oversight.ledger.rules import Judgement, Reason, Verdict, judge_promise
from office.oversight.ledger.verdicts import describe
from office.public.publishing.outcomes.work import PublishedTask

PROMISES = "promises"


def promise_key(ledger_id: str) -> str:
    return ledger_id.replace(":", "-", 1)


class Outcome(StrEnum):
    """A finer division than the verdict, for filters and open data."""

    ON_TIME = auto()
    LATE = auto()
    OVERDUE = auto()
    NOT_IMPLEMENTED = auto()
    INCOMPLETE = auto()  # reported done, but denied by voters or short of its amount
    NOT_DUE = auto()
    UNDATED = auto()  # kept or open, it can be neither on time nor late


_BY_REASON = {
    Reason.NOT_IMPLEMENTED: Outcome.NOT_IMPLEMENTED,
    Reason.DENIED: Outcome.INCOMPLETE,
    Reason.SHORT: Outcome.INCOMPLETE,
}
_BY_VERDICT = {
    Verdict.KEPT: Outcome.ON_TIME,
    Verdict.KEPT_LATE: Outcome.LATE,
    Verdict.NOT_KEPT: Outcome.OVERDUE,
    Verdict.OPEN: Outcome.NOT_DUE,
}


class PublishedPromise(Struct, frozen=True, kw_only=True):
    """A promise as its edition stores it.

    `body` is the office that promised. `id` and `question` are ids within the session.
    """

    session: int
    id: str
    question: str = ""
    body: str
    text: str
    day: date
    due: date | None
    kept_on: date | None = None
    disputed: bool = False  # voters deny one of its finished tasks
    tasks: tuple[PublishedTask, ...] = ()
    fields: tuple[str, ...] = ()
    places: tuple[str, ...] = ()
    petitions: tuple[str, ...] = ()  # their keys; each has a page only if it is published
    articles: tuple[tuple[str, str], ...] = ()  # a resolution's key, and an article's number
    version: int = 0
    published_at: int = 0
    # Set on reading: its words were corrected since, and the new ones once they are published.
    reworded: bool | UnsetType = UNSET
    corrected_text: str | UnsetType = UNSET

    @property
    def key(self) -> str:
        return f"{self.session}-{self.id}"

    @property
    def path(self) -> str:
        return f"/promises/{self.key}"

    def judgement(self, today: date) -> Judgement:
        return judge_promise(self.due, self.tasks, today)

    def describe(self, today: date, language: str) -> str:
        return describe(self.judgement(today), language)

    def outcome(self, today: date) -> Outcome:
        judgement = self.judgement(today)
        if judgement.reason in _BY_REASON:
            return _BY_REASON[judgement.reason]
        return _BY_VERDICT[judgement.verdict] if self.due else Outcome.UNDATED
