"""Tasks, the bodies that help with them, their reports, and requests for more time.

`body` is a body's name at the time. `unit` beside it gives rights, and is empty for a body that the
office does not keep as a unit.
"""

from datetime import date

from sqlalchemy import BigInteger, Boolean, Column, Date, ForeignKey, Index, Integer, Table, Text

from db.tables import office
from office.kit import citizen_words
from office.kit.citizen_words import Whose
from office.kit.council.workspace_sql import workspace_column
from office.kit.database.records import Record
from office.kit.derived_columns import order_column, text_column, words_column
from office.kit.rights.tables import unit

tasks = Table(
    "task",
    office,
    Column("id", Integer, primary_key=True),
    Column("number", Integer, nullable=False, unique=True),
    text_column("code"),
    text_column("owner", index=True),  # who assigned it, and so approves it
    Column("owner_unit", ForeignKey(unit.c.id)),  # in which their deputy stands in
    text_column("source"),
    text_column("subject", index=True),  # what it came from: `resolution:3:i53:2`, `petition:12`
    text_column("source_title"),  # "Điều 2, Nghị quyết 131/NQ-HĐND"
    text_column("source_path"),
    text_column("quote"),
    Column("session", Integer, index=True),
    Column("paper", Integer),  # the outgoing paper that asks for it, which the lead may read
    text_column("title"),
    text_column("product"),
    text_column("body"),  # the lead
    Column("unit", ForeignKey(unit.c.id)),
    text_column("person", index=True),  # the account that answers for it, if one is named
    Column("given_on", Date, nullable=False),
    Column("imported_on", Date),  # set if it comes from an earlier register
    Column("first_due", Date, nullable=False),  # by which "on time" is judged, for ever
    Column("due", Date, nullable=False),
    text_column("due_basis"),
    text_column("status"),
    text_column("remark"),  # why it is not implemented, or withdrawn
    Column("reported_on", Date),
    Column("done_on", Date),  # the day of the report that was accepted
    Column("amount", BigInteger),  # 2150
    Column("amount_done", BigInteger),
    text_column("amount_of"),  # "m kè"
    # See `review/`: fingerprints of the source as the task follows it, and as it was
    # when somebody kept the task regardless; and the `SourceChange` that waits for a decision.
    Column("source_seen", Text, nullable=False, server_default=""),
    Column("source_kept", Text, nullable=False, server_default=""),
    Column("source_change", Text, nullable=False, server_default="", index=True),
    order_column("body"),
    words_column("code", "title", "body", "source_title"),
    Index("ix_task_status_due", "status", "due"),
    Index("ix_task_unit_status", "unit", "status"),
    workspace_column(),
    sqlite_autoincrement=True,
)


class StoredTask(Record, frozen=True):
    """The row of a task, without what its reports say."""

    stored_in = tasks

    id: int
    number: int
    code: str
    owner: str
    owner_unit: int | None
    source: str
    subject: str
    source_title: str
    source_path: str
    quote: str
    session: int | None
    paper: int | None
    title: str
    product: str
    body: str
    unit: int | None
    person: str
    given_on: date
    imported_on: date | None
    first_due: date
    due: date
    due_basis: str
    status: str
    remark: str
    reported_on: date | None
    done_on: date | None
    amount: int | None
    amount_done: int | None
    amount_of: str
    source_seen: str
    source_kept: str
    source_change: str
    workspace: str


class Task(StoredTask, frozen=True):
    """A piece of work that a body owes by a date. `store.TASKS` selects its fields."""

    handed_in_on: date | None  # see `store.HANDED_IN_ON`


helpers = Table(
    "task_helper",
    office,
    Column("id", Integer, primary_key=True),
    Column("task", ForeignKey(tasks.c.id), nullable=False, index=True),
    text_column("body"),
    Column("unit", ForeignKey(unit.c.id), index=True),
    sqlite_autoincrement=True,
)


class TaskHelper(Record, frozen=True):
    stored_in = helpers

    id: int
    task: int
    body: str
    unit: int | None


# Evidence is attached to these rows.
reports = Table(
    "task_report",
    office,
    Column("id", Integer, primary_key=True),
    Column("task", ForeignKey(tasks.c.id), nullable=False, index=True),
    text_column("owner"),
    text_column("body"),
    Column("unit", ForeignKey(unit.c.id)),
    Column("on_paper", Boolean, nullable=False),  # the office has copied it for the body
    text_column("state", index=True),
    Column("day", Date, nullable=False),
    text_column("claim"),  # the status as the body sees it
    text_column("notation"),
    text_column("text"),
    Column("amount_done", BigInteger),
    text_column("verdict"),
    text_column("judged_by"),
    Column("judged_on", Date),
    sqlite_autoincrement=True,
)


class TaskReport(Record, frozen=True):
    stored_in = reports

    id: int
    task: int
    owner: str
    body: str
    unit: int | None
    on_paper: bool
    state: str
    day: date
    claim: str
    notation: str
    text: str
    amount_done: int | None
    verdict: str
    judged_by: str
    judged_on: date | None


extensions = Table(
    "task_extension",
    office,
    Column("id", Integer, primary_key=True),
    Column("task", ForeignKey(tasks.c.id), nullable=False, index=True),
    text_column("owner"),
    text_column("body"),
    text_column("state", index=True),
    Column("day", Date, nullable=False),
    Column("asked_due", Date, nullable=False),
    text_column("reason"),
    Column("granted_due", Date),
    text_column("verdict"),
    text_column("decided_by"),
    Column("decided_on", Date),
    sqlite_autoincrement=True,
)


class TaskExtension(Record, frozen=True):
    stored_in = extensions

    id: int
    task: int
    owner: str
    body: str
    state: str
    day: date
    asked_due: date
    reason: str
    granted_due: date | None
    verdict: str
    decided_by: str
    decided_on: date | None


citizen_words.masked(tasks.c.id, Whose.TASK, "title", "quote", "product", "remark", "source_title")
citizen_words.masked(reports.c.task, Whose.TASK, "text", "verdict")
citizen_words.masked(extensions.c.task, Whose.TASK, "reason", "verdict")
