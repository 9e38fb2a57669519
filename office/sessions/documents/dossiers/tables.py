"""The returns of a version to its author, and the reminders to open it. Both tables are logged."""

from sqlalchemy import BigInteger, Column, ForeignKey, Integer, Table, Text

from db.tables import office
from office.sessions.documents.tables import versions

returns = Table(
    "document_return",
    office,
    Column("id", Integer, primary_key=True),
    Column("version", ForeignKey(versions.c.id), nullable=False, index=True),
    Column("reason", Text, nullable=False),
    sqlite_autoincrement=True,
)

reminders = Table(
    "document_reminder",
    office,
    Column("id", Integer, primary_key=True),
    Column("version", ForeignKey(versions.c.id), nullable=False, index=True),
    Column("at", BigInteger, nullable=False),
    Column("people", Integer, nullable=False),
    sqlite_autoincrement=True,
)
