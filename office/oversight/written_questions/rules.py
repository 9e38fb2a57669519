"""The stages of a written question, and who may take which step (Resolution 114/2025)."""

import re
from collections.abc import Sequence
from datetime import date
from enum import StrEnum, auto

from msgspec import Struct
from msgspec.structs import replace

PATH = "/office/written-questions"
OWN_PATH = "/my/questions"
# The prefixes of the papers' subjects.
LETTER, RULING = "question-letter", "question-ruling"


class Stage(StrEnum):
    SUBMITTED = auto()
    OWED = auto()
    UNANSWERED = auto()  # never stored: the task has ended without an answer
    ANSWERED = auto()
    OBJECTED = auto()  # until the ruling is issued
    REFERRED = auto()  # to a meeting or a session
    CLOSED = auto()
    WITHDRAWN = auto()
    ERASED = auto()  # its item has become a state secret


class Ruling(StrEnum):
    """Articles 25(5) and 31(5)."""

    CLARIFY = auto()
    MEETING = auto()
    SESSION = auto()
    RESPONSIBILITY = auto()
    CLOSE = auto()


# What a delegate may ask for: Articles 25(4) and 31(4), and the clarification of clause 5(a).
WISHES = tuple(ruling for ruling in Ruling if ruling is not Ruling.CLOSE)
STAGE_AFTER = dict.fromkeys(Ruling, Stage.REFERRED) | {
    Ruling.CLARIFY: Stage.OWED,
    Ruling.CLOSE: Stage.CLOSED,
}
ANSWERED_STAGES = (Stage.ANSWERED, Stage.OBJECTED, Stage.CLOSED)
HEAD_TITLES = {
    "Ủy ban": "Chủ tịch",
    "UBND": "Chủ tịch",
    "Sở": "Giám đốc",
    "Phòng": "Trưởng",
    "Văn phòng": "Chánh",
    "Thanh tra": "Chánh",
    "Tòa án": "Chánh án",
    "Viện": "Viện trưởng",
}
_TITLE = re.compile(
    r"(phó )?(chủ tịch|giám đốc|chánh án|viện trưởng|thủ trưởng|trưởng|chánh) ", re.I
)


class Answer(Struct, frozen=True, kw_only=True):
    """A row of `answers`, with the words of its report. Its `id` is 0 until it is stored."""

    id: int = 0
    question: int = 0
    report: int | None = None
    task: int | None = None  # set for a refusal, whose `text` is the reason
    notation: str = ""
    text: str = ""
    day: date
    object_by: date
    replied_on: date | None = None
    objection: str = ""
    wish: str = ""
    ruled_on: date | None = None
    ruling: str = ""
    ruling_text: str = ""
    taken_back: bool = False  # not stored: its task was opened again

    @property
    def ruling_subject(self) -> str:
        return f"{RULING}:{self.id}"


class Question(Struct, frozen=True, kw_only=True):
    """A row of `questions`. One from a journal has the `id` 0 until something is added to it.

    `refusal` is what the delegate reads in the stage `UNANSWERED`. It is stored once they reply.
    """

    id: int = 0
    person: str
    asker: str
    respondent: str
    body: str
    topic: str = ""
    text: str = ""
    day: date
    stage: str = Stage.SUBMITTED
    remark: str = ""
    recipient: str = ""
    session: int | None = None
    journal_id: str = ""
    item: str = ""
    answers: tuple[Answer, ...] = ()
    refusal: Answer | None = None

    @property
    def key(self) -> str:
        """The question's name in URLs: its id, or its session and its id in that journal."""
        return f"{self.session}-{self.journal_id}" if self.session else str(self.id)

    @property
    def path(self) -> str:
        return f"{PATH}/{self.key}"

    @property
    def own_path(self) -> str:
        return f"{OWN_PATH}/{self.key}"

    @property
    def code(self) -> str:
        return f"CV-{self.id:04}" if self.id else ""

    @property
    def letter_subject(self) -> str:
        return f"{LETTER}:{self.id}"

    @property
    def request_key(self) -> str:
        """The key of the task that asks for its next answer."""
        return f"question:{self.id}:{len(self.answers)}"

    @property
    def last_request_key(self) -> str:
        """The key of the task that it waits for or last waited for, or "" if it has none."""
        if self.stage == Stage.OWED:
            return self.request_key
        return f"question:{self.id}:{len(self.answers) - 1}" if self.answers else ""

    @property
    def replies(self) -> tuple[Answer, ...]:
        """The answers, followed by any refusal."""
        return (*self.answers, self.refusal) if self.refusal else self.answers

    def stage_on(self, today: date) -> Stage:
        """Return the stage on a day.

        An answered question is closed once the time to object has passed.
        """
        if self.stage == Stage.ANSWERED and self.answers[-1].object_by < today:
            return Stage.CLOSED
        return Stage(self.stage)

    def is_open(self, today: date) -> bool:
        return self.stage_on(today) not in (Stage.CLOSED, Stage.WITHDRAWN, Stage.ERASED)


def with_standing_answers(question: Question, answers: Sequence[Answer]) -> Question:
    """Return a question with its stored answers. It waits again if the last one was taken back.

    An answer on which the Standing Committee has ruled stays, and so does the stage.
    """
    standing = tuple(answer for answer in answers if answer.ruling or not answer.taken_back)
    has_answer = question.stage in ANSWERED_STAGES
    stage = Stage.OWED if has_answer and len(standing) < len(answers) else question.stage
    return replace(question, stage=stage, answers=standing)


def open_steps(question: Question, today: date, *, by_office: bool) -> list[str]:
    """Return the steps that the Office, or else the delegate, may take."""
    last = question.answers[-1] if question.answers else None
    allowed: dict[str, bool] = {}
    if question.stage == Stage.SUBMITTED:
        allowed = {"edit": True, "withdraw": True}
    elif question.stage == Stage.OWED:
        has_task = bool(last or not question.session)  # a meeting's first answer has none
        allowed = {"answer": by_office, "delivery": by_office and has_task, "withdraw": has_task}
    elif question.stage == Stage.UNANSWERED:
        allowed = {"accept": True, "object": True, "answer": by_office, "readdress": by_office}
    elif last and question.stage == Stage.ANSWERED:
        # The Office may still enter an objection on paper that was made in time.
        in_time = by_office or today <= last.object_by
        allowed = {"accept": in_time, "object": in_time, "answer": by_office and not last.report}
    elif last and question.stage == Stage.OBJECTED:
        allowed = {"rule": by_office, "accept": not last.ruling}
        allowed["readdress"] = by_office and bool(last.task) and not last.ruling
    return [step for step, is_open in allowed.items() if is_open]


def addressee(body: str, respondent: str) -> tuple[str, str]:
    """Return the agency (body) and the office holder who is questioned, given at least one.

    The missing one is derived from the other: "Sở Y tế" gives "Giám đốc Sở Y tế".
    """
    if respondent:
        title = _TITLE.match(respondent)
        name = respondent[title.end() :] if title else respondent
        return body or name[0].upper() + name[1:], respondent
    titles = (title for start, title in HEAD_TITLES.items() if body.startswith(f"{start} "))
    return body, f"{next(titles, 'Thủ trưởng')} {body}"
