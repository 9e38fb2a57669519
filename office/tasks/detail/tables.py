"""Changes of the co-operating bodies, for the history: a removed one has no row left to ask."""

from sqlalchemy import Column, ForeignKey, Integer, Table

from db.tables import office
from office.kit.derived_columns import text_columns
from office.tasks.tables import tasks

helper_changes = Table(
    "task_helper_change",
    office,
    Column("id", Integer, primary_key=True),
    Column("task", ForeignKey(tasks.c.id), nullable=False, index=True),
    *text_columns("former", "present"),
    sqlite_autoincrement=True,
)
