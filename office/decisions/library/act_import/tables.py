"""The queue of files that came through the browser. It is not logged, so a name can be erased."""

from typing import Any

from sqlalchemy import JSON, BigInteger, Column, ForeignKey, Integer, Table, Text

from db.tables import office
from office.kit.database.records import Record
from office.kit.files.tables import NOT_BACKED_UP, files

WAITING, IMPORTED, DUPLICATE, FAILED = "waiting", "imported", "duplicate", "failed"
DIFFERS = "differs"
FAILED_EARLIER = "failed_earlier"  # still listed, but not counted in the current import

queued_files = Table(
    "library_import",
    office,
    Column("id", Integer, primary_key=True),
    Column("origin", Text, nullable=False, unique=True),  # the upload, and the place in its ZIP
    Column("path", Text, nullable=False),
    Column("owner", Text, nullable=False),
    Column("address", Text, nullable=False),
    Column("state", Text, nullable=False, index=True),
    Column("file", ForeignKey(files.c.digest), index=True),  # only while it waits
    Column("attempts", Integer, nullable=False, default=0),
    Column("error", JSON(none_as_null=True)),  # a `Remark`
    Column("act", Text, nullable=False, server_default=""),  # its key, once the file is read
    Column("added_at", BigInteger, nullable=False),
    # A file with a doubtful secrecy mark. If it waits again, its uploader has released it.
    Column("held_file", ForeignKey(files.c.digest), index=True, info={NOT_BACKED_UP: True}),
    sqlite_autoincrement=True,
)


class QueuedFile(Record, frozen=True):
    """An uploaded file that waits to be read, or what became of it."""

    stored_in = queued_files

    id: int
    origin: str
    path: str
    owner: str
    address: str
    state: str
    file: str | None
    attempts: int
    error: dict[str, Any] | None  # the fields of a `Remark`
    act: str
    added_at: int
    held_file: str | None


HAS_FAILED = queued_files.c.state.in_((FAILED, FAILED_EARLIER))
