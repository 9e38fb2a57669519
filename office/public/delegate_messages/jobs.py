"""Notifies delegates of new and overdue messages."""

from collections import Counter
from datetime import date, timedelta

from sqlalchemy import Connection, select

from db.accounts import account
from db.engine import write
from hub.clock import localtime
from hub.settings import Settings
from office.council.deadlines.calculator import load_deadlines
from office.kit.database.live import read_live
from office.kit.database.records import fetch_all
from office.kit.jobs import Job, JobKind
from office.kit.notices import notify
from office.kit.notices.rules import late_reminder_day
from office.kit.rights.ability import Action, list_obstacles
from office.public.delegate_messages.queries import MESSAGES
from office.public.delegate_messages.rules import OWN_PATH, State, reminder_due
from office.public.delegate_messages.tables import DelegateMessage, messages, reminders
from office.public.publishing.sessions.public import delegate_key

WAITING = (
    MESSAGES.with_only_columns(messages, reminders.c.day)
    .outerjoin(reminders, reminders.c.id == messages.c.id)
    .where(messages.c.state == State.WAITING)
)


class WaitingMessage(DelegateMessage, frozen=True):
    day: date | None  # of the last notice about it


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
        announced = [
            message for message in _due_for_notice(connection, today) if message.delegate in people
        ]
        counts = Counter((people[message.delegate], message.day is None) for message in announced)
        for (person, is_new), count in counts.items():
            key = "delegate_messages.arrived" if is_new else "delegate_messages.reminder"
            due = None if is_new else late_reminder_day(localtime(job.now))
            notify(connection, person, key, job.now, link=OWN_PATH, due=due, count=count)
        for message in announced:
            connection.execute(reminders.delete().filter_by(id=message.id))
            connection.execute(reminders.insert().values(id=message.id, day=today))


def _due_for_notice(connection: Connection, today: date) -> list[WaitingMessage]:
    """Return the waiting messages that are new, or whose reminder is due today."""
    waiting = fetch_all(connection, WaitingMessage, WAITING)
    works = load_deadlines(connection).works
    return [
        message
        for message in waiting
        if message.day is None or reminder_due(message.due, message.day, today, works)
    ]


def _people_by_key(settings: Settings) -> dict[str, str]:
    """Return the open accounts by their public key, which is all that a message knows of them."""
    with read_live(settings) as connection:
        people = connection.scalars(select(account.c.person).where(~account.c.closed))
        return {delegate_key(person): person for person in people}


NOTIFY = JobKind("delegate_messages.notifying", send_notices, quiet=True)
REMIND = JobKind("delegate_messages.reminding", send_notices, every=timedelta(hours=1))
