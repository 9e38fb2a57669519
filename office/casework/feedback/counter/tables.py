"""The codes that counters hold, and what people have done with their slips. Neither is logged."""

from sqlalchemy import BigInteger, Column, ForeignKey, Index, Integer, Table

from db.tables import office
from office.casework.feedback.tables import cases
from office.kit.derived_columns import text_column, text_columns

# A code is never handed out again: a slip with it may be in somebody's pocket.
codes = Table(
    "counter_code",
    office,
    Column("id", Integer, primary_key=True),
    text_column("code"),
    text_column("person"),
    Column("at", BigInteger, nullable=False, index=True),
    text_column("sending"),  # the key of the submitted form that has used it
    sqlite_autoincrement=True,
)
Index("ix_counter_code", codes.c.code, unique=True)
Index("ix_counter_sending", codes.c.sending)

visits = Table(
    "counter_visit",
    office,
    Column("id", Integer, primary_key=True),
    Column("feedback", ForeignKey(cases.c.id), nullable=False, index=True),
    *text_columns("person", "act"),
    Column("at", BigInteger, nullable=False),
    sqlite_autoincrement=True,
)
