"""Erases sealed content and files, on request or when the retention period has ended."""

from collections.abc import Sequence
from datetime import timedelta

from sqlalchemy import Connection, func, select

from db.engine import write
from hub.auth.service import DAY
from office.casework.letters.identity import release_writers
from office.casework.letters.tables import writers
from office.kit.citizen_words import Whose, erase_rows
from office.kit.files.tables import files
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import FilesArgs
from office.public.submissions.tables import submissions
from office.public.submissions.tracks import Track, tracks
from office.sessions.documents.pipeline.erasure import discard
from office.sessions.documents.pipeline.traces import overwrite_deleted

BATCH = 500


def erase_content(connection: Connection, ids: Sequence[int], now: int) -> list[str]:
    """Erase submissions' content and files, and return the catalogue keys of what was erased.

    The rows stay, so that their codes still show what happened.
    """
    intact = submissions.update().where(
        submissions.c.id.in_(ids), submissions.c.erased_at.is_(None)
    )
    closed_at = func.coalesce(submissions.c.closed_at, now)
    connection.execute(intact.values(erased_at=now, closed_at=closed_at))
    erased = erase_rows(connection, Whose.SUBMISSION, ids)
    release_writers(connection, erased.references[writers])
    enqueue(connection, FINISH, FilesArgs(tuple(sorted(erased.references[files]))))
    return erased.parts


def erase_leftovers(job: Job) -> None:
    """Erase the replies that outlived their submission, as under earlier releases."""
    erased = select(submissions.c.id).where(submissions.c.erased_at.is_not(None))
    with write(job.office) as connection:
        erase_rows(connection, Whose.SUBMISSION, erased)


def _finish(job: Job[FilesArgs]) -> None:
    """Delete the erased files, and overwrite what was deleted from the database."""
    discard(job.office, job.settings, job.args.files)
    overwrite_deleted(job.office)


def _expire(job: Job) -> None:
    for track in tracks().values():
        while _expire_batch(job, track):
            job.progress(0, 1)


def _expire_batch(job: Job, track: Track) -> bool:
    """Erase one batch of a track's expired submissions. Return whether there were any."""
    intact = select(submissions.c.id).filter_by(track=track.name, erased_at=None)
    expired = intact.where(submissions.c.closed_at < job.now - track.kept_days * DAY)
    with write(job.office) as connection:
        if ids := connection.scalars(expired.limit(BATCH)).all():
            erase_content(connection, ids, job.now)
    return bool(ids)


FINISH = JobKind("submissions.erasing", _finish, args=FilesArgs, attempts=30, quiet=True)
EXPIRE = JobKind("submissions.expiring", _expire, every=timedelta(days=1), deletes=True)
