"""Takes an item that is marked a state secret out of the changes and papers of the minutes."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import msgspec
from sqlalchemy import Row, select

from hub.catalogue import text
from office.documents.pipeline.erasure import FINISH_ERASING, ErasedFiles
from office.kit.changes import history
from office.kit.jobs import enqueue
from office.kit.redaction import redact_rows
from office.outgoing.operations import State, give_back
from office.outgoing.tables import outgoing
from office.record.minutes.queries import course_of, edition
from office.record.minutes.tables import editions, edits

if TYPE_CHECKING:
    from collections.abc import Collection

    from office.kit.changes import Change

BLANK = {"original": "", "text": "", "bold": [], "reason": "", "holds": False}
BLANK |= {"runs": [], "inset": None}


def forget(tx: Change, session: int, items: Collection[str]) -> None:
    """Call it inside the change that marks the items, with their parts."""
    # The line of a vote on a list names drafts of other items.
    own = edits.c.item.in_(items) | edits.c.key.startswith("list:")
    ids = tx.connection.scalars(select(edits.c.id).filter_by(session=session).where(own)).all()
    struck = redact_rows(tx, edits.c.id, ids, **BLANK) if ids else set()
    files = [
        value
        for paper in course_of(tx.connection, session).papers
        for value in _recall(tx, paper, items)
    ]
    if struck or files:
        enqueue(tx.connection, FINISH_ERASING, ErasedFiles(tuple(files)))


def _recall(tx: Change, paper: Row[Any], items: Collection[str]) -> list[str]:
    """Return the files to delete. Those of an issued paper stay: only its annulment ends it."""
    entries = edition(tx.connection, paper.id)
    left = [entry for entry in entries if entry.line.item not in items]
    if len(left) == len(entries):
        return []
    left = [entry for entry in left if not entry.line.key.startswith("list:")]
    own = editions.update().filter_by(paper=paper.id)
    tx.connection.execute(own.values(entries=msgspec.to_builtins(left), withheld=True))
    if paper.number:
        return []
    versions = [revision.after or {} for revision in history(tx.connection, outgoing, paper.id)]
    redact_rows(tx, outgoing.c.id, [paper.id], pdf=None, docx=None)
    if paper.state != State.RETURNED:
        give_back(tx, paper.id, text("vi", "minutes.recalled"))
    return sorted(
        {str(version[kind]) for version in versions for kind in ("pdf", "docx") if version[kind]}
    )
