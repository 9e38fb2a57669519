"""The job that checks stored documents for hidden content, the published ones first."""

from datetime import timedelta

from sqlalchemy import select

from db.engine import write
from hub.errors import UserError
from office.kit.files.tables import files
from office.kit.jobs import Job, JobKind, Retry
from office.kit.jobs.queue import give_way
from office.kit.registry import job_kinds
from office.public.publishing.papers import unmade_copies
from office.public.publishing.tables import edition_files
from office.sessions.documents.pipeline.erasure import discard
from office.sessions.documents.redaction.audit import UNCHECKED, audit
from office.sessions.documents.redaction.copies import make_copy
from office.sessions.documents.redaction.outbound import forget_deleted, outbound_file
from office.sessions.documents.redaction.tables import outbound_files
from office.sessions.documents.tables import renditions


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
    _clean_outbound(job)


def _clean_outbound(job: Job) -> None:
    """Examine the PDFs that are published or on the tablets, before somebody waits for one."""
    is_published = files.c.digest.in_(select(edition_files.c.file))
    new = select(files.c.digest).where(files.c.type == "pdf", ~files.c.damaged)
    new = new.where(is_published | files.c.digest.in_(select(renditions.c.pdf)))
    new = new.where(files.c.digest.not_in(select(outbound_files.c.source)))
    with write(job.office) as connection:
        unused = forget_deleted(connection)
    discard(job.office, job.settings, unused)
    with job.office.connect() as connection:
        waiting = connection.scalars(
            new.order_by(is_published.desc(), files.c.used_at.desc())
        ).all()
    for file in waiting:
        job.require_slot()
        try:
            outbound_file(job.office, job.settings, file, job)
        except Retry:
            raise
        except UserError:
            continue  # whoever asks for it is told why
        give_way(job, job_kinds())


AUDIT = JobKind("redaction.auditing", _audit_all, every=timedelta(minutes=5))
