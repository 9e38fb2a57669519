"""Returns each signed and numbered extract to the dossier of its item."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from sqlalchemy import Row, select

from hub.catalogue import text
from office.documents.access import select_versions
from office.documents.filing import file_issued, issue_when_ready
from office.documents.pipeline.erasure import HUB
from office.documents.tables import documents, renditions
from office.kit.changes import change
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import PaperArgs
from office.outgoing import operations as outgoing_operations
from office.outgoing.tables import outgoing
from office.record.annexes.certification import take_back
from office.record.annexes.extracts import SUBJECT, decision_in
from office.record.annexes.tables import extracts

if TYPE_CHECKING:
    from office.kit.changes import Change

_MINUTES = re.compile(r"minutes:(\d+)(:correction:\d+)?")


def on_issue(tx: Change, paper: Row[Any]) -> None:
    if match := _MINUTES.fullmatch(paper.subject):
        take_back(tx, int(match[1]))
    elif paper.subject.startswith(SUBJECT):
        enqueue(tx.connection, FILE_EXTRACTS, PaperArgs(paper.id))


def _file(job: Job[PaperArgs]) -> None:
    """File the signed PDF; once it has its pages, issue it to the dossier's readers."""
    with change(job.office, HUB, job.now) as tx:
        job.require_lease(tx.connection)
        query = select(outgoing).filter_by(
            id=job.args.paper, state=outgoing_operations.State.ISSUED
        )
        paper = tx.connection.execute(query).first()
        if paper is None or not paper.pdf:  # annulled, or forgotten as a secret
            return
        filed = (documents.c.id == _document(tx, paper)) & (renditions.c.source == paper.pdf)
        version = tx.connection.execute(select_versions(filed)).first()
        issue_when_ready(tx, version, FILE_EXTRACTS, job.args)


def _document(tx: Change, paper: Row[Any]) -> int:
    """Return the extract's document, with a version for this paper."""
    item, vote = decision_in(paper.subject)
    own = {"session": paper.session, "item": item, "vote": vote}
    existing = tx.connection.execute(select(extracts).filter_by(**own)).first()
    if existing and existing.digest == paper.pdf:
        return int(existing.document)
    filed = select(documents.c.id).filter_by(id=existing.document if existing else None)
    document = tx.connection.scalar(filed)
    reason = text("vi", "annexes.extract_newer")
    document, _ = file_issued(tx, paper, document, reason, session=paper.session, item=item)
    tx.connection.execute(extracts.delete().filter_by(**own))
    tx.connection.execute(extracts.insert().values(document=document, digest=paper.pdf, **own))
    return document


FILE_EXTRACTS = JobKind("annexes.file_extracts", _file, args=PaperArgs, quiet=True)
