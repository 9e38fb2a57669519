"""What a task's page says of its reminders."""

from datetime import date
from typing import Any

from sqlalchemy import Connection, select

from office.casework.assignments.reminders import next_reminder
from office.casework.tasks.reminders.reminders import REMINDERS, R
from office.casework.tasks.reminders.tables import TaskReminder, reminded
from office.kit.database.records import fetch_all

SHOWN = 12


def reminders_of(connection: Connection, task: int, today: date) -> dict[str, Any]:
    """Return the values of `reminders/panel.html`: the latest reminders, and the next one's day."""
    given = select(reminded).where(R.task == task, R.day <= today).order_by(R.id.desc())
    rows = fetch_all(connection, TaskReminder, given.limit(SHOWN))
    return {"given": rows, "next": next_reminder(connection, REMINDERS, task, today)}
