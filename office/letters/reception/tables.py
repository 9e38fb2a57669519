"""Days of reception, who came, and the register. Personal details are in `letters.identity`."""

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
from office.kit import citizen_words
from office.kit.derived_columns import text_columns, words_column
from office.kit.files.tables import files
from office.letters.tables import letters, writers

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
citizen_words.exempt(visits, "subject", "said", "papers", "point", "result")
citizen_words.exempt(entries, "subject", "result", "reason")
citizen_words.exempt(recordings, "name")
