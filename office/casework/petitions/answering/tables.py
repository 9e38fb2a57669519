"""How bodies are reached, and what they hand back. The answers are in `petitions.tables`."""

from datetime import date

from sqlalchemy import BigInteger, Boolean, Column, Date, ForeignKey, Integer, Table, Text

from db.tables import office
from office.casework.petitions.tables import petitions
from office.kit import citizen_words
from office.kit.citizen_words import Whose
from office.kit.database.records import Record
from office.kit.link_keys import key_table
from office.kit.notices.outbox import mail_table
from office.papers.outgoing.tables import outgoing

# Permission to answer the petitions of one letter without an account.
links = Table(
    "petition_link",
    office,
    Column("id", Integer, primary_key=True),
    Column("paper", ForeignKey(outgoing.c.id), nullable=False, index=True),
    Column("body", Text, nullable=False),
    Column("address", Text, nullable=False),  # none for a link that a clerk has copied
    Column("revoked_at", BigInteger),
    sqlite_autoincrement=True,
)


class PetitionLink(Record, frozen=True):
    stored_in = links

    id: int
    paper: int
    body: str
    address: str
    revoked_at: int | None


keys = key_table("petition_link_key", links)
mails = mail_table("petition_mail", links)
reminder_mails = mail_table("petition_reminder_mail", links)

# A reminder that was given, `step` days after the deadline `due`.
reminded = Table(
    "petition_reminder",
    office,
    Column("id", Integer, primary_key=True),
    Column("petition", Integer, nullable=False, index=True),
    Column("due", Date, nullable=False),
    Column("step", Integer, nullable=False),
    # The rows of older versions lack these three.
    Column("day", Date),
    Column("body", Text),
    Column("reached", Boolean),
    sqlite_autoincrement=True,
)

# The steps that the office has chosen, in its only row.
schedule = Table(
    "petition_reminder_days",
    office,
    Column("id", Integer, primary_key=True),
    Column("before", Text, nullable=False),  # "5, 1"
    Column("after", Text, nullable=False),
    sqlite_autoincrement=True,
)

declined = Table(
    "petition_declined",
    office,
    Column("id", Integer, primary_key=True),
    Column("petition", ForeignKey(petitions.c.id), nullable=False, index=True),
    Column("body", Text, nullable=False),
    Column("day", Date, nullable=False),
    Column("reason", Text, nullable=False),
    sqlite_autoincrement=True,
)


class DeclinedPetition(Record, frozen=True):
    stored_in = declined

    id: int
    petition: int
    body: str
    day: date
    reason: str


citizen_words.masked(declined.c.petition, Whose.PETITION, "reason")
