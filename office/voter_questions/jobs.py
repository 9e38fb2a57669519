"""Closes the queue of a session that has ended, and erases what outlived its submission."""

from datetime import timedelta

from sqlalchemy import select

from db.engine import write
from db.summaries import read_outline_rows
from hub.app.session_index import outline_from_rows
from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.meeting.kinds import Stage
from office.kit.changes import change
from office.kit.database.live import read_live
from office.kit.jobs import Job, JobKind
from office.submissions.tables import submissions
from office.voter_questions import operations, queries
from office.voter_questions.tables import texts


def _close_ended(job: Job) -> None:
    """The portal never reads the journal, so it learns of the chair's closing from here."""
    with job.office.connect() as connection:
        sessions = queries.open_queues(connection, localtime(job.now).date())
    if not sessions:
        return
    with read_live(job.settings) as connection:
        outlines = {it: outline_from_rows(read_outline_rows(connection, it)) for it in sessions}
    for session, outline in outlines.items():
        if outline.session.stage is Stage.CLOSED:
            with change(job.office, ActingUser("hub", ""), job.now) as tx:
                operations.open_until(tx, session, None)


def _erase_texts(job: Job) -> None:
    erased = select(submissions.c.id).where(submissions.c.erased_at.is_not(None))
    with write(job.office) as connection:
        connection.execute(texts.delete().where(texts.c.id.in_(erased)))


CLOSE = JobKind("voter_questions.closing", _close_ended, every=timedelta(seconds=10))
ERASE = JobKind("voter_questions.erasing", _erase_texts, every=timedelta(days=1))
