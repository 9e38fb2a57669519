"""Submits resolutions for certification, and files the issued one in its item's dossier."""

from collections.abc import Sequence

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.auth.audit import ActingUser
from hub.catalogue import text
from hub.clock import localtime
from office.decisions.record.account import Account
from office.decisions.record.resolutions import sources
from office.decisions.record.resolutions.erratum import erratum_subject
from office.decisions.record.resolutions.resolution import (
    VotedResolution,
    find_voted_resolution,
)
from office.decisions.record.resolutions.store import (
    HUB,
    ResolutionWithText,
    list_path,
    list_resolutions,
    store_text,
    subject_of,
)
from office.decisions.record.resolutions.sync import account_of, follow_soon
from office.decisions.record.resolutions.tables import resolutions, texts
from office.kit.changes import Change, change
from office.kit.database.rows import Values
from office.kit.jobs import Job, JobKind, Outcome, enqueue
from office.kit.jobs.queue import active_args
from office.kit.search.index import index
from office.papers.outgoing import operations as outgoing_operations
from office.papers.outgoing.reached import note_filed
from office.papers.outgoing.series import NORMATIVE, RESOLUTION
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.paperwork.corrections import replaced_edition
from office.papers.paperwork.store import withdraw_paper
from office.papers.paperwork.submitting import Typeset, submit_typeset, typesetting
from office.papers.paperwork.substitutes import store_reason
from office.sessions.documents import operations
from office.sessions.documents.filing import file_issued, issue_when_ready
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import recipients, versions
from office.text.official.document import Official
from office.text.official.texts import dated


class SubmitArgs(Struct, frozen=True):
    session: int
    items: tuple[str, ...]
    address: str


class FileArgs(Struct, frozen=True):
    resolution: int


def submit_items(job: Job, account: Account, items: Sequence[str], acting_user: ActingUser) -> int:
    """Submit those of these items that are ready, and return how many are locked by now."""
    locked, today = 0, localtime(job.now).date()
    for done, item in enumerate(items):
        job.progress(done, len(items))
        with job.office.connect() as connection:
            resolution = find_voted_resolution(connection, account, item, today)
        if resolution is None:
            continue
        if resolution.locked or (
            resolution.may_be_submitted and _submit(job, resolution, acting_user)
        ):
            locked += 1
    return locked


def _submit(job: Job, resolution: VotedResolution, acting_user: ActingUser) -> bool:
    """Typeset a resolution and submit it for signature. Return False if it changed meanwhile."""
    series = NORMATIVE if resolution.normative else RESOLUTION
    with (
        typesetting(job.office, job.settings, _printed(job, resolution), series) as files,
        change(job.office, acting_user, job.now) as tx,
    ):
        job.require_lease(tx.connection)
        again = find_voted_resolution(tx.connection, resolution.account, resolution.item)
        if not (again and again.row and again.row == resolution.row):
            return False  # changed while it was typeset
        details = {"normative": resolution.normative, "effective": resolution.effective}
        submitted = {
            "paper": _enter(tx, resolution, files),
            "submitted_on": resolution.decided.basis,
        }
        # The draft's own list is not copied, so that it follows a later draft.
        stored_recipients = (
            None
            if resolution.recipients == resolution.drafted.recipients
            else resolution.recipients
        )
        tx.update(resolutions, again.row.id, **details, **submitted, recipients=stored_recipients)
        store_text(tx.connection, again.row.id, locked=resolution.official(job.now))
    return True


def _printed(job: Job, resolution: VotedResolution) -> Official:
    """Return the paper to typeset. Its footer names an annulled number that it replaces."""
    official = replace(resolution.official(job.now), origin=resolution.origin)
    with job.office.connect() as connection:
        old = replaced_edition(connection, subject_of(resolution.account.session, resolution.item))
    if not (old and old.day):
        return official
    note = text("vi", "resolutions.reissued", number=old.notation, day=dated(old.day))
    return replace(official, mark=" · ".join(filter(None, (note, official.mark))))


