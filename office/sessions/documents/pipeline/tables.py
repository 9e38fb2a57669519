"""What a rendition needs until it is ready, and the record of those that were erased."""

from typing import Any

from sqlalchemy import JSON, Boolean, Column, ForeignKey, Integer, Table, Text

from db.tables import office
from office.kit.database.records import Record
from office.kit.files.tables import NOT_BACKED_UP, files
from office.sessions.documents.tables import renditions

# Nothing here is handed out: not all of its pages have been looked at yet.
unfinished = Table(
    "rendition_work",
    office,
    Column("rendition", ForeignKey(renditions.c.id), primary_key=True, autoincrement=False),
    Column("job", Integer, nullable=False),
    Column("password", Text),  # sealed by the installation's key, until it has been tried
    Column("pdf", ForeignKey(files.c.digest), index=True),
    Column("remarks", JSON, nullable=False, default=[]),  # on the conversion
    Column("blurred", JSON, nullable=False, default=[]),  # numbers of pages
    Column("hiding", JSON),  # pages with hidden content
    Column("trimming", JSON),  # pages whose layout cuts something off
    # The original while its uploader is asked about a doubtful secrecy mark.
    Column("held_file", ForeignKey(files.c.digest), index=True, info={NOT_BACKED_UP: True}),
    Column("held_for", Text),  # the uploader, if a person
    Column("released", Boolean),  # they have said that it is no secret
)


class RenditionWork(Record, frozen=True):
    stored_in = unfinished

    rendition: int
    job: int
    password: str | None
    pdf: str | None
    remarks: list[dict[str, Any]]
    blurred: list[int]
    hiding: list[int] | None
    trimming: list[int] | None
    held_file: str | None
    held_for: str | None
    released: bool | None


# Logged, so the change says who and when.
erasures = Table(
    "rendition_erasure",
    office,
    Column("id", Integer, primary_key=True),
    Column("rendition", ForeignKey(renditions.c.id), nullable=False),
    Column("page", Integer),  # with the stamp; NULL where a person decided
    sqlite_autoincrement=True,
)
