"""Erases a consultation whose draft turns out to be a state secret. Its comments quote it."""

from collections.abc import Collection

from sqlalchemy import ColumnElement, select

from db.engine import chunked
from hub.catalogue import text
from office.kit.changes import Change
from office.kit.jobs import enqueue
from office.kit.jobs.args import FilesArgs
from office.papers.paperwork.secrecy import ERASE
from office.public.consultations.queries import WITH_DRAFT
from office.public.consultations.tables import answers, comments, consultations, texts
from office.public.submissions.retention import erase_content
from office.sessions.documents.access import NOT_SECRET, SHELF
from office.sessions.documents.operations import move
from office.sessions.documents.rules import State
from office.sessions.documents.tables import documents, renditions, versions


def on_made_secret(tx: Change, session: int, items: Collection[str]) -> None:
    _erase_where(tx, (documents.c.session == session) & documents.c.item.in_(items))


def on_erased(tx: Change) -> None:
    """Erase the consultations whose draft or summary was erased.

    The comments go with an erased summary too, since it was made of them.
    """
    erased = select(versions.c.id).select_from(SHELF).where(renditions.c.state == "erased")
    _erase_where(tx, ~NOT_SECRET | consultations.c.summary.in_(erased.correlate(None)))


def _erase_where(tx: Change, condition: ColumnElement[bool]) -> None:
    """Erase the text, comments and answers of some consultations, and withdraw their summaries."""
    query = select(*consultations.c["id", "summary"], texts.c.summary_docx).select_from(WITH_DRAFT)
    for row in tx.connection.execute(query.where(condition)).all():
        id, docx = row.id, row.summary_docx
        sent = tx.connection.scalars(select(comments.c.submission).filter_by(consultation=id))
        for some in chunked(list(filter(None, sent))):
            erase_content(tx.connection, some, tx.now)
        tx.connection.execute(comments.delete().filter_by(consultation=id))
        tx.connection.execute(answers.delete().filter_by(consultation=id))
        tx.connection.execute(texts.delete().filter_by(id=id))
        _withdraw_summaries(tx, row.summary)
        enqueue(tx.connection, ERASE, FilesArgs((docx,) if docx else ()))


def _withdraw_summaries(tx: Change, summary: int | None) -> None:
    """Withdraw every issued version of the document to which version `summary` belongs."""
    document = tx.connection.scalar(select(versions.c.document).filter_by(id=summary))
    issued = select(versions.c.id).filter_by(document=document, state=State.ISSUED)
    for version in tx.connection.scalars(issued).all():
        move(tx, version, State.WITHDRAWN, text("vi", "consultations.status_taken_off"))
