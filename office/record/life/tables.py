"""What the record of a session does not know of a resolution. `resolution` holds a key."""

from sqlalchemy import Column, Date, Integer, Table, Text, UniqueConstraint

from db.tables import office

# Older ones, and proposals, which have neither number nor day.
entered = Table(
    "resolution_entered",
    office,
    Column("id", Integer, primary_key=True),
    Column("title", Text, nullable=False),
    Column("notation", Text, nullable=False),
    Column("day", Date),
    sqlite_autoincrement=True,
)

stages = Table(
    "resolution_stage",
    office,
    Column("id", Integer, primary_key=True),
    Column("resolution", Text, nullable=False),
    Column("stage", Text, nullable=False),
    Column("day", Date, nullable=False),
    Column("paper", Text, nullable=False),
    UniqueConstraint("resolution", "stage"),
    sqlite_autoincrement=True,
)

links = Table(
    "resolution_link",
    office,
    Column("id", Integer, primary_key=True),
    Column("resolution", Text, nullable=False),
    Column("kind", Text, nullable=False),
    Column("notation", Text, nullable=False),  # of the other one
    Column("year", Integer, nullable=False),
    Column("day", Date),  # none: when the one that acts takes effect
    UniqueConstraint("resolution", "notation", "year", "kind"),
    sqlite_autoincrement=True,
)
