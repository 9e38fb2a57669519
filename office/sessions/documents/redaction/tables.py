"""The tables of public copies. They are not logged, so that a state secret can be deleted."""

from typing import Any

from sqlalchemy import JSON, Boolean, Column, ForeignKey, Table, Text, case, func, select

from db.tables import office
from office.kit.database.records import Record
from office.kit.files.tables import files
from office.sessions.documents.tables import renditions

# What the public gets in place of a rendition's PDF.
public_copies = Table(
    "rendition_public_copy",
    office,
    Column("rendition", ForeignKey(renditions.c.id), primary_key=True, autoincrement=False),
    Column("file", ForeignKey(files.c.digest), index=True),  # NULL until it is made
    Column("bars", JSON, nullable=False, default=[]),  # of `Bar`
    Column("made", JSON, nullable=False, default=[]),  # every copy so far, for erasing
    # The bars of the earlier copies that are still kept, such as published ones, by digest.
    Column("former", JSON, nullable=False, server_default="{}"),
)
HAS_BARS = func.json_array_length(public_copies.c.bars) > 0


class PublicCopy(Record, frozen=True):
    stored_in = public_copies

    rendition: int
    file: str | None
    bars: list[list[Any]]  # each a `Bar`
    made: list[str]
    former: dict[str, list[list[Any]]]


# Renditions from before files were cleaned. A row goes if nothing is hidden in the file.
audits = Table(
    "rendition_audit",
    office,
    Column("rendition", ForeignKey(renditions.c.id), primary_key=True, autoincrement=False),
    Column("checked", Boolean, nullable=False),
)

# Each file that has been examined on its way out of the office. No key keeps its source stored.
outbound_files = Table(
    "outbound_file",
    office,
    Column("source", Text, primary_key=True),  # a digest
    Column("copy", ForeignKey(files.c.digest), index=True),  # NULL if the source hides nothing
    Column("signed", Boolean, nullable=False),  # the copy lacks the source's digital signature
)


class OutboundFile(Record, frozen=True):
    stored_in = outbound_files

    source: str
    copy: str | None
    signed: bool


_COPY = (
    select(public_copies.c.file)
    .where(public_copies.c.rendition == renditions.c.id)
    .correlate(renditions)
)
# NULL while a copy is still to be made: the PDF must not stand in for it.
PUBLIC_FILE = case((_COPY.exists(), _COPY.scalar_subquery()), else_=renditions.c.pdf)
