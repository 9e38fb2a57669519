"""The queue of voters' questions. All words are sealed, in tables that are not logged.

A question has the id of its submission, which holds what the voter sent.
"""

from datetime import date

from sqlalchemy import (
    BigInteger,
    Boolean,
    Column,
    Date,
    ForeignKey,
    Index,
    Integer,
    LargeBinary,
    Table,
    Text,
)

from db.tables import office
from office.kit import citizen_words
from office.kit.citizen_words import Part, Whose
from office.kit.database.records import Record
from office.kit.derived_columns import text_column
from office.public.submissions.tables import submissions

# A session that takes questions from the portal, up to and including `last_day`.
openings = Table(
    "voter_question_opening",
    office,
    Column("id", Integer, primary_key=True, autoincrement=False),  # the session
    Column("last_day", Date, nullable=False),
)

# Questions of a session that have the same number form a group, and share every decision.
questions = Table(
    "voter_question",
    office,
    Column("id", ForeignKey(submissions.c.id), primary_key=True, autoincrement=False),
    Column("session", Integer, nullable=False),
    Column("number", Integer, nullable=False),
    Column("by_hotline", Boolean, nullable=False),
    text_column("topic"),  # the id of one of the session's groups of issues
    Column("state", Text, nullable=False),
    text_column("person"),  # the delegate to whom it was passed
    text_column("recipient"),  # that delegate's name, or the body that answers in writing
    Column("due", Date),  # of the written answer
    text_column("reason"),  # why it was rejected
    Column("changed_at", BigInteger, nullable=False),
    Index("ix_voter_question_number", "session", "number"),
    Index("ix_voter_question_state", "state", "session"),
)


class VoterQuestion(Record, frozen=True):
    """A voter's question and the decision on it. Its words are stored apart, sealed."""

    stored_in = questions

    id: int
    session: int
    number: int
    by_hotline: bool
    topic: str
    state: str
    person: str
    recipient: str
    due: date | None
    reason: str
    changed_at: int


texts = Table(
    "voter_question_text",
    office,
    Column("id", ForeignKey(questions.c.id), primary_key=True, autoincrement=False),
    Column("wording", LargeBinary),  # the secretariat's, which alone leaves the queue
    Column("reply", LargeBinary),  # for the voter
)

citizen_words.deleted(texts.c.id, Whose.SUBMISSION, Part.REPLIES)
citizen_words.masked(texts.c.id, Whose.SUBMISSION, "wording", "reply")  # in the rest of the group
