"""Who owes an answer to which submission. All words are sealed, in tables that are not logged."""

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
from office.casework.petitions.tables import petitions
from office.kit import citizen_words
from office.kit.citizen_words import Part, Whose
from office.kit.database.records import Record
from office.kit.derived_columns import text_column
from office.public.submissions.tables import submissions

messages = Table(
    "delegate_message",
    office,
    Column("id", ForeignKey(submissions.c.id), primary_key=True, autoincrement=False),
    Column("delegate", Text, nullable=False),  # the key of their public page
    Column("name", Text, nullable=False),  # the delegate's
    Column("state", Text, nullable=False),
    Column("due", Date, nullable=False),
    Column("petition", ForeignKey(petitions.c.id)),
    Column("session", Integer),
    text_column("question"),  # its id in that session
    Index("ix_delegate_message_state", "state", "delegate"),
)


class DelegateMessage(Record, frozen=True):
    """A voter's message to a delegate. Its id is that of its submission."""

    stored_in = messages

    id: int
    delegate: str
    name: str
    state: str
    due: date
    petition: int | None
    session: int | None
    question: str


class ReceivedMessage(DelegateMessage, frozen=True):
    """A message with the sealed content and the dates of its submission."""

    content: bytes | None
    at: int
    erased_at: int | None


steps = Table(
    "delegate_message_step",
    office,
    Column("id", Integer, primary_key=True),
    Column("message", ForeignKey(messages.c.id), nullable=False, index=True),
    Column("kind", Text, nullable=False),
    Column("name", Text, nullable=False),  # of the delegate who had the message then
    Column("words", LargeBinary),  # a sealed `Content`
    Column("at", BigInteger, nullable=False),
    sqlite_autoincrement=True,
)


class MessageStep(Record, frozen=True):
    stored_in = steps

    id: int
    message: int
    kind: str
    name: str
    words: bytes | None
    at: int


# The day of the last notice about a message.
reminders = Table(
    "delegate_message_reminder",
    office,
    Column("id", ForeignKey(messages.c.id), primary_key=True, autoincrement=False),
    Column("day", Date, nullable=False),
)

switches = Table(
    "delegate_message_switch",
    office,
    Column("id", Integer, primary_key=True),
    Column("takes_messages", Boolean, nullable=False),
    Column("answer_days", Integer, nullable=False),
    sqlite_autoincrement=True,
)

citizen_words.blanked(steps.c.message, Whose.SUBMISSION, Part.REPLIES, "words")
citizen_words.masked(steps.c.message, Whose.SUBMISSION, "words")  # in the other senders' rows
