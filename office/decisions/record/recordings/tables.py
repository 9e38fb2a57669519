"""How long recordings are kept, and which were deleted. A `sitting` is the name of its folder."""

from sqlalchemy import Boolean, Column, Date, Integer, Table, Text

from db.tables import office

# One row, or none until a period is saved.
periods = Table(
    "recording_period",
    office,
    Column("id", Integer, primary_key=True),
    Column("days", Integer),  # none: recordings are kept
    sqlite_autoincrement=True,
)

# A meeting whose recordings are kept beyond the period, or do not wait for its minutes.
choices = Table(
    "recording_choice",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False, unique=True),
    Column("keep", Boolean, nullable=False),
    sqlite_autoincrement=True,
)

# The deletions of which Today warns. Not logged.
warnings = Table(
    "recording_warning",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False),
    Column("sitting", Text, nullable=False),
    Column("delete_on", Date, nullable=False),
    sqlite_autoincrement=True,
)

# Logged, which puts each deletion into the audit log.
deletions = Table(
    "recording_deletion",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False, index=True),
    Column("sitting", Text, nullable=False),
    Column("day", Date, nullable=False),
    sqlite_autoincrement=True,
)
