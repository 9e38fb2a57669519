"""Tasks that are not given yet, and the instructions of leaders as they were typed."""

from datetime import date

from sqlalchemy import BigInteger, Column, Date, ForeignKey, Index, Integer, Table, Text

from db.tables import office
from office.casework.tasks.tables import tasks
from office.kit import citizen_words
from office.kit.citizen_words import Whose
from office.kit.council.workspace_sql import workspace_column
from office.kit.database.records import Record
from office.kit.derived_columns import text_columns
from office.kit.doubles import listed_once

# A row that somebody has changed, held back, left out or given. The others are proposed anew.
drafts = Table(
    "task_draft",
    office,
    Column("id", Integer, primary_key=True),
    Column("key", Text, nullable=False, unique=True),
    Column("subject", Text, nullable=False, index=True),
    Column("task", ForeignKey(tasks.c.id), index=True),
    *text_columns("owner", "state", "piece", "quote"),
    *text_columns("title", "lead", "helping", "person", "product", "amount_of", "due_basis"),
    Column("amount", BigInteger),
    Column("due", Date),
    Index("ix_task_draft_owner_state", "owner", "state"),
    sqlite_autoincrement=True,
)


class SavedRow(Record, frozen=True):
    """A row of a sheet that somebody has changed, held back, left out or given."""

    stored_in = drafts

    id: int
    key: str
    subject: str
    task: int | None
    owner: str
    state: str
    piece: str
    quote: str
    title: str
    lead: str
    helping: str
    person: str
    product: str
    amount_of: str
    due_basis: str
    amount: int | None
    due: date | None


instructions = Table(
    "task_instruction",
    office,
    Column("id", Integer, primary_key=True),
    *text_columns("owner", "title", "text"),
    Column("day", Date, nullable=False),
    workspace_column(),
    sqlite_autoincrement=True,
    info=listed_once("title", same=("workspace", "owner", "day", "text")),
)


class Instruction(Record, frozen=True):
    stored_in = instructions

    id: int
    owner: str
    title: str
    text: str
    day: date
    workspace: str


citizen_words.masked(drafts.c.subject, Whose.SUBJECT, "piece", "quote", "title", "product")
citizen_words.copied(instructions, "title", "text")
