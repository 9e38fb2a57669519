"""Mends the stored texts once, and keeps the list up to date."""

from contextlib import suppress
from datetime import timedelta

from sqlalchemy import select

from db.engine import write
from hub.auth.audit import ActingUser
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR
from office.casework.letters.sealing import OVERWRITE
from office.kit.changes import change
from office.kit.jobs import Job, JobKind, enqueue
from office.public.rewording.doubts import UNREAD, find_outdated, list_doubts
from office.public.rewording.mending import find_repairs
from office.public.rewording.tables import entries, searches


def _review(job: Job) -> None:
    """Drop outdated entries, mend the stored texts if not yet done, and list new doubts."""
    with job.office.connect() as connection:
        is_searched = connection.scalar(select(searches.c.id))
        outdated, unread = find_outdated(connection), connection.scalars(UNREAD).all()
    if outdated:
        with write(job.office) as connection:
            connection.execute(entries.delete().where(entries.c.id.in_(outdated)))
    if not is_searched:
        _mend(job)
    for done, writer in enumerate(unread, 1):
        # A writer whose key is missing waits for it, and must not hold up the others.
        with suppress(UserError), write(job.office) as connection:
            list_doubts(connection, job.settings, writer)
        job.progress(done, len(unread))


def _mend(job: Job) -> None:
    """Mend every text that can be decrypted. The search counts as done only if all could."""
    with job.office.connect() as connection:
        repairs = list(find_repairs(connection))
    is_complete, has_changed = True, False
    for done, repair in enumerate(repairs, 1):
        try:
            with change(job.office, ActingUser(HUB_ACTOR, ""), job.now) as tx:
                repair(tx, job.settings)
            has_changed |= bool(tx.id)
        except UserError:
            is_complete = False
        job.progress(done, len(repairs))
    with write(job.office) as connection:
        if has_changed:
            enqueue(connection, OVERWRITE)
        if is_complete:
            connection.execute(searches.insert().values(id=1))


REVIEW = JobKind("rewording.reviewing", _review, every=timedelta(minutes=1))
