"""How bodies are reached, and what they hand back. The answers are in `office.petitions.tables`."""

from sqlalchemy import JSON, BigInteger, Column, Date, ForeignKey, Integer, Table, Text

from db.tables import office
from office.outgoing.tables import outgoing
from office.petitions.tables import petitions

# Leave to answer the petitions of one letter without an account.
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

# Each mail brings a key of its own, since none can be read back. Not in the change log.
keys = Table(
    "petition_link_key",
    office,
    Column("digest", Text, primary_key=True),
    Column("link", ForeignKey(links.c.id), nullable=False, index=True),
    Column("expires_at", BigInteger, nullable=False),
)

mails = Table(
    "petition_mail",
    office,
    Column("id", Integer, primary_key=True),
    Column("link", ForeignKey(links.c.id), nullable=False, index=True),
    Column("key", Text, nullable=False),  # with `facts`, as in a notice
    Column("facts", JSON, nullable=False),
    Column("at", BigInteger, nullable=False),
    Column("next_at", BigInteger, index=True),  # none once it is sent or given up
    Column("sent_at", BigInteger),
    Column("failure", Text, nullable=False, default=""),
    sqlite_autoincrement=True,
)

# A reminder that was given, `step` days after the deadline `due`.
reminded = Table(
    "petition_reminder",
    office,
    Column("id", Integer, primary_key=True),
    Column("petition", Integer, nullable=False, index=True),
    Column("due", Date, nullable=False),
    Column("step", Integer, nullable=False),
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
