"""Issues a paper that was signed in ink with its scan, and replaces a wrong scan.

An upload that is the paper's own PDF with digital signatures goes to the hook `SIGNED_UPLOAD`.

An upload's `finding` is what `_screen` returned for it.
"""

from collections.abc import Callable
from enum import StrEnum, auto
from functools import lru_cache
from typing import IO

from sqlalchemy import ColumnElement, select

from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.settings import Settings
from office.kit.changes import Change, change
from office.kit.files.attachments import attach_upload
from office.kit.files.content import read_stored_file
from office.kit.files.tables import StoredUpload, attachments, files
from office.kit.files.upload_jobs import ReceivedFile, upload_job
from office.kit.hooks import Hook
from office.kit.jobs import Job, JobKind, Outcome, enqueue
from office.kit.jobs.args import PaperArgs
from office.kit.jobs.queue import queue_time
from office.kit.registry import implementations_of
from office.papers.outgoing.operations import State, check_issuing, issue_scan
from office.papers.outgoing.queries import ON_SECRET_ITEM, not_withheld
from office.papers.outgoing.sending import send_as_ticked
from office.papers.outgoing.store import find_paper
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.outgoing.wrong_scan import screen_scan
from office.sessions.documents import operations as dossiers
from office.sessions.documents import rules
from office.sessions.documents.access import select_versions
from office.sessions.documents.pipeline.erasure import HUB
from office.sessions.documents.pipeline.queue import start_rendition
from office.sessions.documents.tables import documents, renditions, versions
from office.text.official.files import is_own_pdf

UNSEALED = (State.SIGNING, State.SIGNED, State.NUMBERED)
MAX_TYPESET_BYTES = 64 * 2**20  # a larger PDF is a scan, and is not read into memory
ENCLOSURE = "outgoing.signed_other"  # another signed paper may go with this one

# Called with a waiting paper and a signed PDF that was uploaded to it; it may refuse. Returns the
# step that takes its signatures, or None for a file that is no paper of ours.
SIGNED_UPLOAD: Hook[Callable[[Job, OutgoingPaper, bytes], Callable[[Change], Outcome] | None]] = (
    Hook()
)


class Purpose(StrEnum):
    """Why a file is uploaded to a paper. Any other file is only attached."""

    ISSUE = auto()
    REPLACE = auto()


def is_typeset(settings: Settings, digest: str, size: int) -> bool:
    """Return whether a stored PDF was made by this software, and so is no signed scan."""
    return size <= MAX_TYPESET_BYTES and _is_typeset(settings, digest)


@lru_cache(maxsize=64)
def _is_typeset(settings: Settings, digest: str) -> bool:
    return is_own_pdf(read_stored_file(settings, digest))


def issue_attached(tx: Change, settings: Settings, paper: int, notation: str) -> None:
    """Issue a numbered paper with the PDF that was attached last."""
    pdfs = select(files).join(attachments).where(_attached_to(paper), files.c.type == "pdf")
    if not (scan := tx.connection.execute(pdfs.order_by(attachments.c.id.desc())).first()):
        raise UserError("outgoing.scan_needed", number=notation)
    if is_typeset(settings, scan.digest, scan.size):
        raise UserError("outgoing.scan_unsigned")
    issue_scan(tx, paper, scan.digest)


def _screen(job: Job, upload: StoredUpload, whole: IO[bytes], type: str) -> object:
    """Examine an upload before it is stored.

    Return the step that takes its digital signatures, or the UserError that says why it is only
    attached, or None.
    """
    finding = screen_scan(job, upload, whole, type)
    waiting = outgoing.c.state.in_(UNSEALED), outgoing.c.pdf.is_not(None)
    with job.office.connect() as connection:
        paper = find_paper(
            connection, upload.args["id"], ~ON_SECRET_ITEM, *not_withheld(), *waiting
        )
    try:
        if paper:
            check_issuing(job.office, job.settings, paper)
    except UserError as error:
        return error
    hook = next(iter(implementations_of(SIGNED_UPLOAD)), None)
    if not (paper and hook and type == "pdf" and upload.size <= MAX_TYPESET_BYTES):
        return finding
    whole.seek(0)
    if b"/ByteRange" not in (pdf := whole.read()):
        return finding
    try:
        return hook(job, paper, pdf) or finding
    except UserError as error:
        if error.reason == "signing.upload_other" and paper.state != State.NUMBERED:
            return UserError(ENCLOSURE)
        raise


