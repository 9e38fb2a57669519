"""Manual edits, settings and submitted paragraphs of the minutes. The draft is never stored.

`blocks` has the standard sentences that the office has reworded, and `customs` its deadline and
usual recipients.
"""

from sqlalchemy import (
    JSON,
    BigInteger,
    Boolean,
    Column,
    ForeignKey,
    Integer,
    Table,
    Text,
    UniqueConstraint,
)

from db.tables import office
from office.papers.outgoing.tables import outgoing

# A change that is taken back keeps its row, so that a state secret can be struck from its past.
edits = Table(
    "minutes_edit",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False),
    Column("layer", Text, nullable=False),  # "open", "whole", "correction:1"
    Column("key", Text, nullable=False),
    Column("after", Text, nullable=False),  # the paragraph that an inserted one follows
    Column("item", Text, nullable=False),
    Column("event", Integer, nullable=False),
    Column("original", Text, nullable=False),
    Column("text", Text, nullable=False),  # empty: the paragraph is deleted
    Column("style", Text, nullable=False),
    Column("bold", JSON, nullable=False),
    Column("reason", Text, nullable=False),
    Column("author", Text, nullable=False),
    Column("at", BigInteger, nullable=False),
    Column("holds", Boolean, nullable=False),
    Column("runs", JSON, nullable=False, server_default="[]"),
    Column("inset", JSON),  # a table or a picture, whole, so that a secret is struck with its row
    UniqueConstraint("session", "layer", "key"),
    sqlite_autoincrement=True,
)

blocks = Table(
    "minutes_block",
    office,
    Column("id", Integer, primary_key=True),
    Column("language", Text, nullable=False),
    Column("name", Text, nullable=False),
    Column("text", Text, nullable=False),
    UniqueConstraint("language", "name"),
    sqlite_autoincrement=True,
)

customs = Table(
    "minutes_customs",
    office,
    Column("id", Integer, primary_key=True),
    Column("days", Integer, nullable=False),
    Column("recipients", Text, nullable=False),  # one a paragraph
    sqlite_autoincrement=True,
)

# The paragraphs as they were submitted. Not logged, so that a state secret is simply deleted.
editions = Table(
    "minutes_edition",
    office,
    Column("paper", ForeignKey(outgoing.c.id), primary_key=True, autoincrement=False),
    Column("entries", JSON, nullable=False),
    Column("withheld", Boolean, nullable=False, default=False),  # unused: see `paperwork_withheld`
)

# Papers from when minutes stated personal reasons. A row goes if its paper is found to state none.
with_reasons = Table(
    "minutes_with_reasons",
    office,
    Column("paper", ForeignKey(outgoing.c.id), primary_key=True, autoincrement=False),
    Column("checked", Boolean, nullable=False),
)

# What a DOCX held when it went out: keys and marks, no words. Not logged.
handouts = Table(
    "minutes_handout",
    office,
    Column("id", Text, primary_key=True),
    Column("session", Integer, nullable=False, index=True),
    Column("part", Text, nullable=False),
    Column("marks", JSON, nullable=False),
    Column("at", BigInteger, nullable=False),
)
