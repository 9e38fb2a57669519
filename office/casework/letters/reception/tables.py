"""Days of reception, who came, and the register. Personal details are in `letters.identity`.

A visit's `ticket` is its queue number, `subject` its matter in one line, `said` the note of what
the visitor told, and `body` the authority to which it is sent. A `point` is a place from which a
visitor joins online.
"""

from datetime import date

from sqlalchemy import (
    BigInteger,
    Boolean,
    Column,
    Date,
    ForeignKey,
    Integer,
    LargeBinary,
    Table,
    Text,
    UniqueConstraint,
)

from db.tables import office
from office.casework.letters.tables import letters, writers
from office.kit import citizen_words
from office.kit.database.records import Record
from office.kit.derived_columns import text_columns, words_column
from office.kit.files.tables import files

days = Table(
    "reception_day",
    office,
    Column("id", Integer, primary_key=True),
    Column("day", Date, nullable=False, index=True),
    *text_columns("starts", "ends", "kind", "place", "points", "note"),
    *text_columns("person", "host"),  # the delegate's account, and their name with their title
    Column("cancelled", Boolean, nullable=False),
    # By these a calendar knows an event again, and that it has changed.
    *text_columns("uid"),
    Column("sequence", Integer, nullable=False),
    Column("changed_at", BigInteger, nullable=False),
    sqlite_autoincrement=True,
)


class ReceptionDay(Record, frozen=True):
    stored_in = days

    id: int
    day: date
    starts: str
    ends: str
    kind: str
    place: str
    points: str
    note: str
    person: str
    host: str
    cancelled: bool
    uid: str
    sequence: int
    changed_at: int


visits = Table(
    "reception_visit",
    office,
    Column("id", Integer, primary_key=True),
    Column("day", ForeignKey(days.c.id), nullable=False),
    Column("ticket", Integer, nullable=False),
    Column("writer", ForeignKey(writers.c.id), nullable=False, index=True),
    *text_columns("hour", "kind", "subject", "said", "papers", "body", "result"),
    Column("people", Integer, nullable=False),
    Column("state", Text, nullable=False, index=True),
    Column("called_at", BigInteger),
    *text_columns("point", "consent"),  # of a visitor who is received online
    Column("consent_at", BigInteger),
    Column("letter", ForeignKey(letters.c.id), index=True),
    # What the slip promises; the letter's own limit moves on with each step.
    Column("due", Date),
    Column("due_from", Date),
    Column("due_days", Integer),
    Column("due_working", Boolean),
    *text_columns("due_basis"),
    UniqueConstraint("day", "ticket"),
    sqlite_autoincrement=True,
)


class Visit(Record, frozen=True):
    stored_in = visits

    id: int
    day: int
    ticket: int
    writer: int
    hour: str
    kind: str
    subject: str
    said: str
    papers: str
    body: str
    result: str
    people: int
    state: str
    called_at: int | None
    point: str
    consent: str
    consent_at: int | None
    letter: int | None
    due: date | None
    due_from: date | None
    due_days: int | None
    due_working: bool | None
    due_basis: str


# Only ever added to: an entry that `corrects` another stands in its place.
entries = Table(
    "reception_entry",
    office,
    Column("id", Integer, primary_key=True),
    Column("year", Integer, nullable=False),
    Column("number", Integer, nullable=False),
    Column("day", Date, nullable=False),
    Column("visit", ForeignKey(visits.c.id), nullable=False, index=True),
    Column("writer", ForeignKey(writers.c.id), nullable=False),
    *text_columns("owner", "host", "kind", "subject", "result", "body"),
    Column("people", Integer, nullable=False),
    Column("letter", ForeignKey(letters.c.id)),
    Column("corrects", ForeignKey("reception_entry.id"), unique=True),
    *text_columns("reason"),
    words_column("subject", "body", "host"),
    UniqueConstraint("year", "number"),
    sqlite_autoincrement=True,
)


class ReceptionEntry(Record, frozen=True):
    stored_in = entries

    id: int
    year: int
    number: int
    day: date
    visit: int
    writer: int
    owner: str
    host: str
    kind: str
    subject: str
    result: str
    body: str
    people: int
    letter: int | None
    corrects: int | None
    reason: str


# Sealed as a letter's scans are.
recordings = Table(
    "reception_recording",
    office,
    Column("id", Integer, primary_key=True),
    Column("visit", ForeignKey(visits.c.id), nullable=False, index=True),
    Column("file", ForeignKey(files.c.digest), nullable=False, index=True),
    Column("name", LargeBinary, nullable=False),
    *text_columns("type"),
    Column("size", BigInteger, nullable=False),
    Column("added_at", BigInteger, nullable=False),
    Column("removed", Boolean, nullable=False),
    sqlite_autoincrement=True,
)

# The law keeps the register of visits. A visitor has no code with which to ask for erasure.
citizen_words.exempt(visits, "subject", "said", "papers", "point", "result", "body")
citizen_words.exempt(entries, "subject", "result", "reason", "body")
citizen_words.exempt(recordings, "name")
