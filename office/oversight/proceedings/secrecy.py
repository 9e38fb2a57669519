"""Takes an item that is marked a state secret out of a body's papers, tasks and promises."""

from collections.abc import Collection

from sqlalchemy import select

from office.casework.tasks.giving.secrecy import forget
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import RenditionArgs
from office.kit.redaction import redact_rows
from office.oversight.proceedings.appraisals import withdraw_copy
from office.oversight.proceedings.issuing import withdraw
from office.oversight.proceedings.papers import Kind, MeetingEdition, MeetingPaperKey, list_editions
from office.oversight.proceedings.preparation import plan_subject
from office.oversight.proceedings.tables import AppraisalLink, duties, editions, edits, targets
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.secrecy import files_of, withhold_editions, withhold_paper
from office.papers.paperwork.store import erase_texts
from office.sessions.documents.pipeline.erasure import erase
from office.sessions.documents.pipeline.traces import NO_NAME
from office.sessions.documents.tables import documents, renditions, versions


def made_secret(tx: Change, session: int, items: Collection[str]) -> None:
    """Erase the items that have become secret from a meeting's papers, tasks and promises.

    If they are a council's items, do the same for the committees' items that appraised them.
    """
    _forget_items(tx, session, items)
    linked = select(targets).filter_by(plenary=session).where(targets.c.draft.in_(items))
    for target in fetch_all(tx.connection, AppraisalLink, linked):
        _forget_items(tx, target.session, [target.item])
        tx.delete(targets, target.id)


def _forget_items(tx: Change, session: int, items: Collection[str]) -> None:
    """Erase the edits and duties on these items, and withhold each edition that names one."""
    connection = tx.connection
    withhold_paper(tx, plan_subject(session))  # a hearing's plan names every item
    connection.execute(edits.delete().filter_by(session=session).where(edits.c.item.in_(items)))
    submitted = list_editions(connection, outgoing.c.session == session)
    affected = [MeetingPaperKey(session, kind) for kind in Kind]
    affected += [MeetingPaperKey(session, Kind.APPRAISAL, item) for item in items]
    corrections = [paper.subject_after(edition.id) for paper in affected for edition in submitted]
    erase_texts(tx, [*(paper.subject for paper in affected), *corrections])  # as finished in Word
    ids = [edition.id for edition in submitted]
    on_secret_items = duties.c.paper.in_(ids) & duties.c.item.in_(items)
    deletion = duties.delete().where(on_secret_items).returning(duties.c.subject)
    if subjects := connection.scalars(deletion).all():
        withdraw(tx, subjects)
        forget(tx, subjects)
    for edition in submitted:
        if any(line.get("item") in items for line in edition.lines):
            _withhold(tx, edition)


def _withhold(tx: Change, paper: MeetingEdition) -> None:
    """Withhold an edition, and erase its lines and its copies among the documents."""
    tx.connection.execute(editions.update().filter_by(paper=paper.id).values(lines=[]))
    if paper.item:  # its title names the item
        redact_rows(tx, outgoing.c.id, [paper.id], title=NO_NAME)
    _erase_copies(tx, paper)
    withhold_editions(tx, [paper.id])


def _erase_copies(tx: Change, paper: MeetingEdition) -> None:
    """Erase every document that was made from one of an edition's files."""
    from_its_files = renditions.c.source.in_(files_of(tx.connection, [paper.id]))
    copies = select(versions).join(renditions).where(from_its_files)
    for version in tx.connection.execute(copies).all():
        redact_rows(tx, documents.c.id, [version.document], title=NO_NAME)
        enqueue(tx.connection, ERASE, RenditionArgs(version.rendition))
    withdraw_copy(tx, paper.id)


def _erase(job: Job[RenditionArgs]) -> None:
    erase(job.office, job.settings, job.args.rendition)


ERASE = JobKind("proceedings.erasing", _erase, args=RenditionArgs, attempts=30)