def _enter(tx: Change, resolution: VotedResolution, files: Typeset) -> int:
    session, head = resolution.account.session, resolution.account.export.head.digest
    title, link = full_title(resolution.title), resolution.path
    if resolution.withheld:  # register, notices and mail reach people outside the closed sitting
        title, link = text("vi", "resolutions.closed_title"), list_path(session)
    subject = subject_of(session, resolution.item)
    id = submit_typeset(tx, files, subject, link, session=session, head=head, title=title)
    if not resolution.closed:  # its reason may reveal the closed sitting, and stays on its page
        store_reason(tx, id, resolution.substitute_reason)
    return id


def full_title(title: str) -> str:
    inline = title if title[1:2].isupper() else title[:1].lower() + title[1:]
    return text("vi", "resolutions.full_title", title=inline)


def _submit_all(job: Job[SubmitArgs]) -> Outcome:
    session, items = job.args.session, job.args.items
    count = submit_items(
        job, account_of(job, session), items, ActingUser(job.owner or "", job.args.address)
    )
    with change(job.office, HUB, job.now) as tx:
        follow_soon(tx.connection, session)  # a vote may have been annulled meanwhile
    key = "resolutions.submitted" if count == len(items) else "resolutions.submitted_some"
    return Outcome(key, {"count": count, "left": len(items) - count}, link=list_path(session))


def on_issued(tx: Change, paper: OutgoingPaper) -> None:
    """Add an issued resolution to the search, and queue its filing."""
    for row in list_resolutions(tx.connection, resolutions.c.paper == paper.id):
        store_text(tx.connection, row.id, notation=paper.notation, day=paper.day)
        if row.withheld:
            continue
        index(tx.connection, texts, row.id)
        tx.update(resolutions, row.id, document=None)
        enqueue(tx.connection, FILE, FileArgs(row.id))


def on_annulled(tx: Change, paper: OutgoingPaper) -> None:
    """Withdraw an annulled resolution's waiting correction.

    If the council has voted on it again since it was submitted, queue the job that updates it.
    """
    for row in list_resolutions(tx.connection, resolutions.c.paper == paper.id):
        withdraw_paper(tx, erratum_subject(paper.id), text("vi", "resolutions.erratum_needless"))
        if row.submitted_on != row.basis:
            store_text(tx.connection, row.id, basis="")
            follow_soon(tx.connection, row.session)


def is_filing(connection: Connection, session: int) -> bool:
    """Return whether an issued resolution is still on its way into the session's documents."""
    ids = [args.resolution for args in active_args(connection, FILE)]
    query = select(resolutions.c.id).filter_by(session=session).where(resolutions.c.id.in_(ids))
    return connection.scalar(query.limit(1)) is not None


def _file(job: Job[FileArgs]) -> None:
    """File the signed PDF; once it has its pages, issue it to those who had the draft."""
    with change(job.office, HUB, job.now) as tx:
        job.require_lease(tx.connection)
        rows = list_resolutions(tx.connection, resolutions.c.id == job.args.resolution)
        if not rows or not rows[0].pdf:  # it has been forgotten as a secret
            return
        if rows[0].state != outgoing_operations.State.ISSUED:  # annulled before it was filed
            return
        document = rows[0].document or _add_document(tx, rows[0])
        first = select(versions.c.id).filter_by(document=document, number=1)
        version = sources.version_of(tx.connection, tx.connection.scalar(first))
        if issue_when_ready(tx, version, FILE, job.args):
            assert rows[0].paper is not None, "its paper is issued"
            note_filed(tx, rows[0].paper, document)


def _add_document(tx: Change, row: ResolutionWithText) -> int:
    """File the signed PDF for the same readers as its draft, and return the document's id."""
    assert row.locked is not None, "an issued resolution has its submitted text"
    place: Values = {"session": row.session, "item": row.item}
    document, _ = file_issued(tx, row, **place, kind=Kind.RESOLUTION, body=row.locked["council"])
    draft = sources.version_of(tx.connection, row.version)
    if draft and not draft.to_all:
        query = select(recipients.c.person).filter_by(document=draft.document)
        operations.address(tx, document, tx.connection.scalars(query).all())
    tx.update(resolutions, row.id, document=document)
    return document


SUBMIT = JobKind("resolutions.submitting", _submit_all, args=SubmitArgs)
FILE = JobKind("resolutions.filing", _file, args=FileArgs)
