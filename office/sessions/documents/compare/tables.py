"""How much each issued version changed, and what the office answers to comments on a clause."""

from sqlalchemy import JSON, Column, ForeignKey, Integer, Table, Text, UniqueConstraint

from db.tables import office
from office.sessions.documents.tables import versions

# Numbers only: the words stay in the pages, from where a state secret can be erased.
version_changes = Table(
    "document_changes",
    office,
    Column("id", ForeignKey(versions.c.id), primary_key=True),
    Column("against", Integer, nullable=False),  # the number of the version issued before
    Column("count", Integer, nullable=False),
    Column("page", Integer, nullable=False),
    Column("places", JSON(none_as_null=True)),  # of `ChangeLocation`, as many as `count`
)

responses = Table(
    "document_response",
    office,
    Column("id", Integer, primary_key=True),
    Column("version", ForeignKey(versions.c.id), nullable=False),
    Column("line", Text, nullable=False),  # `ClauseDiff.key`
    Column("verdict", Text, nullable=False),
    Column("text", Text, nullable=False),
    UniqueConstraint("version", "line"),
    sqlite_autoincrement=True,
)
