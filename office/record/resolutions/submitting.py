"""Submits resolutions for certification, and files the issued one in its item's dossier."""

from __future__ import annotations

import io
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.auth.audit import By
from hub.catalogue import text
from hub.meeting.base import SECOND
from office.documents import filing
from office.documents.pipeline import start_rendition
from office.documents.rules import Kind, State
from office.documents.tables import recipients, versions
from office.kit.changes import Change, change
from office.kit.files.content import save_file
from office.kit.jobs import Job, JobKind, Outcome, enqueue
from office.kit.jobs.queue import queue_time
from office.kit.search.index import index
from office.official.files import official_docx, official_pdf
from office.outgoing import flow
from office.outgoing.flow import Submission, submit
from office.outgoing.series import NORMATIVE, RESOLUTION
from office.record.resolutions import sources
from office.record.resolutions.following import account_of, follow_soon
from office.record.resolutions.records import HUB, keep_text, list_path, rows_where, subject_of
from office.record.resolutions.resolution import Resolution, resolutions_of
from office.record.resolutions.tables import resolutions, texts

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row

    from office.record.account import Account


def submit_items(job: Job, account: Account, items: list[str], by: By) -> int:
    """Submit those of some items that are ready; return how many of them are locked by now."""
    locked = 0
    for done, item in enumerate(items):
        job.progress(done, len(items))
        with job.office.connect() as connection:
            one = _now(connection, account, item)
        if one and (one.locked or (one.may_be_submitted and _submit(job, one, by))):
            locked += 1
    return locked


def _now(connection: Connection, account: Account, item: str) -> Resolution | None:
    return next((one for one in resolutions_of(connection, account) if one.item == item), None)


def _submit(job: Job, one: Resolution, by: By) -> bool:
    official, session = one.official(job.now), one.account.session
    made = (io.BytesIO(make(official)) for make in (official_pdf, official_docx))
    pdf, docx = (save_file(job.office, job.settings, content, job.now) for content in made)
    paper = Submission(
        subject=subject_of(session, one.item),
        series=NORMATIVE if one.normative else RESOLUTION,
        # Register, notices and mail tell this title to people outside the closed sitting.
        title=text("vi", "resolutions.closed_title") if one.withheld else full_title(one.title),
        place=official.place,
        link=list_path(session) if one.withheld else one.path,
        pdf=pdf,
        docx=docx,
        signers=official.signers,
        session=session,
        head=one.account.export.head.digest,
        recipients=official.recipients,
    )
    return _lock(job, one, by, paper)


def _lock(job: Job, one: Resolution, by: By, paper: Submission) -> bool:
    with change(job.office, by, job.now) as c:
        job.require_lease(c.connection)
        again = _now(c.connection, one.account, one.item)
        if not (again and again.row and again.row == one.row):  # changed while it was typeset
            return False
        kept = {"normative": one.normative, "effective": one.effective}
        stands = {"paper": submit(c, paper, by.actor), "submitted_on": one.decided.basis}
        c.update(resolutions, again.row.id, **kept, **stands, recipients=one.recipients)
        keep_text(c.connection, again.row.id, locked=one.official(job.now))
    return True


def full_title(title: str) -> str:
    return text("vi", "resolutions.full_title", title=title[:1].lower() + title[1:])


def _submit_all(job: Job) -> Outcome:
    session, items = job.args["session"], job.args["items"]
    count = submit_items(job, account_of(job), items, By(job.owner or "", job.args["address"]))
    with change(job.office, HUB, job.now) as c:
        follow_soon(c.connection, session)  # a vote may have been annulled meanwhile
    key = "resolutions.submitted" if count == len(items) else "resolutions.submitted_some"
    return Outcome(key, {"count": count, "left": len(items) - count}, link=list_path(session))


def issued(c: Change, paper: Row[Any]) -> None:
    """Let an issued resolution be found, and queue its filing."""
    for row in rows_where(c.connection, resolutions.c.paper == paper.id):
        keep_text(c.connection, row.id, notation=paper.notation, day=paper.day)
        if row.withheld:
            continue
        index(c.connection, texts, row.id)
        c.update(resolutions, row.id, document=None)
        enqueue(c.connection, FILE, {"resolution": row.id})


def _file(job: Job) -> None:
    """File the signed PDF; once it has its pages, issue it to those who had the draft."""
    with change(job.office, HUB, job.now) as c:
        job.require_lease(c.connection)
        rows = rows_where(c.connection, resolutions.c.id == job.args["resolution"])
        if not rows or not rows[0].pdf:  # it has been forgotten as a secret
            return
        if rows[0].state != flow.State.ISSUED:  # annulled before it was filed
            return
        document = rows[0].document or _add_document(c, rows[0])
        first = select(versions.c.id).filter_by(document=document, number=1)
        version = sources.version_of(c.connection, c.connection.scalar(first))
        if version and version.rendition_state == "working":
            enqueue(c.connection, FILE, job.args, at=queue_time(c.connection) + 2 * SECOND)
        elif version and (version.rendition_state, version.state) == ("ready", State.DRAFT):
            filing.issue(c, version.id)


def _add_document(c: Change, row: Row[Any]) -> int:
    name = f"{row.notation.replace('/', '-')}.pdf"
    facts = filing.Facts(
        session=row.session,
        item=row.item,
        kind=Kind.RESOLUTION,
        title=row.title,
        number=row.notation,
        day=row.day,
        body=row.locked["council"],
    )
    document, _ = filing.add_document(c, facts, start_rendition(c.connection, row.pdf, name, None))
    draft = sources.version_of(c.connection, row.version)
    if draft and not draft.to_all:
        named = select(recipients.c.person).filter_by(document=draft.document)
        filing.address(c, document, c.connection.scalars(named).all())
    c.update(resolutions, row.id, document=document)
    return document


SUBMIT = JobKind("resolutions.submitting", _submit_all)
FILE = JobKind("resolutions.filing", _file)
