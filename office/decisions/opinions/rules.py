"""The life of a form, what makes an answer, and how answers add up."""

from collections import Counter
from collections.abc import Iterable, Mapping
from enum import StrEnum, auto
from typing import NamedTuple

from msgspec import Struct

from hub.errors import UserError
from hub.web.typed_text import within
from office.sessions.members.rules import Delegate

REMARK_LETTERS = 4000


class Stage(StrEnum):
    DRAFT = auto()
    OPEN = auto()
    LOCKED = auto()
    WITHDRAWN = auto()


class Inquiry(Struct, frozen=True, kw_only=True):
    """An opinion form. The columns of `forms` explain its fields."""

    id: int
    question: str
    about: str = ""
    options: tuple[str, ...] = ()
    most: int = 1
    proposed: int = 0
    deadline: int
    roster: tuple[Delegate, ...] = ()
    sent_at: int | None = None
    withdrawn_at: int | None = None
    submitted_at: int | None = None
    shared_at: int | None = None

    def stage(self, now: int) -> Stage:
        """Return the form's stage at a time.

        Once a result has gone out, not even a clock that is put back opens the form again.
        """
        if self.sent_at is None:
            return Stage.DRAFT
        if self.withdrawn_at:
            return Stage.WITHDRAWN
        passed_on = self.submitted_at or self.shared_at
        return Stage.LOCKED if passed_on or now >= self.deadline else Stage.OPEN

    def require(self, stage: Stage, now: int) -> None:
        if self.stage(now) is not stage:
            raise UserError(f"opinions.is_{self.stage(now)}")

    def delegate(self, person: str) -> Delegate | None:
        return next((delegate for delegate in self.roster if delegate.id == person), None)

    @property
    def own_path(self) -> str:
        return f"/my/opinions/{self.id}"


class Answer(Struct, frozen=True):
    """A delegate's answer: the indexes of the chosen options, and a remark."""

    chosen: tuple[int, ...]
    remark: str


class Share(NamedTuple):
    """How many people chose an option, and whether it is among those proposed."""

    option: str
    people: int
    proposed: bool


class Result(Struct, frozen=True, kw_only=True):
    """A form's counts by option, the answers given, and the delegates who gave none."""

    shares: list[Share]  # the most chosen first
    tied: bool  # a tie makes more options proposed than the form asked for
    given: list[tuple[Delegate, Answer]]
    silent: list[Delegate]

    @property
    def remarks(self) -> list[tuple[Delegate, str]]:
        return [(who, answer.remark) for who, answer in self.given if answer.remark]


def clean_remark(typed: str) -> str:
    """Return a remark without NULs and outer spaces. Refuse one that is too long."""
    remark = "\n".join(typed.replace("\0", "").splitlines()).strip()
    return within(remark, REMARK_LETTERS)


def answer_to(inquiry: Inquiry, ticked: Iterable[str], remark: str) -> Answer:
    """Return the answer that a delegate's form gives. Refuse an empty one, or too many ticks."""
    wanted = set(ticked)
    chosen = tuple(place for place in range(len(inquiry.options)) if str(place) in wanted)
    if len(chosen) > inquiry.most:
        raise UserError("opinions.too_many", most=inquiry.most, count=len(chosen))
    remark = clean_remark(remark)
    if not chosen and not remark:
        raise UserError("opinions.nothing_said")
    return Answer(chosen, remark)


def result_of(inquiry: Inquiry, answers: Mapping[str, Answer]) -> Result:
    """Count a form's answers, and mark the most chosen options as proposed.

    Options that tie for the last proposed place are all proposed. One that nobody chose never is.
    """
    given = [
        (delegate, answers[delegate.id]) for delegate in inquiry.roster if delegate.id in answers
    ]
    counts = Counter(place for _, answer in given for place in answer.chosen)
    ranked = sorted(enumerate(inquiry.options), key=lambda pair: -counts[pair[0]])
    least = min((counts[place] for place, _ in ranked[: inquiry.proposed]), default=len(given) + 1)
    shares = [Share(option, counts[at], counts[at] >= max(least, 1)) for at, option in ranked]
    return Result(
        shares=shares,
        tied=sum(share.proposed for share in shares) > inquiry.proposed,
        given=given,
        silent=[delegate for delegate in inquiry.roster if delegate.id not in answers],
    )
