"""The tables of frozen reports, of the plan by which they are mailed, and of those mails."""

from datetime import date

from sqlalchemy import BigInteger, Column, Date, ForeignKey, Integer, Table

from db.tables import office
from office.kit import citizen_words
from office.kit.database.records import Record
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


class StoredReport(Record, frozen=True):
    """A frozen report. `frozen` holds its figures as JSON."""

    stored_in = reports

    id: int
    period: str
    scope: str
    title: str
    owner: str
    code: str
    frozen: str
    at: int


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


class MailingPlan(Record, frozen=True):
    """To whom the reports are mailed, and how many days after the end of each kind of period."""

    stored_in = plans

    id: int
    month: int | None
    quarter: int | None
    year: int | None
    addresses: str
    owner: str
    council: str
    mark: str
    since: date


class ReportMail(Record, frozen=True):
    stored_in = mails

    id: int
    report: int
    address: str
    sent_at: int | None


citizen_words.exempt(reports, "frozen")  # a record, whose check code is printed on the paper
