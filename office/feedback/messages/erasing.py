"""Erases a reporter's contact 90 days after the case has ended."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from sqlalchemy import select

from db.engine import write
from hub.clock import hall_time
from office.feedback.messages.tables import mails, texts
from office.feedback.public import main_case
from office.feedback.rules import OPEN
from office.feedback.tables import cases, reporters
from office.kit.jobs import Job, JobKind

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection

KEPT = timedelta(days=90)
BATCH = 200


def erase_contacts(job: Job) -> None:
    """The lock is taken for a batch at a time, and each case is judged under it."""
    last = hall_time(job.now).date() - KEPT
    ended = select(reporters.c.id).join(cases).where(reporters.c.contact.is_not(None))
    ended = ended.where(cases.c.state.not_in(OPEN), cases.c.moved_on <= last)
    with job.office.connect() as connection:
        found = list(connection.scalars(ended))
    for at in range(0, len(found), BATCH):
        job.progress(at, len(found))
        with write(job.office) as connection:
            _erase(connection, found[at : at + BATCH], last)


def _erase(connection: Connection, whose: list[int], last: date) -> None:
    """A merged case ends with the one that it follows."""
    own = select(cases, reporters.c.id.label("reporter")).join_from(cases, reporters)
    rows = connection.execute(own.where(reporters.c.id.in_(whose))).mappings().all()
    mains = {it["reporter"]: main_case(connection, it) for it in rows}
    due = [who for who, it in mains.items() if it["state"] not in OPEN and it["moved_on"] <= last]
    connection.execute(reporters.update().where(reporters.c.id.in_(due)).values(contact=None))
    for table in (mails, texts):
        connection.execute(table.delete().where(table.c.link.in_(due)))


ERASE = JobKind("messages.erasing", erase_contacts, every=timedelta(days=1), deletes=True)
