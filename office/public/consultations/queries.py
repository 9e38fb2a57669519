"""Reads consultations and their comments, and says which drafts may be shown at all.

`SHELF` joins documents with their versions and files.
"""

from collections.abc import Sequence
from datetime import date

from msgspec import Struct, convert
from sqlalchemy import ColumnElement, Connection, exists, func, select

from hub.catalogue import text
from office.decisions.record.resolutions.text.fragments import Fragment
from office.kit.database.records import fetch_all, fetch_first
from office.public.consultations.rules import WHOLE_DRAFT, Part, State, split
from office.public.consultations.tables import (
    StoredComment,
    answers,
    comments,
    consultations,
    texts,
)
from office.public.publishing.papers import IS_TAKEN_BACK
from office.sessions.documents.access import NOT_SECRET, SHELF, select_versions
from office.sessions.documents.redaction.tables import HAS_BARS, public_copies
from office.sessions.documents.tables import VersionDetails, documents, versions

_ANY_VERSION = versions.alias("any_version")
# The text is read from the original, so it would show what a public copy blacks out.
_BLACKED_OUT = exists().where(
    _ANY_VERSION.c.document == documents.c.id,
    public_copies.c.rendition == _ANY_VERSION.c.rendition,
    HAS_BARS,
)
# The condition on `SHELF` that a version may be public. Every read asks it anew.
MAY_BE_PUBLIC = ~IS_TAKEN_BACK & NOT_SECRET & ~_BLACKED_OUT
WITH_DRAFT = consultations.join(texts).join(SHELF, versions.c.id == consultations.c.version)
SHOWN = consultations.c.published_at.is_not(None) & ~consultations.c.withdrawn & MAY_BE_PUBLIC
UNANSWERED = (comments.c.state == State.APPROVED) & comments.c.answer.is_(None)
COMMENTS = (
    select(comments, answers.c.verdict)
    .add_columns(answers.c.text.label("answer_text"), answers.c.at.label("answered_at"))
    .outerjoin_from(comments, answers, comments.c.answer == answers.c.id)
    .order_by(comments.c.id)
)
_CONSULTATIONS = (
    select(consultations, *texts.c["title", "drafter", "about"], versions.c.document)
    .add_columns(*documents.c["session", "item"], MAY_BE_PUBLIC.label("may_be_public"))
    .select_from(WITH_DRAFT)
    .where(NOT_SECRET)
    .order_by(consultations.c.closes.desc(), consultations.c.id.desc())
)


class CommentWithAnswer(StoredComment, frozen=True):
    """A comment with the drafter's answer. The three fields are None until it has one."""

    verdict: str | None
    answer_text: str | None
    answered_at: int | None


class SummaryFiles(VersionDetails, frozen=True):
    """The document version under which a summary is filed. Its `source` is the summary's PDF."""

    docx: str | None


class Event(Struct, frozen=True):
    """A step in a consultation's public life.

    `kind` is opened, summary, adopted, rejected or annulled; `at` is when it became public.
    """

    kind: str
    at: int


class Consultation(Struct, frozen=True, kw_only=True):
    """A consultation with its words and the facts of its draft's document."""

    id: int
    title: str
    drafter: str
    about: str
    opens: date | None
    closes: date
    version: int
    document: int
    session: int
    item: str
    unit: int | None
    published_at: int | None
    withdrawn: bool
    may_be_public: bool
    summary: int | None
    summary_at: int | None
    pairing: dict[str, dict[str, str]] | None = None
    events: tuple[Event, ...] = ()  # only `public.consultations` sets them

    @property
    def path(self) -> str:
        return f"/drafts/{self.id}"

    def stage(self, today: date) -> str:
        """Return hidden, withdrawn, draft, open or closed."""
        if not self.may_be_public:
            return "hidden"
        if self.withdrawn:
            return "withdrawn"
        if self.published_at is None:
            return "draft"
        return "open" if today <= self.closes else "closed"


def consultations_where(connection: Connection, *where: ColumnElement[bool]) -> list[Consultation]:
    """Return the matching consultations, the latest first, unless the draft is a state secret."""
    rows = connection.execute(_CONSULTATIONS.where(*where))
    return [Consultation(**row._asdict()) for row in rows]


def get(connection: Connection, id: int, *where: ColumnElement[bool]) -> Consultation | None:
    return next(iter(consultations_where(connection, consultations.c.id == id, *where)), None)


def fragments_of(connection: Connection, id: int) -> list[Fragment]:
    return convert(connection.scalar(select(texts.c.pieces).filter_by(id=id)) or [], list[Fragment])


def parts_of(connection: Connection, id: int) -> list[Part]:
    return split(fragments_of(connection, id))


def by_key(parts: Sequence[Part]) -> dict[str, Part]:
    return {part.key: part for part in (WHOLE_DRAFT, *parts) if part.key}


def name_of(language: str, part: Part) -> str:
    """Return a part's label: its article's number, its annex's first line, or "whole draft"."""
    if part.article:
        key = "consultations.annex_article" if part.annex else "consultations.article"
        return text(language, key, number=part.article)
    if part.annex:
        return part.lines[0].partition("\n")[0].strip("| ")[:60]
    return text(language, "consultations.whole_draft")


def comments_on(
    connection: Connection, id: int, *where: ColumnElement[bool]
) -> list[CommentWithAnswer]:
    """Return a consultation's matching comments, the oldest first."""
    query = COMMENTS.where(comments.c.consultation == id, *where)
    return fetch_all(connection, CommentWithAnswer, query)


def find_comment_by_submission(connection: Connection, submission: int) -> CommentWithAnswer | None:
    query = COMMENTS.where(comments.c.submission == submission)
    return fetch_first(connection, CommentWithAnswer, query)


def count_comments(connection: Connection, id: int, *where: ColumnElement[bool]) -> int:
    query = select(func.count()).where(comments.c.consultation == id, *where)
    return connection.scalar(query) or 0


def summary_of(connection: Connection, consultation: Consultation) -> SummaryFiles | None:
    """Return the published summary's files and states, unless its document may not be public."""
    docx = select(texts.c.summary_docx).filter_by(id=consultation.id).scalar_subquery()
    query = select_versions((versions.c.id == consultation.summary) & MAY_BE_PUBLIC)
    return fetch_first(connection, SummaryFiles, query.add_columns(docx.label("docx")))
