"""Terms and mandates. A delegate's group, committees and posts are rows of the kit's `post`."""

from datetime import date

from sqlalchemy import (
    BigInteger,
    Boolean,
    Column,
    Date,
    ForeignKey,
    Integer,
    Table,
    Text,
    UniqueConstraint,
)

from db.tables import office
from office.kit.database.records import Record
from office.kit.rights.tables import mandates as mandates

terms = Table(
    "roster_term",
    office,
    Column("id", Integer, primary_key=True),
    Column("name", Text, nullable=False),  # the ordinal (khóa), such as XI
    Column("years", Text, nullable=False),  # nhiệm kỳ, such as 2026-2031
    Column("first_day", Date, nullable=False),
    Column("last_day", Date),  # the day before the next term begins
    Column("election_day", Date),  # the last one, if the election was postponed or repeated
    sqlite_autoincrement=True,
)

# A value applies until the next row of the same mandate and field.
details = Table(
    "roster_detail",
    office,
    Column("id", Integer, primary_key=True),
    Column("mandate", ForeignKey(mandates.c.id), nullable=False),
    Column("field", Text, nullable=False),  # one of `rules.DETAILS`
    Column("value", Text, nullable=False),
    Column("first_day", Date, nullable=False),
    UniqueConstraint("mandate", "field", "first_day"),
    sqlite_autoincrement=True,
)

# Two people who were taken for one; see `partings.Parting`.
partings = Table(
    "roster_parting",
    office,
    Column("id", Integer, primary_key=True),
    Column("earlier", Text, nullable=False),
    Column("later", Text, nullable=False),
    Column("day", Date, nullable=False),
    Column("at", BigInteger, nullable=False),
    Column("change", Integer, nullable=False),  # its log has the contact details that it removed
    Column("needs_review", Boolean, nullable=False),  # the chair has yet to see doubtful ballots
    Column("rejoined", Boolean, nullable=False),
    sqlite_autoincrement=True,
)

# A person's e-mail address is in the kit's `mailbox`.
phones = Table(
    "person_phone",
    office,
    Column("id", Integer, primary_key=True),
    Column("person", Text, nullable=False, unique=True),
    Column("phone", Text, nullable=False),
    sqlite_autoincrement=True,
)


class Mandate(Record, frozen=True):
    stored_in = mandates

    id: int
    term: int
    person: str
    name: str
    sex: str
    first_day: date
    last_day: date | None
    reason: str


class MandateDetail(Record, frozen=True):
    """One fact about a delegate, such as their title, that applies from a day on."""

    stored_in = details

    id: int
    mandate: int
    field: str
    value: str
    first_day: date
