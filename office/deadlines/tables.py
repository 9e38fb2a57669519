"""What a council has entered over the usual limits and the national calendar."""

from sqlalchemy import Boolean, Column, Date, Integer, Table, Text

from db.tables import office

rules = Table(
    "deadline_rule",
    office,
    Column("id", Integer, primary_key=True),
    Column("code", Text, nullable=False),
    Column("days", Integer, nullable=False),
    Column("working", Boolean, nullable=False),
    Column("basis", Text, nullable=False),
    Column("first_day", Date, nullable=False),
    sqlite_autoincrement=True,
)

days = Table(
    "calendar_day",
    office,
    Column("id", Integer, primary_key=True),
    Column("day", Date, nullable=False, unique=True),
    Column("works", Boolean, nullable=False),
    Column("note", Text, nullable=False),
    sqlite_autoincrement=True,
)
