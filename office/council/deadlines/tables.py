"""The time limits and days off that a council has entered in place of the defaults."""

from sqlalchemy import BigInteger, Boolean, Column, Date, Integer, Table, Text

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

# One row if the office was in use under the former defaults, whose deadlines keep their dates.
upgrades = Table(
    "deadline_upgrade",
    office,
    Column("last_change", BigInteger, primary_key=True, autoincrement=False),
    Column("day", Date, nullable=False),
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
