"""The days that other modules overwrite or never store. `remembering.py` keeps them."""

from sqlalchemy import BigInteger, Column, Date, Integer, Table, UniqueConstraint

from db.tables import office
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
    Column("done_on", Date),
    Column("seen", BigInteger, nullable=False),  # the last change or event that was read
    UniqueConstraint("subject", "item"),
    sqlite_autoincrement=True,
)
