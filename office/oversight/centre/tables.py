"""Deadlines and days that other modules overwrite or never store. `milestones.py` records them."""

from sqlalchemy import BigInteger, Column, Date, Index, Integer, Table, UniqueConstraint

from db.tables import office
from office.casework.feedback.tables import cases
from office.kit.derived_columns import text_column

# Not logged: it can be read again from the change log and the journal.
days = Table(
    "centre_day",
    office,
    Column("id", Integer, primary_key=True),
    text_column("subject"),  # a table's name, or a kind of a session's documents
    Column("item", Integer, nullable=False),  # a row of that table, or a session
    Column("first_due", Date),
    Column("set_on", Date),  # a deadline that changes on this day is corrected, not extended
    Column("done_on", Date),  # of a session: the day when it was closed
    Column("seen", BigInteger, nullable=False),  # the last change that was read
    UniqueConstraint("subject", "item"),
    sqlite_autoincrement=True,
)

# A year's reports are counted from these alone: those received, and those of one body.
Index("ix_centre_received", *cases.c["received_on", "state", "commune", "body"])
Index(
    "ix_centre_body",
    *cases.c["body", "first_due", "state", "done_on", "proven", "extended", "stopped_on"],
    *cases.c["received_on", "commune"],
)
