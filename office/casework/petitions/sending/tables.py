"""Which petitions a letter names, and how the office words its letters."""

from datetime import date

from sqlalchemy import JSON, Boolean, Column, Date, ForeignKey, Integer, Table, Text

from db.tables import office
from office.casework.petitions.tables import petitions
from office.kit.council.workspace_sql import workspace_column
from office.kit.database.records import Record
from office.kit.rights.tables import unit
from office.papers.outgoing.tables import outgoing

# A letter from its draft on. Each time that it is submitted, it gets a row in `transfers`.
choices = Table(
    "petition_letter",
    office,
    Column("id", Integer, primary_key=True, autoincrement=False),  # of its subject
    workspace_column(),
    Column("kind", Text, nullable=False),
    Column("body", Text, nullable=False, index=True),
    Column("central", Boolean, nullable=False),
    Column("petitions", JSON, nullable=False),  # their ids
    Column("address", Text),  # for this letter only; none: the body's
)

transfers = Table(
    "petition_transfer",
    office,
    Column("id", ForeignKey(outgoing.c.id), primary_key=True),
    Column("kind", Text, nullable=False),
    Column("body", Text, nullable=False),
    Column("unit", ForeignKey(unit.c.id)),
    Column("central", Boolean, nullable=False),
    Column("addressee", Text, nullable=False),  # the delegation, for a central body
    Column("delivered_on", Date),  # none: it counts as received on the day of its issue
)


class Transfer(Record, frozen=True):
    """The addressee of a submitted letter. Its id is that of the outgoing paper."""

    stored_in = transfers

    id: int
    kind: str
    body: str
    unit: int | None
    central: bool
    addressee: str
    delivered_on: date | None


lines = Table(
    "petition_transfer_line",
    office,
    Column("id", Integer, primary_key=True),
    Column("transfer", ForeignKey(transfers.c.id), nullable=False, index=True),
    Column("petition", ForeignKey(petitions.c.id), nullable=False, index=True),
    Column("mark", Text, nullable=False),  # a fingerprint of what the letter says about it
    sqlite_autoincrement=True,
)

# What differs from the usual wording, by the names of the form's fields.
wordings = Table(
    "petition_wording",
    office,
    Column("id", Text, primary_key=True),
    Column("words", Text, nullable=False),
)
