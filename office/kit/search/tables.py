"""The terms of every row that can be found. Each database adds its own index, see the migration."""

from sqlalchemy import BigInteger, Column, Integer, Table, Text, UniqueConstraint

from db.tables import office

FULL_TEXT = "search_fts"  # how all that the migration adds is named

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
