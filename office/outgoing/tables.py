"""A row is one locked edition of a paper. Whatever is returned comes again as a new row."""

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
from office.kit.files.tables import files

outgoing = Table(
    "outgoing_paper",
    office,
    Column("id", Integer, primary_key=True),
    Column("subject", Text, nullable=False, index=True),  # "minutes:3", "resolution:3:44"
    Column("session", Integer, index=True),
    Column("series", Text, nullable=False),
    Column("title", Text, nullable=False),
    Column("place", Text, nullable=False),  # stands before the date
    Column("link", Text, nullable=False),  # the page it was submitted from
    Column("head", Text, nullable=False),  # the journal's digest that it rests on
    Column("recipients", JSON, nullable=False),
    Column("state", Text, nullable=False, index=True),
    Column("reason", Text, nullable=False, default=""),  # why it was returned or annulled
    Column("pdf", ForeignKey(files.c.digest), index=True),  # with the signatures so far
    Column("docx", ForeignKey(files.c.digest), index=True),
    Column("owner", Text, nullable=False),
    Column("submitted_at", BigInteger, nullable=False),
    Column("year", Integer),
    Column("number", Integer),
    Column("notation", Text, nullable=False, default=""),  # "25/2025/NQ-HĐND"
    Column("day", Date),
    UniqueConstraint("series", "year", "number"),
    sqlite_autoincrement=True,
)

signers = Table(
    "outgoing_signer",
    office,
    Column("id", Integer, primary_key=True),  # the order in which they sign
    Column("outgoing", ForeignKey(outgoing.c.id), nullable=False),
    Column("field", Text, nullable=False),
    Column("capacity", Text, nullable=False),
    Column("name", Text, nullable=False),
    Column("person", Text, nullable=False, index=True),
    Column("signed_at", BigInteger),
    UniqueConstraint("outgoing", "field"),
    sqlite_autoincrement=True,
)
