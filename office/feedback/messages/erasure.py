"""Erases a reporter's contact 90 days after the case has ended."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from sqlalchemy import select

from db.engine import write
from hub.clock import localtime
from office.feedback import identity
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
    last = localtime(job.now).date() - KEPT
    ended = select(reporters.c.id).join(cases).where(identity.IS_REACHABLE)
    ended = ended.where(cases.c.state.not_in(OPEN), cases.c.moved_on <= last)
    with job.office.connect() as connection:
        results = list(connection.scalars(ended))
    for at in range(0, len(results), BATCH):
        job.progress(at, len(results))
        with write(job.office) as connection:
            _erase(connection, results[at : at + BATCH], last)


def _erase(connection: Connection, whose: list[int], last: date) -> None:
    """A merged case ends with the one that it follows."""
    query = select(cases, reporters.c.id.label("reporter")).join_from(cases, reporters)
    rows = connection.execute(query.where(reporters.c.id.in_(whose))).mappings().all()
    mains = {row["reporter"]: main_case(connection, row) for row in rows}
    due = [
        who for who, main in mains.items() if main["state"] not in OPEN and main["moved_on"] <= last
    ]
    identity.erase_contacts(connection, reporters.c.id.in_(due))


ERASE = JobKind("messages.erasing", erase_contacts, every=timedelta(days=1), deletes=True)
