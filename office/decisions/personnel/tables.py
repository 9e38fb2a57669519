"""What the office adds to the results. A `decision` is the key of a `rules.Decision`."""

from sqlalchemy import JSON, Boolean, Column, Date, Integer, Table, Text, UniqueConstraint

from db.tables import office
from office.kit.database.records import Record

# The parts of a personnel file that the office holds outside the dossier.
held_parts = Table(
    "personnel_part",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False),
    Column("item", Text, nullable=False),
    Column("part", Text, nullable=False),
    UniqueConstraint("session", "item", "part"),
    sqlite_autoincrement=True,
)


class HeldPart(Record, frozen=True):
    """A part of a personnel file that the office holds outside the dossier."""

    stored_in = held_parts

    id: int
    session: int
    item: str
    part: str


# A draft resolution in the dossier of `item`, on decisions that were taken under `source`.
filings = Table(
    "personnel_filing",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False, index=True),
    Column("source", Text, nullable=False),
    Column("item", Text, nullable=False),
    Column("document", Integer, nullable=False),  # may have been deleted
    Column("rendition", Integer, nullable=False),
    Column("title", Text, nullable=False),
    Column("decisions", JSON, nullable=False),
    sqlite_autoincrement=True,
)


class FiledDraft(Record, frozen=True):
    """A draft resolution that was made from decisions and filed in a dossier."""

    stored_in = filings

    id: int
    session: int
    source: str
    item: str
    document: int
    rendition: int
    title: str
    decisions: list[str]


# The answers to requests for ratification that the journal has no place for.
answers = Table(
    "personnel_answer",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False),
    Column("decision", Text, nullable=False),
    Column("ratified", Boolean, nullable=False),
    Column("document", Text, nullable=False),
    Column("day", Date, nullable=False),
    UniqueConstraint("session", "decision"),
    sqlite_autoincrement=True,
)

# The change that entered a decision in the roster. Undoing it deletes this row too.
entries = Table(
    "personnel_entry",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False),
    Column("decision", Text, nullable=False),
    Column("change", Integer, nullable=False),
    UniqueConstraint("session", "decision"),
    sqlite_autoincrement=True,
)
