"""The targets that a council sets itself, and what a job has counted in each session's journal."""

from datetime import date

from sqlalchemy import JSON, Boolean, Column, Date, Integer, Table, Text, UniqueConstraint

from db.tables import office
from office.kit.database.records import Record
from office.kit.doubles import listed_once

targets = Table(
    "kpi_target",
    office,
    Column("id", Integer, primary_key=True),
    Column("measure", Text, nullable=False),
    Column("year", Integer, nullable=False),  # the first, so that past sheets keep their targets
    Column("percent", Integer),  # none: the figure is only watched
    Column("basis", Text, nullable=False),
    UniqueConstraint("measure", "year"),
    sqlite_autoincrement=True,
)

# A document that went out on paper only, or an explanation session.
entries = Table(
    "kpi_entry",
    office,
    Column("id", Integer, primary_key=True),
    Column("measure", Text, nullable=False),
    Column("day", Date, nullable=False),
    Column("title", Text, nullable=False),
    sqlite_autoincrement=True,
    info=listed_once("title", same=("measure", "day")),
)


class KpiEntry(Record, frozen=True):
    """Something that counts for a measure, and that the office has entered by hand."""

    stored_in = entries

    id: int
    measure: str
    day: date
    title: str


# Not logged: it is counted again whenever the journal has more to tell.
sessions = Table(
    "kpi_session",
    office,
    Column("id", Integer, primary_key=True, autoincrement=False),
    Column("number", Integer, nullable=False),  # of the last event counted
    Column("secrets", Text, nullable=False),  # the items that were state secrets then
    Column("name", Text, nullable=False),
    Column("day", Date),  # of its first sitting; none for a rehearsal
    Column("closed", Boolean, nullable=False),
    Column("counts", JSON(none_as_null=True)),  # part and whole by measure; none if it is unfit
)


class CountedSession(Record, frozen=True):
    stored_in = sessions

    id: int
    number: int
    secrets: str
    name: str
    day: date | None
    closed: bool
    counts: dict[str, list[int]] | None
