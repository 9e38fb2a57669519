"""The tables of files that were handed in. Nothing here is logged or quotes a file that was read.

A file's name is stored only in its rendition, which an erasure empties. Its facts are guessed again
whenever it is shown.
"""

from enum import StrEnum, auto
from typing import Any

from sqlalchemy import JSON, BigInteger, Boolean, Column, ForeignKey, Integer, Table, Text

from db.tables import office
from office.kit.database.records import Record
from office.sessions.documents.tables import renditions


class Stage(StrEnum):
    """The stage of a file. The last two are never stored, but follow from its rendition."""

    READING = auto()
    REVIEW = auto()
    FILED = auto()
    ASIDE = auto()
    COPY = auto()  # its rendition is that of the same file, which came earlier
    REFUSED = auto()  # before it had a rendition
    CLOSED = auto()
    FAILED = auto()
    ERASED = auto()


intake_files = Table(
    "intake_file",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False, index=True),
    Column("owner", Text, nullable=False),  # who declared that it holds no state secret
    Column("arrived_at", BigInteger, nullable=False),
    Column("origin", Text, nullable=False, unique=True),  # the upload, and the place in its ZIP
    Column("size", BigInteger, nullable=False),
    Column("stage", Text, nullable=False),
    Column("rendition", ForeignKey(renditions.c.id, ondelete="CASCADE"), index=True),
    Column("name", Text, nullable=False, default=""),  # of a refused file only
    Column("why", JSON(none_as_null=True)),  # a `Remark`: the doubt, or the refusal
    Column("item", Text, nullable=False),  # that the clerk chose beforehand
    Column("document", Integer),  # likewise, for a new version
    Column("placed", Text, nullable=False),  # the item that its path names
    Column("twin", JSON(none_as_null=True)),  # a `Twin`
    Column("send", Boolean),  # it came with an invitation, and needs no further approval
    sqlite_autoincrement=True,
)


class IntakeFile(Record, frozen=True):
    stored_in = intake_files

    id: int
    session: int
    owner: str
    arrived_at: int
    origin: str
    size: int
    stage: str
    rendition: int | None
    name: str
    why: dict[str, Any] | None
    item: str
    document: int | None
    placed: str
    twin: dict[str, Any] | None
    send: bool | None


# A worker has no live session, so each upload leaves it the agenda.
agendas = Table(
    "intake_agenda",
    office,
    Column("session", Integer, primary_key=True, autoincrement=False),
    Column("points", JSON, nullable=False),  # of `Point`
)
