"""The texts of acts and their indexes. They are not logged, so that a text can be erased."""

from sqlalchemy import JSON, Column, ForeignKey, Integer, LargeBinary, Table, Text

from db.tables import office
from office.decisions.record.life.tables import passages as passages
from office.kit.files.tables import files
from office.kit.search.tables import FULL_TEXT

PASSAGES_FULL_TEXT = f"{FULL_TEXT}_passages"

WAITING, SET_ASIDE, SEPARATE = "waiting", "set_aside", "separate"

# Texts under an act's number that the act does not use: imported later, or replaced by a clerk.
other_texts = Table(
    "library_other_text",
    office,
    Column("id", Integer, primary_key=True),
    Column("act", Text, nullable=False, index=True),
    Column("state", Text, nullable=False),
    Column("separate", Text, nullable=False, default=""),  # its key, if it is an act itself
    Column("file", ForeignKey(files.c.digest), index=True),
    Column("file_name", Text, nullable=False),
    Column("text_digest", Text, nullable=False, index=True),
    Column("paragraphs", JSON, nullable=False),
    Column("doubts", Text, nullable=False),
    Column("facts", JSON(none_as_null=True)),  # of a replaced text: what the register then said
    sqlite_autoincrement=True,
)

# Each is a `Question`: a sentence about force that is not understood, or that cites a title.
unclear_sentences = Table(
    "library_unclear_sentences",
    office,
    Column("act", Text, primary_key=True),
    Column("sentences", JSON, nullable=False),
)

# A migration lists the acts whose texts an earlier reader has read.
to_reread = Table("library_to_reread", office, Column("act", Text, primary_key=True))

passage_terms = Table(
    "library_passage_terms",
    office,
    Column("id", Integer, primary_key=True, autoincrement=False),  # the passage's
    Column("terms", Text, nullable=False),
)

vectors = Table(
    "library_vector",
    office,
    Column("id", Integer, primary_key=True),
    Column("passage", Integer, nullable=False, unique=True),
    Column("model", Text, nullable=False, index=True),
    Column("vector", LargeBinary, nullable=False),
    sqlite_autoincrement=True,
)
