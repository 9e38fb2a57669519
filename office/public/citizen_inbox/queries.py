"""Reads the switch and the items of the inbox."""

from datetime import date

from sqlalchemy import Connection, func, select

from hub.clock import localtime
from office.casework.letters.tables import writers
from office.council.deadlines.calculator import load_deadlines
from office.kit.database.records import fetch_first
from office.public.citizen_inbox.rules import Kind, State
from office.public.citizen_inbox.tables import ReceivedItem, items, switches
from office.public.citizen_inbox.trail import follow
from office.public.delegate_messages import queries as messages
from office.public.delegate_messages.rules import State as MessageState
from office.public.submissions.tables import submissions

ITEMS = select(items, *submissions.c["content", "sender", "at", "language"]).join_from(
    items, submissions
)
WAITING = items.c.state == State.WAITING


def takes_submissions(connection: Connection) -> bool:
    return bool(connection.scalar(select(switches.c.takes_submissions)))


def find(connection: Connection, submission: int) -> ReceivedItem | None:
    return fetch_first(connection, ReceivedItem, ITEMS.where(items.c.id == submission))


def count_waiting(connection: Connection) -> int:
    return connection.scalar(select(func.count()).where(WAITING)) or 0


def earliest_deadline(connection: Connection) -> date | None:
    """Return the earliest deadline of the waiting complaints and denunciations.

    Their time limit runs from the day on which they were sent.
    """
    oldest = ITEMS.with_only_columns(items.c.kind, func.min(submissions.c.at)).where(WAITING)
    deadlines = load_deadlines(connection)
    days = (
        deadlines.due(f"{kind}_handling", localtime(at).date()).day
        for kind, at in connection.execute(oldest.group_by(items.c.kind))
        if kind in (Kind.COMPLAINT, Kind.DENUNCIATION)
    )
    return min(days, default=None)


def oldest_waiting(connection: Connection) -> int | None:
    oldest: int | None = connection.scalar(select(func.min(items.c.id)).where(WAITING))
    return oldest


def protected_writer(connection: Connection, item: ReceivedItem) -> int | None:
    """Return the writer whose protection covers an item, even if it began in another register."""
    found = [item.writer, item.sender]
    found += (letter.writer for letter in follow(connection, item).letters)
    ids = [writer for writer in found if writer]
    protected = select(writers.c.id).where(writers.c.protected, writers.c.id.in_(ids))
    writer_id: int | None = connection.scalar(protected.order_by(writers.c.id).limit(1))
    return writer_id


def is_protected(connection: Connection, submission: int) -> bool:
    """Return whether a submission is a denunciation now, or is set aside as a possible one."""
    if message := messages.find(connection, submission):
        return bool(message.state == MessageState.PROTECTED)
    item = find(connection, submission)
    return item is not None and protected_writer(connection, item) is not None
