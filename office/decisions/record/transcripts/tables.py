"""The words of speeches. No table is logged, so that a state secret can be erased."""

from datetime import date
from enum import StrEnum, auto
from typing import Any

from sqlalchemy import (
    JSON,
    BigInteger,
    Column,
    Date,
    ForeignKey,
    Integer,
    Table,
    Text,
    UniqueConstraint,
)

from db.tables import office
from office.kit import citizen_words
from office.kit.database.records import Record


class Origin(StrEnum):
    """Who wrote a text first."""

    MACHINE = auto()
    HAND = auto()
    MADE_UP = auto()  # for the demonstration
    FAILED = auto()  # nobody: the machine could not
    WITHHELD = auto()  # nobody may: the row only keeps the machine from trying again


transcripts = Table(
    "transcript",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False),
    Column("speech", Text, nullable=False),
    Column("under", JSON, nullable=False),  # its item and those above: any may become a secret
    Column("speaker", Text, nullable=False),
    Column("day", Date, nullable=False),
    Column("hour", Text, nullable=False),
    Column("origin", Text, nullable=False),
    Column("clip", Text, nullable=False),  # the digest of what the machine heard
    Column("revision", Integer, nullable=False),
    Column("corrected_by", Text),
    Column("confirmed_by", Text),
    Column("confirmed_at", BigInteger),
    UniqueConstraint("session", "speech"),
    sqlite_autoincrement=True,
)


class Transcript(Record, frozen=True):
    """The text of one speech, without its passages."""

    stored_in = transcripts

    id: int
    session: int
    speech: str
    under: list[str]
    speaker: str
    day: date
    hour: str
    origin: str
    clip: str
    revision: int
    corrected_by: str | None
    confirmed_by: str | None
    confirmed_at: int | None


passages = Table(
    "transcript_passage",
    office,
    Column("id", Integer, primary_key=True),  # in the order in which they were spoken
    Column("transcript", Integer, ForeignKey("transcript.id"), nullable=False, index=True),
    Column("text", Text, nullable=False),
    Column("words", JSON, nullable=False),
    sqlite_autoincrement=True,
)

# One row for each place that a session-wide correction changed, so that it can be undone.
replacements = Table(
    "transcript_replacement",
    office,
    Column("id", Integer, primary_key=True),
    Column("batch", Text, nullable=False, index=True),
    Column("person", Text, nullable=False),
    Column("at", BigInteger, nullable=False),
    Column("transcript", Integer, ForeignKey("transcript.id"), nullable=False, index=True),
    Column("position", Integer, nullable=False),  # of its first word in the speech
    Column("old_words", JSON, nullable=False),
    Column("new_words", JSON, nullable=False),
    Column("confirmed_by", Text),  # the speech's confirmation before the change
    Column("confirmed_at", BigInteger),
    sqlite_autoincrement=True,
)


class ReplacedPlace(Record, frozen=True):
    """One place that a session-wide correction changed."""

    stored_in = replacements

    id: int
    batch: str
    person: str
    at: int
    transcript: int
    position: int
    old_words: list[dict[str, Any]]
    new_words: list[dict[str, Any]]
    confirmed_by: str | None
    confirmed_at: int | None


citizen_words.exempt(passages, "text", "words")  # what was said in the hall is a record
