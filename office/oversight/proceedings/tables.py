"""The clerks' edits of a meeting's papers, the submitted editions, and the surveys.

Texts are not logged, so that they can be erased.
"""

from datetime import date

from sqlalchemy import (
    JSON,
    Boolean,
    Column,
    Date,
    ForeignKey,
    Integer,
    Table,
    UniqueConstraint,
    false,
)

from db.tables import office
from office.kit.database.records import Record
from office.kit.derived_columns import text_columns
from office.papers.outgoing.tables import outgoing

edits = Table(
    "proceedings_edit",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False),
    *text_columns("name", "key", "item", "original", "text", "author"),
    UniqueConstraint("session", "name", "key"),
    sqlite_autoincrement=True,
)


class FragmentEdit(Record, frozen=True):
    """A clerk's own words for one line of a paper, and the words that they replace."""

    stored_in = edits

    id: int
    session: int
    name: str
    key: str
    item: str
    original: str
    text: str
    author: str


# This table is logged.
targets = Table(
    "proceedings_target",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False),
    Column("plenary", Integer, nullable=False),
    *text_columns("item", "draft"),
    # The Office has made or saved the link, so the members may read the file before it is issued.
    Column("opens_file", Boolean, nullable=False, server_default=false()),
    UniqueConstraint("session", "item"),
    sqlite_autoincrement=True,
)


class AppraisalLink(Record, frozen=True):
    """Links a committee's item to the item of the council's session that it appraises."""

    stored_in = targets

    id: int
    session: int
    plenary: int
    item: str
    draft: str
    opens_file: bool


editions = Table(
    "proceedings_edition",
    office,
    Column("paper", ForeignKey(outgoing.c.id), primary_key=True, autoincrement=False),
    *text_columns("kind", "item", "body"),
    Column("held_on", Date, nullable=False),
    Column("lines", JSON, nullable=False),
    Column("withheld", Boolean, nullable=False, default=False),  # unused: see `paperwork_withheld`
    Column("document", Integer),  # an appraisal's copy in the council's dossier
)

# The conclusions or promises of an edition. `subject` is that of their tasks.
duties = Table(
    "proceedings_duty",
    office,
    Column("id", Integer, primary_key=True),
    Column("paper", ForeignKey(outgoing.c.id), nullable=False),
    *text_columns("subject", "item", "text", "assignee"),
    Column("due", Date),
    UniqueConstraint("subject", "paper"),
    sqlite_autoincrement=True,
)


class Duty(Record, frozen=True):
    stored_in = duties

    id: int
    paper: int
    subject: str
    item: str
    text: str
    assignee: str
    due: date | None


# This table is logged.
surveys = Table(
    "proceedings_survey",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False, index=True),
    Column("day", Date, nullable=False),
    *text_columns("topic"),
    *text_columns("hosts", "members"),  # one name a line
    sqlite_autoincrement=True,
)


class Survey(Record, frozen=True):
    stored_in = surveys

    id: int
    session: int
    day: date
    topic: str
    hosts: str
    members: str
