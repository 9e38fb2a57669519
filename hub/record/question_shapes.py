"""What an export tells of questioning: groups of issues, questions, and promises."""

from hub.meeting.state.question_state import GroupStage, InWriting, QuestionStage
from hub.record.shape import Exported


class IssueGroupRecord(Exported, frozen=True):
    """A group of issues; `vote` or `decision` says how the council decided on it."""

    id: str
    title: str
    respondents: tuple[str, ...]
    item: str | None
    stage: GroupStage
    vote: str | None
    decision: str


class QuestionRecord(Exported, frozen=True):
    """A question to an office-holder.

    `form` is true if it was submitted in writing. `asked` lists the speeches in which it was asked.
    `handed_in_at` is when it was recorded, and `handed_in_on` the date on a paper form. The period
    for a written answer ends on `due`. It runs from receipt of the Office's letter if that was
    noted, and otherwise from `questioned`.
    """

    id: str
    person: str
    to: str
    office: str
    body: str
    group: str | None
    item: str | None
    topic: str
    text: str
    form: bool
    handed_in_at: str
    handed_in_on: str
    stage: QuestionStage
    asked: tuple[str, ...]
    answered: tuple[str, ...]
    in_writing: InWriting | None
    questioned: str
    due: str
    received: str
    document: str

    @property
    def answered_aloud(self) -> bool:
        """Whether it was answered in the sitting. `answered` lacks what the reader did not hear."""
        return bool(self.answered) or self.stage is QuestionStage.ANSWERED


class WordingRecord(Exported, frozen=True):
    """One version of a promise's wording. The last version applies."""

    at: str
    by: str
    body: str
    text: str
    due: str
    reason: str


class PromiseRecord(Exported, frozen=True):
    """A commitment made in answer to a question: `body` must do `text` by the date `due`.

    `number` is the journal event that recorded it. `answer` is the id of the speech in which it was
    made, `answer_number` the event that began that speech, and `said_at` the time it was said.
    `wordings` is its edit history, empty in a public export. `withdrawn` is the reason for its
    withdrawal, or empty.
    """

    id: str
    number: int
    body: str
    person: str
    text: str
    due: str
    question: str | None
    item: str | None
    room: str
    answer: str
    answer_number: int
    said_at: str
    wordings: tuple[WordingRecord, ...]
    withdrawn: str


class VerdictRecord(Exported, frozen=True):
    """`verdict` is `kept`, `kept_late`, `not_kept` or `open`; `text` gives it with its reason."""

    verdict: str
    kept_on: str
    text: str


class Questions(Exported, frozen=True):
    """The file of `nghitruong questions`: what is followed up after the session.

    `overdue` are the answers owed in writing, `late` the promises whose day was past on `as_of`
    and that are not known to be kept. `verdicts` has the office's verdict by the id of a promise.
    """

    schema: str
    mark: str
    session: str
    council: str
    as_of: str
    overdue: tuple[str, ...]
    late: tuple[str, ...]
    groups: tuple[IssueGroupRecord, ...]
    questions: tuple[QuestionRecord, ...]
    promises: tuple[PromiseRecord, ...]
    verdicts: dict[str, VerdictRecord]
