"""Files each signed and numbered extract in the dossier of its item."""

from sqlalchemy import select

from hub.catalogue import text
from office.decisions.record.annexes.certification import MINUTES, take_back
from office.decisions.record.annexes.extracts import SUBJECT, decision_in
from office.decisions.record.annexes.tables import extracts
from office.kit.changes import Change, change
from office.kit.database.records import fetch_first
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import PaperArgs
from office.papers.outgoing import operations as outgoing_operations
from office.papers.outgoing.store import find_paper
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.sessions.documents.access import select_versions
from office.sessions.documents.filing import file_issued, issue_when_ready
from office.sessions.documents.pipeline.erasure import HUB
from office.sessions.documents.tables import VersionDetails, documents, renditions


def on_issue(tx: Change, paper: OutgoingPaper) -> None:
    """Queue the filing of an issued extract. Issued minutes send back the unissued extracts."""
    if match := MINUTES.fullmatch(paper.subject):
        take_back(tx, int(match[1]))
    elif paper.subject.startswith(SUBJECT):
        enqueue(tx.connection, FILE_EXTRACTS, PaperArgs(paper.id))


def _file(job: Job[PaperArgs]) -> None:
    """File an extract's signed PDF, and issue it to the dossier's readers once converted."""
    with change(job.office, HUB, job.now) as tx:
        job.require_lease(tx.connection)
        is_issued = outgoing.c.state == outgoing_operations.State.ISSUED
        paper = find_paper(tx.connection, job.args.paper, is_issued)
        if paper is None or not paper.pdf:  # annulled, or forgotten as a secret
            return
        filed = (documents.c.id == _document(tx, paper)) & (renditions.c.source == paper.pdf)
        version = fetch_first(tx.connection, VersionDetails, select_versions(filed))
        issue_when_ready(tx, version, FILE_EXTRACTS, job.args)


def _document(tx: Change, paper: OutgoingPaper) -> int:
    """Return the id of the dossier's document for an extract.

    Unless this signed PDF is filed already, first file it as a version of that document.
    """
    item, vote = decision_in(paper.subject)
    identity = {"session": paper.session, "item": item, "vote": vote}
    existing = tx.connection.execute(select(extracts).filter_by(**identity)).first()
    if existing and existing.digest == paper.pdf:
        return int(existing.document)
    filed = select(documents.c.id).filter_by(id=existing.document if existing else None)
    document = tx.connection.scalar(filed)
    reason = text("vi", "annexes.extract_newer")
    assert paper.session is not None  # an extract is of one session's decision
    document, _ = file_issued(tx, paper, document, reason, session=paper.session, item=item)
    tx.connection.execute(extracts.delete().filter_by(**identity))
    tx.connection.execute(extracts.insert().values(document=document, digest=paper.pdf, **identity))
    return document


FILE_EXTRACTS = JobKind("annexes.file_extracts", _file, args=PaperArgs, quiet=True)
