"""Which document of a dossier is the extract of a decision. Bookkeeping, so not logged."""

from sqlalchemy import Column, Integer, Table, Text, UniqueConstraint

from db.tables import office

extracts = Table(
    "minutes_extract",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False),
    Column("item", Text, nullable=False),
    Column("vote", Text, nullable=False),
    Column("document", Integer, nullable=False),  # no foreign key: the office may delete a draft
    Column("digest", Text, nullable=False),  # of the signed PDF that was filed last
    UniqueConstraint("session", "item", "vote"),
    sqlite_autoincrement=True,
)
