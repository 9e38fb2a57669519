"""Forgets a resolution whose item or draft turns out to be a state secret. Its number stays."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import exists, select

from hub.catalogue import text
from office.documents.access import SHELF
from office.documents.pipeline.erasure import discard
from office.documents.pipeline.traces import NO_NAME, forget_name, overwrite_deleted
from office.documents.tables import documents, paper_items, renditions, versions
from office.kit.changes import history
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import FilesArgs
from office.kit.redaction import redact_rows
from office.kit.search.index import index
from office.outgoing.operations import State, give_back
from office.outgoing.tables import outgoing
from office.record.resolutions.store import rows_where, subject_of
from office.record.resolutions.tables import resolutions, texts

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import ColumnElement, Row

    from office.kit.changes import Change


def forget_secrets(tx: Change) -> None:
    """Forget each resolution whose item is marked, or whose draft or annex is marked or erased."""
    condition = exists().where(
        paper_items.c.session == resolutions.c.session, paper_items.c.item == resolutions.c.item
    )
    marked = exists().where(
        paper_items.c.session == documents.c.session, paper_items.c.item == documents.c.item
    )
    gone = select(versions.c.id).select_from(SHELF).where(marked | (renditions.c.state == "erased"))
    voted = texts.c.voted["version"].as_integer()
    for row in rows_where(tx.connection, condition | texts.c.version.in_(gone) | voted.in_(gone)):
        forget(tx, row)
    lost = set(map(tuple, tx.connection.execute(gone.add_columns(versions.c.added_at))))
    for row in rows_where(tx.connection, texts.c.annexes.is_not(None)) if lost else ():
        if any((annex["version"], annex["added_at"]) in lost for annex in row.annexes):
            forget(tx, row)


def forget_items(tx: Change, session: int, items: Collection[str]) -> None:
    """Forget the resolutions of an item that is marked, and of its parts."""
    own = (resolutions.c.session == session) & resolutions.c.item.in_(items)
    for row in rows_where(tx.connection, own):
        forget(tx, row)
    forget_secrets(tx)


def forget(tx: Change, row: Row[Any]) -> None:
    """Delete its words, and the title and files of each edition that was submitted."""
    tx.connection.execute(texts.delete().filter_by(id=row.id))
    index(tx.connection, texts, row.id)
    forget_papers(tx, outgoing.c.subject == subject_of(row.session, row.item))


def forget_papers(tx: Change, which: ColumnElement[bool]) -> None:
    """Delete the titles and files of outgoing papers, and take back those on their way."""
    papers = tx.connection.execute(select(outgoing).where(which)).all()
    past = [
        revision.after or {}
        for paper in papers
        for revision in history(tx.connection, outgoing, paper.id)
    ]
    digests = {was[name] for was in past for name in ("pdf", "docx") if was.get(name)}
    for title in {paper.title for paper in papers} - {NO_NAME}:
        forget_name(tx.connection, title, None)
    blank = {"title": NO_NAME, "words": "", "note": "", "reason": "", "pdf": None, "docx": None}
    redact_rows(tx, outgoing.c.id, [paper.id for paper in papers], **blank)
    for paper in (row for row in papers if row.state in (State.SIGNING, State.SIGNED)):
        give_back(tx, paper.id, text("vi", "resolutions.became_secret"))
    enqueue(tx.connection, ERASE, FilesArgs(tuple(sorted(digests))))


def _erase(job: Job[FilesArgs]) -> None:
    """The signed file stays as long as the dossier holds it, which hides and erases it itself."""
    discard(job.office, job.settings, job.args.files)
    overwrite_deleted(job.office)


ERASE = JobKind("resolutions.erasing", _erase, args=FilesArgs, attempts=30)
