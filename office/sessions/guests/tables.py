"""The guest table, with one row per invitation."""

from sqlalchemy import Column, Date, ForeignKey, Integer, Table, Text

from db.tables import office
from office.kit.lists import identity_column, order_column, words_column
from office.kit.rights.tables import unit

guests = Table(
    "guest",
    office,
    Column("id", Integer, primary_key=True),
    Column("owner", Text, nullable=False),  # the account that added the row
    Column("unit", ForeignKey(unit.c.id)),
    Column("name", Text, nullable=False),
    Column("post", Text, nullable=False),  # job title
    Column("body", Text, nullable=False),  # organization
    Column("phone", Text, nullable=False),
    Column("day", Date),
    Column("reply", Text, nullable=False),
    Column("note", Text, nullable=False),
    # Derived columns for sorting, searching and detecting duplicates.
    order_column("name", person=True),
    order_column("post"),
    order_column("body"),
    words_column("name", "post", "body", "phone", "note"),
    identity_column("name", "body", "day"),
    sqlite_autoincrement=True,
)
