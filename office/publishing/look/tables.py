"""What the council says of itself. The table has one row, or none until something is saved."""

from sqlalchemy import Boolean, Column, Date, ForeignKey, Integer, Table

from db.tables import office
from office.kit.derived_columns import text_columns
from office.kit.files.tables import files

looks = Table(
    "portal_look",
    office,
    Column("id", Integer, primary_key=True),
    *text_columns("name", "title", "name_en", "title_en", "address", "phone", "email"),
    Column("small", Boolean, nullable=False),
    Column("emblem", ForeignKey(files.c.digest), index=True),
    *text_columns("works", "lacks", "help", "tested_by"),
    Column("tested_on", Date),
    sqlite_autoincrement=True,
)
