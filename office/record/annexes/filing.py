"""Returns each signed and numbered extract to the dossier of its item."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from sqlalchemy import Row, select

from hub.catalogue import text
from hub.meeting.base import SECOND
from office.documents import filing
from office.documents.access import shelved
from office.documents.pipeline.erasing import HUB
from office.documents.pipeline.starting import start_rendition
from office.documents.rules import State
from office.documents.tables import documents, renditions
from office.kit.changes import change
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.queue import queue_time
from office.outgoing import flow
from office.outgoing.tables import outgoing
from office.record.annexes.certifying import take_back
from office.record.annexes.extracts import SUBJECT, decision_in
from office.record.annexes.tables import extracts

if TYPE_CHECKING:
    from office.kit.changes import Change

_MINUTES = re.compile(r"minutes:(\d+)(:correction:\d+)?")


def on_issue(c: Change, paper: Row[Any]) -> None:
    if found := _MINUTES.fullmatch(paper.subject):
        take_back(c, int(found[1]))
    elif paper.subject.startswith(SUBJECT):
        enqueue(c.connection, FILE_EXTRACTS, {"paper": paper.id})


def _file(job: Job) -> None:
    """File the signed PDF; once it has its pages, issue it to the dossier's readers."""
    with change(job.office, HUB, job.now) as c:
        job.require_lease(c.connection)
        own = select(outgoing).filter_by(id=job.args.get("paper"), state=flow.State.ISSUED)
        paper = c.connection.execute(own).first()
        if paper is None or not paper.pdf:  # annulled, or forgotten as a secret
            return
        filed = (documents.c.id == _document(c, paper)) & (renditions.c.source == paper.pdf)
        version = c.connection.execute(shelved(filed)).first()
        if version and version.rendition_state == "working":
            enqueue(c.connection, FILE_EXTRACTS, job.args, at=queue_time(c.connection) + 2 * SECOND)
        elif version and (version.rendition_state, version.state) == ("ready", State.DRAFT):
            filing.issue(c, version.id)


def _document(c: Change, paper: Row[Any]) -> int:
    """Return the extract's document, with a version for this paper."""
    item, vote = decision_in(paper.subject)
    own = {"session": paper.session, "item": item, "vote": vote}
    known = c.connection.execute(select(extracts).filter_by(**own)).first()
    if known and known.digest == paper.pdf:
        return int(known.document)
    name = f"{paper.notation.replace('/', '-')}.pdf"
    rendition = start_rendition(c.connection, paper.pdf, name, None)
    facts = {"title": paper.title, "number": paper.notation, "day": paper.day}
    document = known and c.connection.scalar(select(documents.c.id).filter_by(id=known.document))
    if document:
        c.update(documents, document, **facts)
        filing.add_version(c, document, rendition, text("vi", "annexes.extract_newer"))
    else:
        made = filing.Facts(session=paper.session, item=item, **facts)
        document, _ = filing.add_document(c, made, rendition)
    c.connection.execute(extracts.delete().filter_by(**own))
    c.connection.execute(extracts.insert().values(document=document, digest=paper.pdf, **own))
    return int(document)


FILE_EXTRACTS = JobKind("annexes.file_extracts", _file, quiet=True)
