"""Removes an item that is marked a state secret from the edits and papers of the minutes."""

from collections.abc import Collection

import msgspec
from sqlalchemy import select

from office.decisions.record.minutes.queries import load_history, submitted_entries
from office.decisions.record.minutes.tables import editions, edits
from office.kit.changes import Change
from office.kit.jobs import enqueue
from office.kit.redaction import redact_rows
from office.papers.paperwork.secrecy import withhold_editions
from office.sessions.documents.pipeline.erasure import FINISH_ERASING, ErasedFiles

BLANK = {"original": "", "text": "", "bold": [], "reason": "", "holds": False}
BLANK |= {"runs": [], "inset": None}


def forget(tx: Change, session: int, items: Collection[str]) -> None:
    """Blank the edits on these agenda items, and hide the submitted papers that name them.

    The items' paragraphs are also removed from the stored copies of those papers. Call it inside
    the change that marks the items.
    """
    # The paragraph of a vote on a list names drafts of other items.
    of_items = edits.c.item.in_(items) | edits.c.key.startswith("list:")
    ids = tx.connection.scalars(select(edits.c.id).filter_by(session=session).where(of_items)).all()
    if ids and redact_rows(tx, edits.c.id, ids, **BLANK):
        enqueue(tx.connection, FINISH_ERASING, ErasedFiles(()))
    for paper in load_history(tx.connection, session).papers:
        entries = submitted_entries(tx.connection, paper.id)
        left = [entry for entry in entries if entry.paragraph.item not in items]
        if len(left) < len(entries):
            left = [entry for entry in left if not entry.paragraph.key.startswith("list:")]
            statement = editions.update().filter_by(paper=paper.id)
            tx.connection.execute(statement.values(entries=msgspec.to_builtins(left)))
            withhold_editions(tx, [paper.id])
