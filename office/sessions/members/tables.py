"""One row for each mail (letter) to a delegate.

So nobody gets one twice, and the clerk sees who got none.
"""

from datetime import date
from typing import Any

from sqlalchemy import JSON, Column, Date, Integer, Table, Text, UniqueConstraint

from db.tables import office
from office.kit.database.records import Record

letters = Table(
    "delegate_letter",
    office,
    Column("id", Integer, primary_key=True),
    Column("kind", Text, nullable=False),  # the name of the job that words it
    Column("matter", Integer, nullable=False),  # the id of the notice or the form
    Column("occasion", Text, nullable=False),
    Column("person", Text, nullable=False),
    Column("day", Date, nullable=False),
    Column("batch", Text, nullable=False, index=True),  # only one job has it
    Column("state", Text, nullable=False),
    Column("trouble", JSON(none_as_null=True)),  # an `Outcome`
    UniqueConstraint("kind", "matter", "occasion", "person"),
    sqlite_autoincrement=True,
)


class QueuedLetter(Record, frozen=True):
    stored_in = letters

    id: int
    kind: str
    matter: int
    occasion: str
    person: str
    day: date
    batch: str
    state: str
    trouble: dict[str, Any] | None
