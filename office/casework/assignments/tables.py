"""The log of what happens to the links on which bodies answer without signing in."""

from sqlalchemy import BigInteger, Column, Index, Integer, Table, Text

from db.tables import office

# Not in the change log: undoing a change must not remove the record that a link was used.
events = Table(
    "assignment_event",
    office,
    Column("id", Integer, primary_key=True),
    Column("kind", Text, nullable=False),
    Column("link", Integer, nullable=False),  # in the kind's own table of links
    Column("action", Text, nullable=False),
    Column("actor", Text, nullable=False),  # the account that granted or revoked it, if any
    Column("at", BigInteger, nullable=False),
    Column("times", Integer, nullable=False),  # repeats within a minute share a row
    Index("ix_assignment_event_link", "kind", "link", "at"),
    sqlite_autoincrement=True,
)
