"""Erases a reporter's contact 90 days after the case has ended."""

from datetime import date, timedelta
from itertools import batched

from sqlalchemy import Connection, select

from db.engine import write
from hub.clock import localtime
from office.casework.feedback import identity
from office.casework.feedback.rules import OPEN
from office.casework.feedback.store import main_case
from office.casework.feedback.tables import FeedbackCase, cases, reporters
from office.kit.database.records import fetch_all
from office.kit.jobs import Job, JobKind

KEPT = timedelta(days=90)
BATCH = 200


class _ReportedCase(FeedbackCase, frozen=True):
    reporter: int


def erase_contacts(job: Job) -> None:
    """Erase the contacts whose retention has run out.

    The write lock is taken for one batch at a time, and each case is checked again under it.
    """
    last = localtime(job.now).date() - KEPT
    ended = select(reporters.c.id).join(cases).where(identity.IS_REACHABLE)
    ended = ended.where(cases.c.state.not_in(OPEN), cases.c.moved_on <= last)
    with job.office.connect() as connection:
        reporter_ids = list(connection.scalars(ended))
    for number, batch in enumerate(batched(reporter_ids, BATCH, strict=False)):
        job.progress(number * BATCH, len(reporter_ids))
        with write(job.office) as connection:
            _erase(connection, list(batch), last)


def _erase(connection: Connection, reporter_ids: list[int], last: date) -> None:
    """Erase the contacts of those reporters whose case ended on or before the day `last`.

    A merged case ends with the case that it was merged into.
    """
    query = select(cases, reporters.c.id.label("reporter")).join_from(cases, reporters)
    due = []
    for case in fetch_all(connection, _ReportedCase, query.where(reporters.c.id.in_(reporter_ids))):
        main = main_case(connection, case)
        if main.state not in OPEN and main.moved_on <= last:
            due.append(case.reporter)
    identity.erase_contacts(connection, reporters.c.id.in_(due))


ERASE = JobKind("messages.erasing", erase_contacts, every=timedelta(days=1), deletes=True)
