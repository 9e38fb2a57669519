"""Field visits, what was noted on them, and what each device last said that it holds."""

from datetime import date
from typing import Any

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
    case,
    exists,
)

from db.tables import office
from office.kit import citizen_words
from office.kit.database.records import Record
from office.kit.derived_columns import text_columns
from office.kit.files.tables import files
from office.oversight.supervision.tables import supervisions
from office.oversight.supervision.visits.rules import State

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


class FieldVisit(Record, frozen=True):
    stored_in = visits

    id: int
    supervision: int
    day: date
    place: str
    sites: str
    departure: str
    gathering: str
    programme: str
    state: str
    going: list[dict[str, str]]
    hosts: str
    host_view: str
    findings: str
    told: dict[str, dict[str, Any]]
    closed_at: int | None
    signed_on: date | None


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


class VisitEntry(Record, frozen=True):
    stored_in = entries

    id: int
    visit: int
    person: str
    key: str
    name: str
    kind: str
    site: str
    text: str
    revision: int
    at: int
    photo: str | None
    small: str | None
    removed: bool
    omitted: bool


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


class VisitDevice(Record, frozen=True):
    stored_in = devices

    id: str
    visit: int
    person: str
    name: str
    waiting: int
    finished: bool
    seen_at: int


_SUPERVISION = supervisions.alias("supervision_of_visit").c
_AFTER_CLOSING = exists().where(
    _SUPERVISION.id == visits.c.supervision, _SUPERVISION.closed_on < visits.c.day
)
# A visit that was still to come when its supervision was closed is cancelled until it is reopened.
PRESENT_STATE = case(
    ((visits.c.state == State.OPEN) & _AFTER_CLOSING.correlate(visits), State.CANCELLED.value),
    else_=visits.c.state,
)


citizen_words.copied(visits, "host_view", "findings")
citizen_words.copied(entries, "text")
