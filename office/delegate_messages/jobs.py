"""Tells delegates of new and overdue messages, and erases answers with their messages."""

from __future__ import annotations

from collections import Counter
from datetime import timedelta
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from db.accounts import account
from db.engine import write
from hub.clock import localtime
from office.deadlines.calculator import Deadlines
from office.delegate_messages.queries import MESSAGES
from office.delegate_messages.rules import OWN_PATH, State, reminder_due
from office.delegate_messages.tables import messages, reminders
from office.kit.database.live import read_live
from office.kit.jobs import Job, JobKind
from office.kit.notices import notify
from office.kit.notices.rules import late_reminder_day
from office.kit.rights.ability import Action, list_obstacles
from office.publishing.sessions.public import delegate_key

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection, Row

    from hub.settings import Settings

WAITING = (
    MESSAGES.with_only_columns(messages, reminders.c.day)
    .outerjoin(reminders, reminders.c.id == messages.c.id)
    .where(messages.c.state == State.WAITING)
)


def send_notices(job: Job) -> None:
    """Send each delegate one notice for all that is new, and one for all that is due."""
    today = localtime(job.now).date()
    with job.office.connect() as connection:
        if not _due_for_notice(connection, today):
            return
    people = _people_by_key(job.settings)
    with write(job.office) as connection:
        unable = list_obstacles(connection, Action.SERVE, today)
        people = {key: person for key, person in people.items() if person not in unable}
        rows = [row for row in _due_for_notice(connection, today) if row.delegate in people]
        counts = Counter((people[row.delegate], row.day is None) for row in rows)
        for (person, is_new), count in counts.items():
            key = "delegate_messages.arrived" if is_new else "delegate_messages.reminder"
            due = None if is_new else late_reminder_day(localtime(job.now))
            notify(connection, person, key, job.now, link=OWN_PATH, due=due, count=count)
        for row in rows:
            connection.execute(reminders.delete().filter_by(id=row.id))
            connection.execute(reminders.insert().values(id=row.id, day=today))


def _due_for_notice(connection: Connection, today: date) -> list[Row[Any]]:
    rows = connection.execute(WAITING).all()
    works = Deadlines(connection).works
    return [row for row in rows if row.day is None or reminder_due(row.due, row.day, today, works)]


def _people_by_key(settings: Settings) -> dict[str, str]:
    """The portal knows only a delegate's key. Accounts are in the live database."""
    with read_live(settings) as connection:
        people = connection.scalars(select(account.c.person).where(~account.c.closed))
        return {delegate_key(person): person for person in people}


NOTIFY = JobKind("delegate_messages.notifying", send_notices, quiet=True)
REMIND = JobKind("delegate_messages.reminding", send_notices, every=timedelta(hours=1))
