"""Erases sealed content and files, on request or when the retention period has ended."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from sqlalchemy import func, select

from db.engine import write
from hub.auth.service import DAY
from office.documents.pipeline.erasure import discard
from office.documents.pipeline.traces import overwrite_deleted
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import FilesArgs
from office.letters.identity import release_writers
from office.submissions.tables import submission_files, submission_mails, submissions
from office.submissions.tracks import Track, tracks

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection

BATCH = 500


def erase_content(connection: Connection, ids: Sequence[int], now: int) -> None:
    """Erase what was typed and sent. The rows stay, so that the codes still tell what happened."""
    intact = submissions.update().where(
        submissions.c.id.in_(ids), submissions.c.erased_at.is_(None)
    )
    closed_at = func.coalesce(submissions.c.closed_at, now)
    senders = connection.scalars(
        select(submissions.c.sender).where(submissions.c.id.in_(ids))
    ).all()
    connection.execute(intact.values(content=None, sender=None, erased_at=now, closed_at=closed_at))
    release_writers(connection, senders)
    # A mail server's refusal may quote the address.
    connection.execute(submission_mails.delete().where(submission_mails.c.link.in_(ids)))
    attached = submission_files.delete().where(submission_files.c.submission.in_(ids))
    digests = connection.scalars(attached.returning(submission_files.c.file)).all()
    enqueue(connection, FINISH, FilesArgs(tuple(sorted(digests))))


def _finish(job: Job[FilesArgs]) -> None:
    discard(job.office, job.settings, job.args.files)
    overwrite_deleted(job.office)


def _expire(job: Job) -> None:
    for track in tracks().values():
        while _expire_batch(job, track):
            job.progress(0, 1)


def _expire_batch(job: Job, track: Track) -> bool:
    """Return whether anything was erased."""
    intact = select(submissions.c.id).filter_by(track=track.name, erased_at=None)
    expired = intact.where(submissions.c.closed_at < job.now - track.kept_days * DAY)
    with write(job.office) as connection:
        if ids := connection.scalars(expired.limit(BATCH)).all():
            erase_content(connection, ids, job.now)
    return bool(ids)


FINISH = JobKind("submissions.erasing", _finish, args=FilesArgs, attempts=30, quiet=True)
EXPIRE = JobKind("submissions.expiring", _expire, every=timedelta(days=1), deletes=True)
