"""Mails all that a body owes to an address, as when another official has taken it over."""

from sqlalchemy import Connection

from hub.clock import localtime
from office.casework.assignments.kinds import OwedItem, Reminders, assignment_kinds, load_owed
from office.casework.assignments.mail import queue_reminder
from office.casework.assignments.reminders import REMIND
from office.kit.changes import Change
from office.kit.jobs.queue import run_now


def count_open_work(connection: Connection, body: str) -> int:
    kinds = assignment_kinds()
    led = sum(len(_owed(connection, kind.reminders, body)) for kind in kinds)
    return led + sum(len(kind.helping.subjects(connection, body)) for kind in kinds if kind.helping)


def mail_open_work(tx: Change, body: str, address: str) -> None:
    """Give the address a link to each item. Those that the body leads go in one mail."""
    today = localtime(tx.now).date()
    for kind in assignment_kinds():
        reminders, links = kind.reminders, kind.reminders.links
        # The mail has one line for the items of one subject and deadline.
        owed = _owed(tx.connection, reminders, body)
        for (subject, due), item in {(item.subject, item.due): item for item in owed}.items():
            link, key = links.grant(tx, subject, body, address), reminders.notice(item.row, today)
            queue_reminder(tx.connection, reminders, link, key, due, tx.now, at_once=True)
        if helping := kind.helping:
            for subject in helping.subjects(tx.connection, body):
                helping.mail(tx, subject, links.grant(tx, subject, body, address))
    run_now(tx.connection, REMIND)


def _owed(connection: Connection, kind: Reminders, body: str) -> list[OwedItem]:
    query = kind.items.where(kind.items.selected_columns.body == body)
    return load_owed(connection, query)
