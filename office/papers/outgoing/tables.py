"""The tables of the outgoing register.

A row is one locked edition of a paper. A returned paper is submitted again as a new row.
"""

from datetime import date

from sqlalchemy import (
    JSON,
    BigInteger,
    Boolean,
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
from office.kit.citizen_words import Whose
from office.kit.database.records import Record
from office.kit.derived_columns import words_column
from office.kit.doubles import listed_once
from office.kit.files.tables import files

WORDS = words_column("notation", "title", "signer", "note")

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
    Column("number", Integer),  # none for a notation that was given outside the register
    Column("notation", Text, nullable=False, default=""),  # "25/2025/NQ-HĐND"
    Column("day", Date),
    Column("by_hand", Boolean, nullable=False, server_default="0"),  # `pdf` is then its scan
    Column("kind", Text, nullable=False, server_default=""),  # both series of resolutions are one
    Column("signer", Text, nullable=False, server_default=""),  # the last, who gets the seal
    Column("drafter", Text, nullable=False, server_default=""),  # the "VP" of "123/HĐND-VP"
    Column("kept_by", Text, nullable=False, server_default=""),
    Column("copies", Integer),
    Column("note", Text, nullable=False, server_default=""),
    Column("words", Text, nullable=False, server_default="", info=WORDS.info),
    UniqueConstraint("series", "year", "number"),
    sqlite_autoincrement=True,
    info=listed_once(
        "title", same=("series", "kind", "state"), unless=lambda table: table.c.state != "entered"
    ),
)


class OutgoingPaper(Record, frozen=True):
    """One locked edition of a paper that the council signs and issues."""

    stored_in = outgoing

    id: int
    subject: str
    session: int | None
    series: str
    title: str
    place: str
    link: str
    head: str
    recipients: list[str]
    state: str
    reason: str
    pdf: str | None
    docx: str | None
    owner: str
    submitted_at: int
    year: int | None
    number: int | None
    notation: str
    day: date | None
    by_hand: bool
    kind: str
    signer: str
    drafter: str
    kept_by: str
    copies: int | None
    note: str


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


class PaperSigner(Record, frozen=True):
    stored_in = signers

    id: int
    outgoing: int
    field: str
    capacity: str
    name: str
    person: str
    signed_at: int | None


deliveries = Table(
    "outgoing_delivery",
    office,
    Column("id", Integer, primary_key=True),
    Column("outgoing", ForeignKey(outgoing.c.id), nullable=False, index=True),
    Column("name", Text, nullable=False),
    Column("state", Text, nullable=False, index=True),
    Column("sent_on", Date),
    Column("answered_on", Date),  # received or refused
    Column("remark", Text, nullable=False),  # who signed for it, or why it was refused
    sqlite_autoincrement=True,
)


class PaperRecipient(Record, frozen=True):
    """One line of an issued paper's "Nơi nhận", and how far its copy has come."""

    stored_in = deliveries

    id: int
    outgoing: int
    name: str
    state: str
    sent_on: date | None
    answered_on: date | None
    remark: str


# The code in the notations of the council and of its office, where it is not the usual one.
codes = Table(
    "outgoing_code",
    office,
    Column("id", Text, primary_key=True),
    Column("code", Text, nullable=False),
)

# The last number that a series had on paper, before this register took over.
starts = Table(
    "outgoing_start",
    office,
    Column("id", Integer, primary_key=True),
    Column("series", Text, nullable=False),
    Column("year", Integer, nullable=False),
    Column("last", Integer, nullable=False),
    UniqueConstraint("series", "year"),
    sqlite_autoincrement=True,
)

citizen_words.masked(outgoing.c.id, Whose.PAPER, "reason", "note")
citizen_words.masked(deliveries.c.outgoing, Whose.PAPER, "remark")
citizen_words.masked(outgoing.c.id, Whose.EDITION, "title", "recipients")
citizen_words.exempt(deliveries, "name")  # it is part of the issued paper
