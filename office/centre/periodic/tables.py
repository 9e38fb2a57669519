"""Frozen reports, the days on which they go out by themselves, and their mails."""

from sqlalchemy import BigInteger, Column, Date, ForeignKey, Integer, Table

from db.tables import office
from office.kit import citizen_words
from office.kit.derived_columns import text_column, text_columns

reports = Table(
    "centre_report",
    office,
    Column("id", Integer, primary_key=True),
    text_column("period", index=True),
    *text_columns("scope", "title", "owner", "code"),
    text_column("frozen"),  # JSON; the code is the beginning of its SHA-256
    Column("at", BigInteger, nullable=False),
    sqlite_autoincrement=True,
)

# The last row counts. A job knows no session, so it carries the council's name and mark.
plans = Table(
    "centre_plan",
    office,
    Column("id", Integer, primary_key=True),
    *(Column(kind, Integer) for kind in ("month", "quarter", "year")),  # the day after its end
    *text_columns("addresses", "owner", "council", "mark"),
    Column("since", Date, nullable=False),
    sqlite_autoincrement=True,
)

mails = Table(
    "centre_mail",
    office,
    Column("id", Integer, primary_key=True),
    Column("report", ForeignKey(reports.c.id), nullable=False, index=True),
    text_column("address"),
    Column("sent_at", BigInteger),
    sqlite_autoincrement=True,
)

citizen_words.exempt(reports, "frozen")  # a record, whose check code is printed on the paper
