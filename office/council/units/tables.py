"""Mergers and e-mail addresses. Units, posts and deputies are in `office.kit.rights.tables`."""

from datetime import date

from sqlalchemy import Column, Date, ForeignKey, Integer, Table, Text

from db.tables import office
from office.kit.database.records import Record
from office.kit.rights.tables import deputy, unit

mergers = Table(
    "unit_merger",
    office,
    Column("id", Integer, primary_key=True),
    Column("unit", ForeignKey(unit.c.id), nullable=False, unique=True),
    Column("heir", ForeignKey(unit.c.id), nullable=False),
    Column("day", Date, nullable=False),  # the first without the old unit
    Column("moved", Text, nullable=False),  # JSON: how many went over, by the key of their words
    sqlite_autoincrement=True,
)

# By name, because a ministry is not a unit. A migration of `office.casework.petitions.sending`
# creates it.
contacts = Table(
    "petition_contact",
    office,
    Column("id", Integer, primary_key=True),
    Column("name", Text, nullable=False, unique=True),
    Column("address", Text, nullable=False),
    sqlite_autoincrement=True,
)


class DeputyAppointment(Record, frozen=True):
    stored_in = deputy

    id: int
    post: int
    person: str
    first_day: date
    last_day: date


class Merger(Record, frozen=True):
    stored_in = mergers

    id: int
    unit: int
    heir: int
    day: date
    moved: str
