"""The tables behind briefs, the one-page digests of agenda items."""

from sqlalchemy import JSON, Column, ForeignKey, Integer, Table, Text, UniqueConstraint

from db.tables import office
from office.kit import citizen_words
from office.sessions.documents.tables import renditions

# Not logged, so that a state secret is simply deleted.
extracts = Table(
    "brief_extract",
    office,
    Column("rendition", ForeignKey(renditions.c.id), primary_key=True),
    Column("part", Text, primary_key=True),
    Column("against", Integer, primary_key=True, autoincrement=False),  # a rendition, or 0
    Column("stamp", Text, nullable=False),  # see `extracts.stamp_of`
    Column("content", JSON, nullable=False),  # an `Extract`
)

hidden_lines = Table(
    "brief_hidden_line",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False),
    Column("item", Text, nullable=False),
    Column("line", Text, nullable=False),  # `Line.key`
    UniqueConstraint("session", "item", "line"),
    sqlite_autoincrement=True,
)

# The drafter's answer to a point of an appraisal.
answers = Table(
    "brief_answer",
    office,
    Column("id", Integer, primary_key=True),
    Column("rendition", Integer, nullable=False),  # of the appraisal
    Column("line", Text, nullable=False),
    Column("text", Text, nullable=False),
    UniqueConstraint("rendition", "line"),
    sqlite_autoincrement=True,
)

# A petition or a promise that a clerk has linked to an item. One of the two columns is set.
links = Table(
    "brief_link",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False, index=True),
    Column("item", Text, nullable=False),
    Column("petition", Integer),
    Column("promise", Text),
    sqlite_autoincrement=True,
)

citizen_words.exempt(extracts, "content")  # quotations of issued documents
citizen_words.copied(answers, "text")
