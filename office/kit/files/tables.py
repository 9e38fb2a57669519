"""Metadata of files, uploads and attachments. The content is in the store."""

from typing import Any

from sqlalchemy import JSON, BigInteger, Boolean, Column, ForeignKey, Index, Integer, Table, Text

from db.tables import office
from office.kit import citizen_words
from office.kit.citizen_words import Whose
from office.kit.database.records import Record

NOT_BACKED_UP = "not_backed_up"  # in a column's `info`: it keeps its file on this server only
DISMISSED = 0  # as `used_at`: nobody wants the file back, so the next clean-up deletes it

# A file is kept as long as any foreign key points to its digest.
files = Table(
    "file",
    office,
    Column("digest", Text, primary_key=True),  # SHA-256
    Column("size", BigInteger, nullable=False),
    Column("type", Text, nullable=False),
    Column("used_at", BigInteger, nullable=False),
    Column("damaged", Boolean, nullable=False),
    Column("erased", Boolean),  # its content was deleted on purpose, though a row may point to it
)


class StoredFile(Record, frozen=True):
    stored_in = files

    digest: str
    size: int
    type: str
    used_at: int
    damaged: bool
    erased: bool | None


uploads = Table(
    "file_upload",
    office,
    Column("id", Text, primary_key=True),
    Column("owner", Text, nullable=False, index=True),
    Column("address", Text, nullable=False),
    Column("page", Text, nullable=False),  # where the upload started
    Column("name", Text, nullable=False),
    Column("size", BigInteger, nullable=False),
    Column("modified", Text, nullable=False),  # with name and size, identifies a file to resume
    Column("received", BigInteger, nullable=False, default=0),
    Column("parts", JSON, nullable=False, default=[]),
    Column("kind", Text, nullable=False),  # with `args`, the job to run on completion
    Column("args", JSON, nullable=False),
    Column("job", Integer),
    Column("updated_at", BigInteger, nullable=False),
)


class StoredUpload(Record, frozen=True):
    """A file that a user is sending in parts, or has just sent."""

    stored_in = uploads

    id: str
    owner: str
    address: str
    page: str
    name: str
    size: int
    modified: str
    received: int
    parts: list[str]
    kind: str
    args: dict[str, Any]
    job: int | None
    updated_at: int


attachments = Table(
    "attachment",
    office,
    Column("id", Integer, primary_key=True),
    Column("table_name", Text, nullable=False),
    Column("row_id", Text, nullable=False),
    Column("file", ForeignKey(files.c.digest), nullable=False, index=True),
    Column("name", Text, nullable=False),
    Column("added_at", BigInteger, nullable=False),
    Column("removed_at", BigInteger),
    Index(None, "table_name", "row_id"),
    sqlite_autoincrement=True,
)


class StoredAttachment(Record, frozen=True):
    """The link, under a file name, from a row of any table to a stored file."""

    stored_in = attachments

    id: int
    table_name: str
    row_id: str
    file: str
    name: str
    added_at: int
    removed_at: int | None


class AttachedFile(StoredAttachment, frozen=True):
    digest: str
    size: int
    type: str
    damaged: bool
    erased: bool | None


citizen_words.masked(attachments.c.id, Whose.FILE, "name")
citizen_words.exempt(uploads, "name", "args")  # see `citizen_inbox/file_names.py`
