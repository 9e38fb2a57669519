"""Checks the documents that were stored before files were cleaned. It changes none of them."""

from typing import Any

from msgspec import to_builtins
from sqlalchemy import select

from db.engine import write
from office.kit.database.records import Record, fetch_first
from office.kit.jobs import Job
from office.sessions.documents.redaction import remarks
from office.sessions.documents.redaction.copies import set_copy
from office.sessions.documents.redaction.tables import audits
from office.sessions.documents.tables import renditions

UNCHECKED = (
    select(*renditions.c["id", "source", "pdf", "remarks"])
    .join(audits)
    .where(~audits.c.checked, renditions.c.pdf.is_not(None))
)


class _UncheckedRendition(Record, frozen=True):
    source: str
    pdf: str
    remarks: list[dict[str, Any]]


def audit(job: Job, rendition: int) -> None:
    from office.sessions.documents.redaction.inspection import (
        inspect_rendition,  # a hub need not load it
    )

    query = UNCHECKED.where(renditions.c.id == rendition)
    with job.office.connect() as connection:
        unchecked = fetch_first(connection, _UncheckedRendition, query)
    if unchecked is None:
        return
    found, names_author = inspect_rendition(job, unchecked.source, unchecked.pdf)
    with write(job.office) as connection:
        if (
            fetch_first(connection, _UncheckedRendition, query) != unchecked
        ):  # erased, or checked by another job
            return
        noted = renditions.update().filter_by(id=rendition)
        connection.execute(noted.values(remarks=[*unchecked.remarks, *to_builtins(found)]))
        # Have a public copy made, which will lack the author's name.
        if names_author:
            set_copy(connection, rendition, file=None)
        is_affected = any(remark != remarks.SIGNED_AUTHOR for remark in found)
        done = audits.update().values(checked=True) if is_affected else audits.delete()
        connection.execute(done.where(audits.c.rendition == rendition))
