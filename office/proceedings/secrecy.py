"""Takes an item that is marked a state secret out of a body's papers, tasks and promises."""

from collections.abc import Collection
from typing import Any

from sqlalchemy import Row, select

from office.documents.pipeline.erasure import erase
from office.documents.pipeline.traces import NO_NAME
from office.documents.tables import documents, renditions, versions
from office.kit.changes import Change
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import RenditionArgs
from office.kit.redaction import redact_rows
from office.outgoing.tables import outgoing
from office.paperwork.secrecy import files_of, withhold_editions, withhold_paper
from office.paperwork.store import erase_texts
from office.proceedings.appraisals import withdraw_copy
from office.proceedings.issuing import withdraw
from office.proceedings.papers import EDITIONS, Kind, Paper
from office.proceedings.preparation import plan_subject
from office.proceedings.tables import duties, editions, edits, targets
from office.tasks.giving.secrecy import forget


def made_secret(tx: Change, session: int, items: Collection[str]) -> None:
    """A secret draft of the council takes with it the papers on the items that appraised it."""
    _forget_items(tx, session, items)
    linked = select(targets).filter_by(plenary=session).where(targets.c.draft.in_(items))
    for target in tx.connection.execute(linked).all():
        _forget_items(tx, target.session, [target.item])
        tx.delete(targets, target.id)


def _forget_items(tx: Change, session: int, items: Collection[str]) -> None:
    connection = tx.connection
    withhold_paper(tx, plan_subject(session))  # a hearing's plan names every item
    connection.execute(edits.delete().filter_by(session=session).where(edits.c.item.in_(items)))
    papers = connection.execute(EDITIONS.where(outgoing.c.session == session)).all()
    told = [Paper(session, kind) for kind in Kind]
    told += [Paper(session, Kind.APPRAISAL, item) for item in items]
    corrections = [paper.subject_after(edition.id) for paper in told for edition in papers]
    erase_texts(tx, [*(paper.subject for paper in told), *corrections])  # as finished in Word
    own = duties.c.paper.in_([paper.id for paper in papers]) & duties.c.item.in_(items)
    if subjects := connection.scalars(duties.delete().where(own).returning(duties.c.subject)).all():
        withdraw(tx, subjects)
        forget(tx, subjects)
    for paper in papers:
        if any(line.get("item") in items for line in paper.lines):
            _withhold(tx, paper)


def _withhold(tx: Change, paper: Row[Any]) -> None:
    """Withhold an edition, and erase its lines and its copies among the documents."""
    tx.connection.execute(editions.update().filter_by(paper=paper.id).values(lines=[]))
    if paper.item:  # its title names the item
        redact_rows(tx, outgoing.c.id, [paper.id], title=NO_NAME)
    _erase_copies(tx, paper)
    withhold_editions(tx, [paper.id])


def _erase_copies(tx: Change, paper: Row[Any]) -> None:
    own = renditions.c.source.in_(files_of(tx.connection, [paper.id]))
    copies = select(versions).join(renditions).where(own)
    for version in tx.connection.execute(copies).all():
        redact_rows(tx, documents.c.id, [version.document], title=NO_NAME)
        enqueue(tx.connection, ERASE, RenditionArgs(version.rendition))
    withdraw_copy(tx, paper.id)


def _erase(job: Job[RenditionArgs]) -> None:
    erase(job.office, job.settings, job.args.rendition)


ERASE = JobKind("proceedings.erasing", _erase, args=RenditionArgs, attempts=30)
