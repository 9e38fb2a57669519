"""Forgets a resolution whose item or draft turns out to be a state secret. Its number stays."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import exists, select

from hub.catalogue import text
from office.documents.access import SHELF
from office.documents.pipeline.erasing import discard
from office.documents.pipeline.traces import NO_NAME, forget_name, overwrite_deleted
from office.documents.tables import documents, paper_items, renditions, versions
from office.kit.changes import history
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.search.index import index
from office.kit.striking import strike
from office.outgoing.flow import State, give_back
from office.outgoing.tables import outgoing
from office.record.resolutions.records import rows_where, subject_of
from office.record.resolutions.tables import resolutions, texts

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import ColumnElement, Row

    from office.kit.changes import Change


def forget_secrets(c: Change) -> None:
    """Forget each resolution whose item is marked, or whose draft or annex is marked or erased."""
    own = exists().where(
        paper_items.c.session == resolutions.c.session, paper_items.c.item == resolutions.c.item
    )
    marked = exists().where(
        paper_items.c.session == documents.c.session, paper_items.c.item == documents.c.item
    )
    gone = select(versions.c.id).select_from(SHELF).where(marked | (renditions.c.state == "erased"))
    for row in rows_where(c.connection, own | texts.c.version.in_(gone)):
        forget(c, row)
    lost = set(map(tuple, c.connection.execute(gone.add_columns(versions.c.added_at))))
    for row in rows_where(c.connection, texts.c.annexes.is_not(None)) if lost else ():
        if any((one["version"], one["added_at"]) in lost for one in row.annexes):
            forget(c, row)


def forget_items(c: Change, session: int, items: Collection[str]) -> None:
    """Forget the resolutions of an item that is marked, and of its parts."""
    own = (resolutions.c.session == session) & resolutions.c.item.in_(items)
    for row in rows_where(c.connection, own):
        forget(c, row)
    forget_secrets(c)


def forget(c: Change, row: Row[Any]) -> None:
    """Delete its words, and the title and files of each edition that was submitted."""
    c.connection.execute(texts.delete().filter_by(id=row.id))
    index(c.connection, texts, row.id)
    forget_papers(c, outgoing.c.subject == subject_of(row.session, row.item))


def forget_papers(c: Change, which: ColumnElement[bool]) -> None:
    """Delete the titles and files of outgoing papers, and take back those on their way."""
    papers = c.connection.execute(select(outgoing).where(which)).all()
    past = [
        one.after or {} for paper in papers for one in history(c.connection, outgoing, paper.id)
    ]
    digests = {was[name] for was in past for name in ("pdf", "docx") if was.get(name)}
    for title in {paper.title for paper in papers} - {NO_NAME}:
        forget_name(c.connection, title, None)
    blank = {"title": NO_NAME, "words": "", "note": "", "reason": "", "pdf": None, "docx": None}
    strike(c, outgoing.c.id, [paper.id for paper in papers], **blank)
    for paper in (one for one in papers if one.state in (State.SIGNING, State.SIGNED)):
        give_back(c, paper.id, text("vi", "resolutions.became_secret"))
    enqueue(c.connection, ERASE, {"files": sorted(digests)})


def _erase(job: Job) -> None:
    """The signed file stays as long as the dossier holds it, which hides and erases it itself."""
    discard(job.office, job.settings, job.args["files"])
    overwrite_deleted(job.office)


ERASE = JobKind("resolutions.erasing", _erase, attempts=30)
