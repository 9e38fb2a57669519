"""Closes the queue of voters' questions when its session ends, and erases leftovers daily."""

from datetime import timedelta

from db.summaries import read_outline_rows
from hub.app.session_index import outline_from_rows
from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.meeting.kinds import Stage
from office.kit.changes import change
from office.kit.database.live import read_live
from office.kit.jobs import Job, JobKind
from office.public.submissions.retention import erase_leftovers
from office.public.voter_questions import operations, queries


def _close_ended(job: Job) -> None:
    """Close the queues of sessions that the chair has closed.

    The portal never reads the journal, so this is how it learns of that.
    """
    with job.office.connect() as connection:
        sessions = queries.open_queues(connection, localtime(job.now).date())
    if not sessions:
        return
    with read_live(job.settings) as connection:
        outlines = {
            session_id: outline_from_rows(read_outline_rows(connection, session_id))
            for session_id in sessions
        }
    for session, outline in outlines.items():
        if outline.session.stage is Stage.CLOSED:
            with change(job.office, ActingUser("hub", ""), job.now) as tx:
                operations.open_until(tx, session, None)


CLOSE = JobKind("voter_questions.closing", _close_ended, every=timedelta(seconds=10))
ERASE = JobKind("voter_questions.erasing", erase_leftovers, every=timedelta(days=1))
