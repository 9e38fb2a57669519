"""The periodic work on news. Publishing needs none: a reader's request checks the hour."""

from datetime import timedelta

from db.engine import write
from office.kit.jobs import Job, JobKind
from office.public.news.photos import UNUSED_FOR, forget_unused
from office.public.news.sittings import flag_annulled_votes, prepare_drafts
from office.public.publishing.sessions.public import sessions


def _follow_sittings(job: Job) -> None:
    """Draft an article for each new published sitting, and flag the annulled results."""
    with job.office.connect() as connection:
        sessions(connection, job.now)  # decodes them before the lock is taken
    with write(job.office) as connection:
        prepare_drafts(connection, job.now)
        flag_annulled_votes(connection, job.now)


def _forget_photos(job: Job) -> None:
    with write(job.office) as connection:
        forget_unused(connection, job.now - UNUSED_FOR)


FOLLOW_SITTINGS = JobKind("news.preparing", _follow_sittings, every=timedelta(minutes=5))
FORGET_PHOTOS = JobKind("news.forgetting", _forget_photos, every=timedelta(days=1), deletes=True)
