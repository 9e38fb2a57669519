"""Withholds a paper that tells of an item which has become a state secret."""

from sqlalchemy import Connection, select

from office.documents.pipeline.erasure import FINISH_ERASING, ErasedFiles
from office.kit.changes import Change, history
from office.kit.jobs import enqueue
from office.kit.redaction import redact_rows
from office.outgoing.tables import outgoing
from office.paperwork.drafts import say
from office.paperwork.store import (
    Edition,
    erase_texts,
    load_editions,
    with_corrections,
    withdraw_paper,
)
from office.paperwork.tables import withheld

WITHHELD = select(withheld.c.paper)


def is_withheld(connection: Connection, edition: Edition) -> bool:
    query = WITHHELD.filter_by(paper=edition.id)
    return edition.stands and connection.scalar(query) is not None


def withhold_paper(tx: Change, subject: str) -> None:
    """Erase its words and its unnumbered files. A numbered edition stays, and nobody gets it."""
    connection = tx.connection
    erase_texts(tx, [subject])
    withdraw_paper(tx, subject, say("minutes.recalled"))
    own = outgoing.c.subject.in_(with_corrections(connection, [subject]))
    for edition in load_editions(connection, own, outgoing.c.id.not_in(WITHHELD)):
        connection.execute(withheld.insert().values(paper=edition.id))
        if edition.number:
            continue
        rows = [revision.after or {} for revision in history(connection, outgoing, edition.id)]
        files = {str(row[kind]) for row in rows for kind in ("pdf", "docx") if row[kind]}
        redact_rows(tx, outgoing.c.id, [edition.id], pdf=None, docx=None)
        enqueue(connection, FINISH_ERASING, ErasedFiles(tuple(sorted(files))))
