"""Working copies (the editable drafts of articles and standing pages) and their photos.

They are not written to the change log, so that a state secret can be erased. Who approved or
withdrew what is logged with the published versions, the editions.
"""

from enum import StrEnum, auto

from msgspec import Struct
from sqlalchemy import JSON, BigInteger, Column, ForeignKey, Integer, Table, Text

from db.tables import office
from office.kit import citizen_words
from office.kit.database.records import Record
from office.kit.files.tables import files


class State(StrEnum):
    PREPARED = auto()  # after a sitting; nobody has worked on it yet
    DRAFT = auto()
    REVIEW = auto()
    RETURNED = auto()
    APPROVED = auto()  # the same as its newest edition
    OUTDATED = auto()  # it reports a vote that was annulled since
    DELETED = auto()  # blank; the row keeps a sitting from getting a second draft


drafts = Table(
    "news_draft",
    office,
    Column("id", Integer, primary_key=True),
    Column("kind", Text, nullable=False),
    Column("source", Text, unique=True),  # the sitting or the ready page that it was made from
    Column("state", Text, nullable=False, index=True),
    Column("title", Text, nullable=False),
    Column("summary", Text, nullable=False),
    Column("category", Text, nullable=False),
    Column("editor", Text, nullable=False),  # who changed it last; somebody else approves it
    Column("remark", Text, nullable=False),  # why it was returned
    Column("publish_at", BigInteger),  # as the editor proposed
    Column("updated_at", BigInteger, nullable=False),
    Column("session", Integer),
    Column("agenda_items", JSON, nullable=False),  # these two: the ids of what it reports
    Column("votes", JSON, nullable=False),
    Column("body", Text, nullable=False),  # sanitised HTML
    sqlite_autoincrement=True,
)


class ArticleText(Struct, frozen=True, kw_only=True):
    """What an editor writes. A standing page has no category."""

    title: str
    summary: str = ""
    category: str = ""
    body: str


class ArticleDraft(Record, frozen=True):
    stored_in = drafts

    id: int
    kind: str
    source: str | None
    state: str
    title: str
    summary: str
    category: str
    editor: str
    remark: str
    publish_at: int | None
    updated_at: int
    session: int | None
    agenda_items: list[str]
    votes: list[str]
    body: str


photos = Table(
    "news_photo",
    office,
    Column("id", Integer, primary_key=True),
    Column("file", ForeignKey(files.c.digest), nullable=False, unique=True),
    Column("small", ForeignKey(files.c.digest), nullable=False, index=True),
    Column("width", Integer, nullable=False),
    Column("height", Integer, nullable=False),
    Column("added_at", BigInteger, nullable=False),
    sqlite_autoincrement=True,
)

citizen_words.copied(drafts, "title", "summary", "body", "remark")
