"""Field visits, what was noted on them, and what each device last said that it holds."""

from sqlalchemy import (
    JSON,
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
from office.kit.derived_columns import text_columns
from office.kit.files.tables import files
from office.supervision.tables import supervisions

visits = Table(
    "field_visit",
    office,
    Column("id", Integer, primary_key=True),
    Column("supervision", ForeignKey(supervisions.c.id), nullable=False, index=True),
    Column("day", Date, nullable=False, index=True),
    *text_columns("place", "sites", "departure", "gathering", "programme", "state"),
    Column("going", JSON, nullable=False),  # person, name and title; the first leads
    *text_columns("hosts", "host_view", "findings"),
    Column("told", JSON, nullable=False),  # by audience: the day, the people, a mark of the facts
    Column("closed_at", Integer),  # the last entry that the closed record holds
    Column("signed_on", Date),
    sqlite_autoincrement=True,
)

# A removed entry stays, so that a late copy of it brings nothing back.
entries = Table(
    "field_visit_entry",
    office,
    Column("id", Integer, primary_key=True),
    Column("visit", ForeignKey(visits.c.id), nullable=False),
    *text_columns("person", "key", "name", "kind", "site", "text"),
    Column("revision", BigInteger, nullable=False),
    Column("at", BigInteger, nullable=False),  # by the device's clock
    Column("photo", ForeignKey(files.c.digest)),
    Column("small", ForeignKey(files.c.digest)),  # for pages and papers
    Column("removed", Boolean, nullable=False),  # by its writer
    Column("omitted", Boolean, nullable=False),  # from the record, by the office
    UniqueConstraint("visit", "person", "key"),
    sqlite_autoincrement=True,
)

# Not logged.
devices = Table(
    "field_visit_device",
    office,
    Column("id", Text, primary_key=True),  # the visit, the person and the device's own name
    Column("visit", ForeignKey(visits.c.id), nullable=False, index=True),
    *text_columns("person", "name"),
    Column("waiting", Integer, nullable=False),
    Column("finished", Boolean, nullable=False),
    Column("seen_at", BigInteger, nullable=False),
)
