"""Closes submissions whose matter has ended in its register, and tells their senders.

Closing it starts its retention period.
"""

from datetime import timedelta

from sqlalchemy import select

from db.engine import write
from office.kit.batching import in_batches
from office.kit.jobs import Job, JobKind
from office.public.citizen_inbox.rules import State
from office.public.citizen_inbox.senders import share_copied_reports
from office.public.citizen_inbox.tables import items
from office.public.citizen_inbox.trail import follow_submission
from office.public.delegate_messages.rules import State as MessageState
from office.public.delegate_messages.tables import messages
from office.public.submissions import store
from office.public.submissions.mail import tell_sender
from office.public.submissions.tables import submissions


def close_ended(job: Job) -> None:
    """Close the submissions whose matter has ended, and reopen those whose matter goes on."""
    entered = submissions.c.id.in_(select(items.c.id).filter_by(state=State.ENTERED))
    taken_up = submissions.c.id.in_(select(messages.c.id).filter_by(state=MessageState.PETITION))
    intact = select(*submissions.c["id", "closed_at"]).filter_by(erased_at=None)
    with job.office.connect() as connection:
        rows = connection.execute(intact.where(entered | taken_up)).all()
        ended_ids = {row.id for row in rows if follow_submission(connection, row.id).ended}
    ended = [row.id for row in rows if row.id in ended_ids and not row.closed_at]
    # A returned answer or an annulled paper opens a matter again.
    resumed = [row.id for row in rows if row.id not in ended_ids and row.closed_at]
    share_copied_reports(job.office, job.settings)
    for batch in in_batches(resumed):
        with write(job.office) as connection:
            for submission in batch:
                store.reopen(connection, submission)
    for batch in in_batches(ended):
        with write(job.office) as connection:
            for submission in batch:
                store.close(connection, submission, job.now)
                tell_sender(connection, job.settings, submission, job.now)


CLOSE_ENDED = JobKind("citizen_inbox.closing", close_ended, every=timedelta(hours=1))
