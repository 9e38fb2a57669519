"""The tables of consultations (public comments on a draft), their texts, comments and answers.

What the office decides is written to the change log. No words are, so that all of them can be
erased.
"""

from sqlalchemy import JSON, BigInteger, Boolean, Column, Date, ForeignKey, Integer, Table, Text

from db.tables import office
from office.kit import citizen_words
from office.kit.citizen_words import Part, Whose
from office.kit.database.records import Record
from office.kit.files.tables import files
from office.kit.rights.tables import unit
from office.public.submissions.tables import submissions

consultations = Table(
    "consultation",
    office,
    Column("id", Integer, primary_key=True),
    Column("version", Integer, nullable=False, index=True),  # of the draft's document
    Column("unit", ForeignKey(unit.c.id), index=True),  # that answers; none for the Office
    Column("opens", Date),  # none until it is published
    Column("closes", Date, nullable=False),  # the last day
    Column("published_at", BigInteger),
    Column("withdrawn", Boolean, nullable=False, default=False),
    Column("summary", Integer),  # the version of the summary's document
    Column("summary_at", BigInteger),
    Column("pairing", JSON),  # {fingerprint of the adopted text: {consulted part: adopted part}}
    sqlite_autoincrement=True,
)

texts = Table(
    "consultation_text",
    office,
    Column("id", ForeignKey(consultations.c.id), primary_key=True, autoincrement=False),
    Column("title", Text, nullable=False),
    Column("drafter", Text, nullable=False),
    Column("about", Text, nullable=False),
    Column("pieces", JSON, nullable=False),  # of `Piece`; fixed once published
    Column("summary_docx", ForeignKey(files.c.digest), index=True),
    Column("summary_mark", Text, nullable=False, default=""),  # of what the summary says
)

answers = Table(
    "consultation_answer",
    office,
    Column("id", Integer, primary_key=True),
    Column("consultation", ForeignKey(consultations.c.id), nullable=False, index=True),
    Column("verdict", Text, nullable=False),
    Column("text", Text, nullable=False),
    Column("person", Text, nullable=False),
    Column("at", BigInteger, nullable=False),
    sqlite_autoincrement=True,
)

# `author` and `text` are what is public. Until approval, a citizen's words are only sealed.
comments = Table(
    "consultation_comment",
    office,
    Column("id", Integer, primary_key=True),
    Column("consultation", ForeignKey(consultations.c.id), nullable=False, index=True),
    Column("submission", ForeignKey(submissions.c.id), unique=True),  # none if it came on paper
    Column("part", Text, nullable=False),
    Column("state", Text, nullable=False, index=True),
    Column("author", Text, nullable=False, default=""),
    Column("text", Text, nullable=False, default=""),
    Column("edited", Boolean, nullable=False, default=False),
    Column("reason", Text, nullable=False, default=""),  # of a rejection
    Column("answer", ForeignKey(answers.c.id), index=True),
    Column("at", BigInteger, nullable=False),
    Column("moderator", Text, nullable=False, default=""),
    Column("moderated_at", BigInteger),
    sqlite_autoincrement=True,
)


class StoredComment(Record, frozen=True):
    """A comment on one part of a draft, sent through the portal or typed in from paper."""

    stored_in = comments

    id: int
    consultation: int
    submission: int | None
    part: str
    state: str
    author: str
    text: str
    edited: bool
    reason: str
    answer: int | None
    at: int
    moderator: str
    moderated_at: int | None


citizen_words.blanked(
    comments.c.submission, Whose.COMMENTER, Part.COMMENT, "author", "text", "reason", "answer"
)
citizen_words.masked(answers.c.id, Whose.ANSWER, "text")
