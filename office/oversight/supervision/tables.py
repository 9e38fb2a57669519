"""Supervisions, with their delegations, the supervised bodies and the numbers of their papers."""

from datetime import date

from sqlalchemy import Column, Date, ForeignKey, Integer, Table, Text, UniqueConstraint

from db.tables import office
from office.kit import citizen_words
from office.kit.council.workspace_sql import workspace_column
from office.kit.database.records import Record
from office.kit.derived_columns import text_columns
from office.kit.doubles import listed_once
from office.kit.rights.tables import unit
from office.papers.outgoing.tables import outgoing

# The typed citation of a year's programme; the council's is now in `year/`. `id` is the year.
programmes = Table(
    "supervision_programme",
    office,
    Column("id", Integer, primary_key=True, autoincrement=False),
    *text_columns("basis"),
    Column("delegation_basis", Text),  # of the National Assembly delegation's programme
)

supervisions = Table(
    "supervision",
    office,
    Column("id", Integer, primary_key=True),
    *text_columns("owner", "title", "scope", "basis"),
    *text_columns("kind", "overseer"),  # `overseer` names a committee, group or delegate
    Column("unit", ForeignKey(unit.c.id)),
    Column("formed_on", Date),
    Column("first_day", Date, nullable=False),  # the notice goes out before it
    Column("answers_due", Date),  # the bodies' reports
    Column("report_due", Date),  # the delegation's
    Column("last_day", Date, nullable=False),  # the conclusion
    Column("closed_on", Date, index=True),
    *text_columns("remark"),  # why it was closed with something undone
    Column("resolution", Text),  # the `Life.key` of the resolution that it examines
    workspace_column(),
    sqlite_autoincrement=True,
    info=listed_once(
        "title",
        same=("workspace", "kind", "unit", "first_day"),
        unless=lambda table: table.c.closed_on.is_not(None),
    ),
)


class Supervision(Record, frozen=True):
    stored_in = supervisions

    id: int
    owner: str
    title: str
    scope: str
    basis: str
    kind: str
    overseer: str
    unit: int | None
    formed_on: date | None
    first_day: date
    answers_due: date | None
    report_due: date | None
    last_day: date
    closed_on: date | None
    remark: str
    resolution: str | None
    workspace: str


members = Table(
    "supervision_member",
    office,
    Column("id", Integer, primary_key=True),
    Column("supervision", ForeignKey(supervisions.c.id), nullable=False, index=True),
    Column("person", Text, nullable=False, index=True),  # empty for a guest without an account
    *text_columns("name", "title", "rank"),  # head, deputy or member
    sqlite_autoincrement=True,
)


class DelegationMember(Record, frozen=True):
    stored_in = members

    id: int
    supervision: int
    person: str
    name: str
    title: str
    rank: str


bodies = Table(
    "supervision_body",
    office,
    Column("id", Integer, primary_key=True),
    Column("supervision", ForeignKey(supervisions.c.id), nullable=False, index=True),
    *text_columns("body"),
    Column("unit", ForeignKey(unit.c.id)),
    sqlite_autoincrement=True,
)


class SupervisedBody(Record, frozen=True):
    stored_in = bodies

    id: int
    supervision: int
    body: str
    unit: int | None


papers = Table(
    "supervision_paper",
    office,
    Column("id", Integer, primary_key=True),
    Column("supervision", ForeignKey(supervisions.c.id), nullable=False),
    *text_columns("kind", "text"),  # `text` is no longer read: `paperwork_text` has it
    *text_columns("fixed"),  # all its words, as they were last submitted or issued
    Column("outgoing", ForeignKey(outgoing.c.id), index=True),  # none: it was issued elsewhere
    *text_columns("notation"),
    Column("day", Date),  # none until it is issued
    UniqueConstraint("supervision", "kind"),
    sqlite_autoincrement=True,
)


class SupervisionPaper(Record, frozen=True):
    stored_in = papers

    id: int
    supervision: int
    kind: str
    fixed: str
    outgoing: int | None
    notation: str
    day: date | None


citizen_words.copied(papers, "text")
