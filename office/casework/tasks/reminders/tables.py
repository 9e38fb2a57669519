"""The days of reminders, those that were given, and who has a calendar feed."""

from datetime import date

from sqlalchemy import Boolean, Column, Date, ForeignKey, Integer, Table, Text

from db.tables import office
from office.casework.tasks.doing.tables import links
from office.kit.database.records import Record
from office.kit.notices.outbox import mail_table
from office.kit.rights.tables import unit
from office.kit.subscriptions import subscription_table

schedules = Table(
    "task_reminder_days",
    office,
    Column("id", Integer, primary_key=True),
    Column("unit", ForeignKey(unit.c.id), unique=True),  # none for the council's own
    Column("before", Text, nullable=False),  # "15, 7, 3"
    Column("after", Text, nullable=False),
    sqlite_autoincrement=True,
)

# Not in the change log, and without a key that would keep a task from being taken back.
reminded = Table(
    "task_reminder",
    office,
    Column("id", Integer, primary_key=True),
    Column("task", Integer, nullable=False, index=True),
    Column("due", Date, nullable=False),
    Column("step", Integer),  # days after `due`; none for a reminder by hand
    Column("day", Date, nullable=False),
    Column("body", Text, nullable=False),
    Column("reached", Boolean, nullable=False),  # the body had an account or an address
    sqlite_autoincrement=True,
)


class TaskReminder(Record, frozen=True):
    stored_in = reminded

    id: int
    task: int
    due: date
    step: int | None
    day: date
    body: str
    reached: bool


mails = mail_table("task_reminder_mail", links)

feeds = subscription_table("task_feed")
