"""Adds an incoming document's file to the library, and erases the act if that proves secret."""

from collections.abc import Collection
from io import BytesIO
from typing import Any

from sqlalchemy import Select, select
from starlette.responses import Response

from db.engine import write
from hub.web.requests import PageRequest
from office.casework.tasks.requests import PREFIX
from office.decisions.library.act_import.jobs import add_to_queue
from office.decisions.library.act_import.tables import WAITING, queued_files
from office.decisions.library.permissions import KEEP
from office.decisions.library.review import remove_act
from office.decisions.library.tables import other_texts
from office.decisions.record.life.rules import LIBRARY, entered_key
from office.decisions.record.life.tables import entered
from office.kit.changes import Change, history
from office.kit.database.records import fetch_all
from office.kit.files.tables import attachments
from office.kit.formats import parse_id
from office.kit.redaction import redact_rows
from office.kit.registry import erase_subjects
from office.kit.shortcuts import or_404
from office.kit.subjects import Subject
from office.oversight.legal_review.queries import FINDING, SUBMISSION, request_key
from office.oversight.legal_review.tables import findings
from office.papers.incoming.book import get_paper
from office.papers.incoming.tables import incoming
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.paperwork.secrecy import withhold_paper
from office.papers.registers.books import IN
from office.sessions.documents.intake.archives import UploadedFile
from office.sessions.documents.pipeline.traces import NO_NAME


def _files_of(paper: int) -> Select[Any]:
    attached = {"table_name": incoming.name, "row_id": str(paper), "removed_at": None}
    return select(attachments).filter_by(**attached).order_by(attachments.c.id)


def _origin(attachment: int) -> str:
    return f"attachment {attachment}"


def section(request: PageRequest, subject: str) -> dict[str, object] | None:
    """Return an incoming document's files, each with its entry in the import queue and its act.

    The document's page has checked that the user may read it.
    """
    if not request.user.may(KEEP.allowed):
        return None
    paper, files = Subject.parse(subject).id, []
    for file in request.db.execute(_files_of(paper)).all():
        # The queue first: a file that is read meanwhile then still has its act.
        queued = select(queued_files).filter_by(origin=_origin(file.id))
        entry = request.db.execute(queued).first()
        act = request.db.scalar(select(entered.c.id).filter_by(file=file.file).limit(1))
        files.append((file, entry, act and f"{LIBRARY}/{entered_key(act)}"))
    return {"page": f"{IN}/{paper}", "files": files} if files else None


def add_to_library(request: PageRequest) -> Response:
    """Queue one of an incoming document's files for the library.

    Both then share the stored file.
    """
    with write(request.site.office) as connection:
        paper = get_paper(connection, request).id
        chosen = _files_of(paper).filter_by(id=parse_id(request.form.get("file", "")))
        file = or_404(connection.execute(chosen).first())
        earlier = queued_files.delete().filter_by(origin=_origin(file.id))
        connection.execute(earlier.where(queued_files.c.state != WAITING))
        piece = UploadedFile(_origin(file.id), file.name, 0, BytesIO())
        add_to_queue(connection, request.acting_user, piece, file.file)
    return request.redirect(f"{IN}/{paper}")


def erase_acts(tx: Change, subjects: Collection[str]) -> None:
    """Erase the acts that were made from a secret incoming document's files, with their findings.

    The register has just deleted these attachments, in the same change.
    """
    if not any(subject.startswith("document:") for subject in subjects):
        return
    ids = [int(id) for id in tx.touched.get(attachments.name, ())]
    digests = {
        revision.after["file"]
        for id in ids
        for revision in history(tx.connection, attachments, id)
        if revision.after
    }
    queued = queued_files.c.origin.in_([_origin(id) for id in ids])
    tx.connection.execute(queued_files.delete().where(queued | queued_files.c.file.in_(digests)))
    tx.connection.execute(other_texts.delete().where(other_texts.c.file.in_(digests)))
    acts = tx.connection.scalars(select(entered.c.id).where(entered.c.file.in_(digests))).all()
    if acts:
        _erase_findings(tx, acts)
        redact_rows(tx, entered.c.id, acts, title=NO_NAME, file_name=NO_NAME)
    for act in acts:
        remove_act(tx, act)


def _erase_findings(tx: Change, acts: Collection[int]) -> None:
    """Blank and close the findings on some acts, and erase their papers and tasks."""
    for id in redact_rows(tx, findings.c.act, acts, passage="", grounds="", request=""):
        tx.update(findings, id, closed=NO_NAME)
        subject = f"{FINDING}:{id}"
        submissions = outgoing.c.subject.startswith(f"{SUBMISSION}:{id}-")
        query = select(outgoing).where((outgoing.c.subject == subject) | submissions)
        papers = fetch_all(tx.connection, OutgoingPaper, query)
        for paper in papers:
            withhold_paper(tx, paper.subject)
        tasks = [PREFIX + request_key(paper) for paper in papers]
        erase_subjects(tx, [subject, *(paper.subject for paper in papers), *tasks])
