"""The tables of documents. A document has versions, and each version shows one rendition.

People's decisions are logged. Content is not, so that a state secret can simply be deleted. A
session is stored as its number, and an item or a person as its id in the live record.
"""

from datetime import date
from typing import Any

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
from office.kit.database.records import Record
from office.kit.files.tables import files

renditions = Table(
    "rendition",
    office,
    Column("id", Integer, primary_key=True),
    Column("name", Text, nullable=False),  # of the file as it came
    Column("source", ForeignKey(files.c.digest), index=True),
    Column("pdf", ForeignKey(files.c.digest), index=True),
    Column("state", Text, nullable=False, default="working"),  # working, ready, failed, erased
    Column("pages", Integer, nullable=False, default=0),  # in all, made or not
    Column("outline", JSON, nullable=False, default=[]),  # of `Heading`
    Column("remarks", JSON, nullable=False, default=[]),  # of `Remark`
    sqlite_autoincrement=True,
)


class Rendition(Record, frozen=True):
    stored_in = renditions

    id: int
    name: str
    source: str | None
    pdf: str | None
    state: str
    pages: int
    outline: list[dict[str, Any]]  # each a `Heading`
    remarks: list[dict[str, Any]]  # each a `Remark`


pages = Table(
    "rendition_page",
    office,
    Column("id", Integer, primary_key=True),
    Column("rendition", ForeignKey(renditions.c.id), nullable=False),
    Column("number", Integer, nullable=False),  # from 1
    Column("width", Integer, nullable=False),  # of the picture
    Column("height", Integer, nullable=False),
    Column("picture", ForeignKey(files.c.digest), nullable=False, index=True),
    Column("thumbnail", ForeignKey(files.c.digest), nullable=False, index=True),
    Column("scanned", Boolean, nullable=False),
    Column("text", Text),  # a paragraph a line; NULL while a scan waits for OCR
    Column("paragraphs", JSON, nullable=False),  # of lists of `Word`
    UniqueConstraint("rendition", "number"),
    sqlite_autoincrement=True,
)


class RenditionPage(Record, frozen=True):
    stored_in = pages

    id: int
    rendition: int
    number: int
    width: int
    height: int
    picture: str
    thumbnail: str
    scanned: bool
    text: str | None
    paragraphs: list[list[list[Any]]]  # each innermost list holds the fields of a `Word`


# A sharper picture of a page such as a map, in parts of one size. `x` and `y` count from 1.
tiles = Table(
    "rendition_tile",
    office,
    Column("rendition", ForeignKey(renditions.c.id), primary_key=True),
    Column("page", Integer, primary_key=True),
    Column("y", Integer, primary_key=True),
    Column("x", Integer, primary_key=True),
    Column("picture", ForeignKey(files.c.digest), nullable=False, index=True),
)

documents = Table(
    "document",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False, index=True),
    Column("item", Text, nullable=False),  # "" for the session as a whole
    Column("kind", Text, nullable=False),
    Column("number", Text, nullable=False),
    Column("day", Date),
    Column("title", Text, nullable=False),
    Column("body", Text, nullable=False),  # that wrote it
    Column("to_all", Boolean, nullable=False, default=True),  # else to its recipients only
    Column("offline", Text, nullable=False, default="always"),
    sqlite_autoincrement=True,
)


class Document(Record, frozen=True):
    stored_in = documents

    id: int
    session: int
    item: str
    kind: str
    number: str
    day: date | None
    title: str
    body: str
    to_all: bool
    offline: str


versions = Table(
    "document_version",
    office,
    Column("id", Integer, primary_key=True),
    Column("document", ForeignKey(documents.c.id), nullable=False),
    Column("number", Integer, nullable=False),  # from 1
    Column("rendition", ForeignKey(renditions.c.id), nullable=False, index=True),
    Column("state", Text, nullable=False),
    Column("author", Text, nullable=False),
    Column("added_at", BigInteger, nullable=False),
    Column("reason", Text, nullable=False),  # why there is a new version
    Column("issued_at", BigInteger),
    Column("withdrawn_because", Text, nullable=False, default=""),
    UniqueConstraint("document", "number"),
    sqlite_autoincrement=True,
)


class DocumentVersion(Record, frozen=True):
    stored_in = versions

    id: int
    document: int
    number: int
    rendition: int
    state: str
    author: str
    added_at: int
    reason: str
    issued_at: int | None
    withdrawn_because: str


class VersionDetails(DocumentVersion, frozen=True):
    """A version with the facts of its document and rendition, from `access.select_versions`."""

    session: int
    item: str
    kind: str
    day: date | None
    title: str
    body: str
    to_all: bool
    offline: str
    document_number: str
    first_issued: int | None  # the number of the document's first issued version
    name: str  # of the uploaded file
    source: str | None
    pdf: str | None
    pages: int
    remarks: list[dict[str, Any]]  # each a `Remark`
    rendition_state: str


class VersionWithOutline(VersionDetails, frozen=True):
    outline: list[dict[str, Any]]  # each a `Heading`


# A group is stored as its members: its id may mean other people in another session.
recipients = Table(
    "document_recipient",
    office,
    Column("id", Integer, primary_key=True),
    Column("document", ForeignKey(documents.c.id), nullable=False),
    Column("person", Text, nullable=False),
    UniqueConstraint("document", "person"),
    sqlite_autoincrement=True,
)

# Items whose documents are state secrets: they exist on paper only.
paper_items = Table(
    "document_paper_item",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False),
    Column("item", Text, nullable=False),
    UniqueConstraint("session", "item"),
    sqlite_autoincrement=True,
)

# An item's versions that were issued in this time are closed to an audience (`closed_notes.py`).
closed_items = Table(
    "document_closed_item",
    office,
    Column("session", Integer, primary_key=True, autoincrement=False),
    Column("item", Text, primary_key=True),
    Column("audience", Integer, primary_key=True, autoincrement=False),
    Column("since", BigInteger, primary_key=True, autoincrement=False),
    Column("until", BigInteger),
)

# Whoever has no row here belongs to the public.
closed_audiences = Table(
    "document_closed_audience",
    office,
    Column("session", Integer, primary_key=True, autoincrement=False),
    Column("person", Text, primary_key=True),
    Column("audience", Integer, nullable=False),
)

# The last event that a job has replayed for those two tables.
closed_heads = Table(
    "document_closed_head",
    office,
    Column("session", Integer, primary_key=True, autoincrement=False),
    Column("number", Integer, nullable=False),
)

# Who has opened a version. It never records when, for how long or which page.
openings = Table(
    "document_opening",
    office,
    Column("id", Integer, primary_key=True),
    Column("version", ForeignKey(versions.c.id), nullable=False),
    Column("person", Text, nullable=False),
    UniqueConstraint("version", "person"),
    sqlite_autoincrement=True,
)

citizen_words.exempt(pages, "text", "paragraphs")  # of issued documents and other records