def _store_upload(tx: Change, file: ReceivedFile) -> Outcome:
    """Take the upload's signatures if `_screen` found any, or else attach it to the paper."""
    outcome: Outcome = file.finding(tx) if callable(file.finding) else attach_upload(tx, file)
    return outcome


def _use_upload(tx: Change, settings: Settings, file: ReceivedFile) -> None:
    """Issue the paper with an upload, or replace its scan. A refused file stays attached."""
    purpose = file.args.get("purpose")
    if isinstance(file.finding, UserError) and file.finding.reason == ENCLOSURE:
        raise file.finding
    if purpose not in tuple(Purpose) or callable(file.finding):
        return
    paper = find_paper(tx.connection, file.args["id"], ~ON_SECRET_ITEM, *not_withheld())
    if paper is None:
        raise UserError("outgoing.scan_withheld")
    if file.type != "pdf":
        raise UserError("outgoing.scan_not_pdf")
    if paper.pdf == file.digest and paper.state == State.ISSUED:
        return
    if paper.pdf == file.digest or is_typeset(settings, file.digest, file.size):
        raise UserError("outgoing.scan_unsigned")
    same = select(outgoing.c.notation).filter_by(pdf=file.digest, state=State.ISSUED)
    # Two scans that were mixed up can be replaced in either order.
    if purpose == Purpose.ISSUE and (number := tx.connection.scalar(same)):
        raise UserError("outgoing.scan_of_other", number=number)
    if purpose == Purpose.ISSUE and isinstance(file.finding, UserError):
        raise file.finding
    if purpose == Purpose.ISSUE:
        issue_scan(tx, paper.id, file.digest)
        send_as_ticked(tx, settings, paper.id, file.args.get("ticks", ()))
    elif paper.state == State.ISSUED and paper.by_hand and paper.pdf:
        _replace_scan(tx, paper.id, paper.notation, paper.pdf, file.digest)
    else:
        raise UserError("outgoing.moved_on")


def _replace_scan(tx: Change, paper: int, notation: str, old: str, new: str) -> None:
    """Put a new scan in the old one's place, in the register and in the dossiers."""
    tx.update(outgoing, paper, pdf=new)
    wrong = select(attachments.c.id).filter_by(file=old).where(_attached_to(paper))
    for attachment in tx.connection.scalars(wrong).all():
        tx.update(attachments, attachment, removed_at=tx.now)
    reason = text("vi", "outgoing.scan_replaced")
    copies = (renditions.c.source == old) & (documents.c.number == notation)
    not_withdrawn = versions.c.state != rules.State.WITHDRAWN
    for version in tx.connection.execute(select_versions(copies & not_withdrawn)).all():
        rendition = start_rendition(tx.connection, new, f"{notation.replace('/', '-')}.pdf", None)
        if version.state == rules.State.ISSUED:
            dossiers.move(tx, version.id, rules.State.WITHDRAWN, reason)
            dossiers.add_version(tx, version.document, rendition, reason)
            enqueue(tx.connection, FILE_SCAN, PaperArgs(paper))
        else:  # nobody has read it yet
            tx.update(versions, version.id, rendition=rendition)


def _file_scan(job: Job[PaperArgs]) -> None:
    """Issue the versions that `_replace_scan` added, once they have their pages."""
    scan = select(outgoing.c.pdf).filter_by(id=job.args.paper, state=State.ISSUED)
    added = renditions.c.source.in_(scan.where(*not_withheld())) & (
        versions.c.reason == text("vi", "outgoing.scan_replaced")
    )
    waiting = select_versions(added & (versions.c.state == rules.State.DRAFT))
    with change(job.office, HUB, job.now) as tx:
        job.require_lease(tx.connection)
        found = tx.connection.execute(waiting).all()
        for version in found:
            if version.rendition_state == "ready":
                dossiers.issue(tx, version.id)
        if any(version.rendition_state == "working" for version in found):
            enqueue(tx.connection, FILE_SCAN, job.args, at=queue_time(tx.connection) + 2 * SECOND)


def _attached_to(paper: int) -> ColumnElement[bool]:
    of_paper = (attachments.c.table_name == outgoing.name) & (attachments.c.row_id == str(paper))
    return of_paper & attachments.c.removed_at.is_(None)


RECEIVE = upload_job("outgoing.attach", _store_upload, _screen, then=_use_upload)
FILE_SCAN = JobKind("outgoing.filing_scan", _file_scan, args=PaperArgs, quiet=True)
