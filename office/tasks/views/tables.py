"""Which tasks' leads were reminded from the calendar, so that colleagues don't do it again."""

from sqlalchemy import Column, Date, ForeignKey, Index, Integer, Table, Text

from db.tables import office
from office.tasks.tables import tasks

nudges = Table(
    "task_nudge",
    office,
    Column("id", Integer, primary_key=True),
    Column("task", ForeignKey(tasks.c.id), nullable=False, index=True),
    Column("body", Text, nullable=False),  # the lead at that time
    Column("day", Date, nullable=False),
    sqlite_autoincrement=True,
)

# The figures of bodies are counted from this index alone, without sorting the tasks.
Index("ix_task_body", *tasks.c["body", "body_order", "status", "due", "first_due", "done_on"])
