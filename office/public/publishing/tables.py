"""The tables of editions: the stored, unchangeable versions of what is published on the portal.

Who published or withdrew what is written to the change log. Content is not, so that a state secret
can be erased.
"""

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
from office.kit.files.tables import files

editions = Table(
    "edition",
    office,
    Column("id", Integer, primary_key=True),
    Column("kind", Text, nullable=False),
    Column("key", Text, nullable=False),
    Column("version", Integer, nullable=False),  # from 1; 0 while it is prepared
    Column("state", Text, nullable=False),
    Column("title", Text, nullable=False),
    Column("day", Date, nullable=False),
    Column("shows_at", BigInteger, nullable=False, index=True),
    Column("digest", Text, nullable=False),  # of the content
    Column("items", JSON, nullable=False),  # these two: see `Draft`
    Column("renditions", JSON, nullable=False),
    Column("content", Text, nullable=False),  # JSON; last, so that SQLite need not read past it
    UniqueConstraint("kind", "key", "version"),
    sqlite_autoincrement=True,
)

edition_files = Table(
    "edition_file",
    office,
    Column("id", Integer, primary_key=True),
    Column("edition", ForeignKey(editions.c.id), nullable=False, index=True),
    Column("file", ForeignKey(files.c.digest), nullable=False, index=True),
    sqlite_autoincrement=True,
)

# Logged.
acts = Table(
    "edition_act",
    office,
    Column("id", Integer, primary_key=True),
    Column("kind", Text, nullable=False),
    Column("key", Text, nullable=False),
    Column("version", Integer, nullable=False),
    Column("state", Text, nullable=False),  # that the edition was given
    Column("digest", Text, nullable=False),
    Column("actor", Text, nullable=False),
    Column("at", BigInteger, nullable=False),
    sqlite_autoincrement=True,
)

# A copy from the journals, so not logged.
annulled_votes = Table(
    "edition_annulled_vote",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False),
    Column("vote", Text, nullable=False),
    UniqueConstraint("session", "vote"),
    sqlite_autoincrement=True,
)

# A copy from the journals too: the promises that were reworded or withdrawn in public.
corrected_promises = Table(
    "edition_corrected_promise",
    office,
    Column("session", Integer, primary_key=True, autoincrement=False),
    Column("promise", Text, primary_key=True),
    Column("wording", Text, nullable=False),  # the fingerprint of its words; empty if withdrawn
)

withdrawn_questions = Table(
    "edition_withdrawn_question",
    office,
    Column("session", Integer, primary_key=True, autoincrement=False),
    Column("question", Text, primary_key=True),
)

# And so is this: where the sittings stand that the weekly schedule has made public.
sitting_plans = Table(
    "edition_sitting_plan",
    office,
    Column("choice", Integer, primary_key=True, autoincrement=False),  # that made it public
    Column("starts", Text, nullable=False),  # empty if the sitting is gone
    Column("ends", Text, nullable=False),
    Column("place", Text, nullable=False),  # these two: fingerprints
    Column("title", Text, nullable=False),
)

# One row, which counts the changes that may affect what is public. The portal's caches ask it.
change_count = Table(
    "edition_change_count",
    office,
    Column("id", Integer, primary_key=True, autoincrement=False),
    Column("changes", BigInteger, nullable=False),
)

citizen_words.exempt(editions, "title", "content")  # see `petitions/redaction.py`
