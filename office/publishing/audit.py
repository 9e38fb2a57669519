"""The job that checks stored documents for hidden content, the published ones first.

A rendition is an uploaded file as it was converted for reading.
"""

from datetime import timedelta

from sqlalchemy import select

from office.documents.redaction.audit import UNCHECKED, audit
from office.documents.redaction.copies import make_copy
from office.documents.tables import renditions
from office.kit.jobs import Job, JobKind
from office.kit.jobs.queue import give_way
from office.kit.registry import job_kinds
from office.publishing.papers import unmade_copies
from office.publishing.tables import edition_files


def _audit_all(job: Job) -> None:
    """Make the copies that the portal lacks, then check and copy each unchecked rendition."""
    is_published = renditions.c.pdf.in_(select(edition_files.c.file))
    with job.office.connect() as connection:
        ordered = UNCHECKED.order_by(is_published.desc(), renditions.c.id.desc())
        waiting = connection.scalars(ordered).all()
        waiting = [*unmade_copies(connection), *waiting]
    for rendition in waiting:
        job.require_slot()
        audit(job, rendition)
        make_copy(job, rendition)
        give_way(job, job_kinds())


AUDIT = JobKind("redaction.auditing", _audit_all, every=timedelta(minutes=5))
