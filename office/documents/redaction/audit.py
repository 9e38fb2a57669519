"""Checks the documents that were stored before files were cleaned. It changes none of them."""

from __future__ import annotations

from datetime import timedelta

from msgspec import to_builtins
from sqlalchemy import select

from db.engine import write
from office.documents.redaction import remarks
from office.documents.redaction.copies import make_copy, set_copy
from office.documents.redaction.tables import audits
from office.documents.tables import renditions
from office.kit.jobs import Job, JobKind
from office.kit.jobs.queue import give_way
from office.kit.registry import job_kinds
from office.publishing.tables import edition_files

UNCHECKED = (
    select(*renditions.c["id", "source", "pdf", "remarks"])
    .join(audits)
    .where(~audits.c.checked, renditions.c.pdf.is_not(None))
)


def audit(job: Job, rendition: int) -> None:
    """Check one rendition, unless that is done or needless."""
    from office.documents.redaction.inspection import inspect_rendition  # a hub need not load it

    own = UNCHECKED.where(renditions.c.id == rendition)
    with job.office.connect() as connection:
        row = connection.execute(own).first()
    if row is None:
        return
    told, names_author = inspect_rendition(job, row.source, row.pdf)
    with write(job.office) as connection:
        if connection.execute(own).first() != row:  # erased, or checked by another job
            return
        noted = renditions.update().filter_by(id=rendition)
        connection.execute(noted.values(remarks=[*row.remarks, *to_builtins(told)]))
        if names_author:
            set_copy(connection, rendition, file=None)
        is_affected = any(one != remarks.SIGNED_AUTHOR for one in told)
        done = audits.update().values(checked=True) if is_affected else audits.delete()
        connection.execute(done.where(audits.c.rendition == rendition))


def _audit_all(job: Job) -> None:
    is_published = renditions.c.pdf.in_(select(edition_files.c.file))
    with job.office.connect() as connection:
        ordered = UNCHECKED.order_by(is_published.desc(), renditions.c.id.desc())
        waiting = connection.scalars(ordered).all()
    for rendition in waiting:
        audit(job, rendition)
        make_copy(job, rendition)
        give_way(job, job_kinds())


AUDIT = JobKind("redaction.auditing", _audit_all, every=timedelta(minutes=5))
