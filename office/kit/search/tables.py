"""The words of every searchable row. The migration adds a database-specific full-text index."""

from sqlalchemy import BigInteger, Column, Integer, Table, Text, UniqueConstraint

from db.tables import office

FULL_TEXT = "search_fts"  # the name prefix of the objects that the migration adds

search_terms = Table(
    "search_terms",
    office,
    Column("id", Integer, primary_key=True),
    Column("table_name", Text, nullable=False),
    Column("row_id", BigInteger, nullable=False),
    Column("terms", Text, nullable=False),
    UniqueConstraint("row_id", "table_name"),
    sqlite_autoincrement=True,
)
