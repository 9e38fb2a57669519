"""The findings, and how many warnings each act has."""

from datetime import date

from sqlalchemy import BigInteger, Column, Date, ForeignKey, Integer, Table, Text

from db.tables import office
from office.kit.database.records import Record
from office.kit.rights.tables import unit

findings = Table(
    "legal_finding",
    office,
    Column("id", Integer, primary_key=True),
    Column("act", Integer, nullable=False, index=True),  # a row of `entered`, which may be removed
    Column("owner", Text, nullable=False),
    Column("reviewer", Text, nullable=False),  # a key of `issuing_units`
    Column("unit", ForeignKey(unit.c.id)),  # whose members follow it up
    Column("day", Date, nullable=False),
    Column("verdict", Text, nullable=False),
    Column("passage", Text, nullable=False),
    Column("grounds", Text, nullable=False),
    Column("request", Text, nullable=False),
    Column("closed", Text, nullable=False, server_default=""),  # why it was withdrawn or ended
    # These two are as 0.3.0 left them; `agenda` has the links.
    Column("session", Integer),
    Column("item", Text, nullable=False, server_default=""),
    sqlite_autoincrement=True,
)


class StoredFinding(Record, frozen=True):
    stored_in = findings

    id: int
    act: int
    owner: str
    reviewer: str
    unit: int | None
    day: date
    verdict: str
    passage: str
    grounds: str
    request: str
    closed: str


# Not logged: a job fills it, so that the list need not read every text.
checks = Table(
    "legal_check",
    office,
    Column("act", Integer, primary_key=True, autoincrement=False),
    Column("warnings", Integer),  # none: its text could not be checked
    Column("library_version", BigInteger, nullable=False),
)
