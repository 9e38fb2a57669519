"""Records each change of a task's co-operating bodies, for the task's history.

A removed body's own row is deleted, so the history could not find it otherwise.
"""

from sqlalchemy import Column, ForeignKey, Integer, Table

from db.tables import office
from office.casework.tasks.tables import tasks
from office.kit.derived_columns import text_columns

helper_changes = Table(
    "task_helper_change",
    office,
    Column("id", Integer, primary_key=True),
    Column("task", ForeignKey(tasks.c.id), nullable=False, index=True),
    *text_columns("former", "present"),
    sqlite_autoincrement=True,
)
