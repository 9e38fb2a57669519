"""Notes are sealed and never logged. Without the installation's key a row names no person."""

from sqlalchemy import BigInteger, Column, ForeignKey, LargeBinary, Table, Text

from db.tables import office
from office.sessions.documents.tables import versions

notes = Table(
    "document_note",
    office,
    Column("id", Text, primary_key=True),  # a keyed digest, as is `owner`
    Column("owner", Text, nullable=False, index=True),
    Column("version", ForeignKey(versions.c.id), index=True),  # NULL for a speech
    Column("revision", BigInteger, nullable=False),  # rises with each save, and tells no time
    Column("sealed", LargeBinary, nullable=False),  # a `Saved`
)
