"""Tasks, the bodies that help with them, their reports, and requests for more time.

A body stands as the words of its time; the key beside it gives rights and is empty for a stranger.
"""

from sqlalchemy import BigInteger, Boolean, Column, Date, ForeignKey, Index, Integer, Table, Text

from db.tables import office
from office.kit.derived_columns import order_column, words_column
from office.kit.rights.tables import unit


def _text(name: str, *, index: bool = False) -> Column[str]:
    return Column(name, Text, nullable=False, index=index)


tasks = Table(
    "task",
    office,
    Column("id", Integer, primary_key=True),
    Column("number", Integer, nullable=False, unique=True),
    _text("code"),
    _text("owner", index=True),  # who assigned it, and so approves it
    Column("owner_unit", ForeignKey(unit.c.id)),  # in which their deputy stands in
    _text("source"),
    _text("subject", index=True),  # what it came from: `resolution:3:i53:2`, `petition:12`
    _text("source_title"),  # "Điều 2, Nghị quyết 131/NQ-HĐND"
    _text("source_path"),
    _text("quote"),
    Column("session", Integer),
    _text("title"),
    _text("product"),
    _text("body"),  # the lead
    Column("unit", ForeignKey(unit.c.id)),
    _text("person", index=True),  # the account that answers for it, if one is named
    Column("given_on", Date, nullable=False),
    Column("first_due", Date, nullable=False),  # by which "on time" is judged, for ever
    Column("due", Date, nullable=False),
    _text("due_basis"),
    _text("status"),
    _text("remark"),  # why it is not implemented, or withdrawn
    Column("reported_on", Date),
    Column("done_on", Date),  # the day of the report that was accepted
    Column("amount", BigInteger),  # 2150
    Column("amount_done", BigInteger),
    _text("amount_of"),  # "m kè"
    order_column("body"),
    words_column("code", "title", "body", "source_title"),
    Index("ix_task_status_due", "status", "due"),
    Index("ix_task_unit_status", "unit", "status"),
    sqlite_autoincrement=True,
)

helpers = Table(
    "task_helper",
    office,
    Column("id", Integer, primary_key=True),
    Column("task", ForeignKey(tasks.c.id), nullable=False, index=True),
    _text("body"),
    Column("unit", ForeignKey(unit.c.id), index=True),
    sqlite_autoincrement=True,
)

# Evidence is attached to these rows.
reports = Table(
    "task_report",
    office,
    Column("id", Integer, primary_key=True),
    Column("task", ForeignKey(tasks.c.id), nullable=False, index=True),
    _text("owner"),
    _text("body"),
    Column("unit", ForeignKey(unit.c.id)),
    Column("on_paper", Boolean, nullable=False),  # the office has copied it for the body
    _text("state", index=True),
    Column("day", Date, nullable=False),
    _text("claim"),  # the status as the body sees it
    _text("notation"),
    _text("text"),
    Column("amount_done", BigInteger),
    _text("verdict"),
    _text("judged_by"),
    Column("judged_on", Date),
    sqlite_autoincrement=True,
)

extensions = Table(
    "task_extension",
    office,
    Column("id", Integer, primary_key=True),
    Column("task", ForeignKey(tasks.c.id), nullable=False, index=True),
    _text("owner"),
    _text("body"),
    _text("state", index=True),
    Column("day", Date, nullable=False),
    Column("asked_due", Date, nullable=False),
    _text("reason"),
    Column("granted_due", Date),
    _text("verdict"),
    _text("decided_by"),
    Column("decided_on", Date),
    sqlite_autoincrement=True,
)
