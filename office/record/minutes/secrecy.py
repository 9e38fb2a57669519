"""Takes an item that is marked a state secret out of the changes and papers of the minutes."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import msgspec
from sqlalchemy import Row, select

from hub.catalogue import text
from office.documents.pipeline.erasing import FINISH_ERASING
from office.kit.changes import history
from office.kit.jobs import enqueue
from office.kit.striking import strike
from office.outgoing.flow import State, give_back
from office.outgoing.tables import outgoing
from office.record.minutes.records import course_of, edition
from office.record.minutes.tables import editions, edits

if TYPE_CHECKING:
    from collections.abc import Collection

    from office.kit.changes import Change

BLANK = {"original": "", "text": "", "bold": [], "reason": "", "holds": False}
BLANK |= {"runs": [], "inset": None}


def forget(c: Change, session: int, items: Collection[str]) -> None:
    """Call it inside the change that marks the items, with their parts."""
    # The line of a vote on a list names drafts of other items.
    own = edits.c.item.in_(items) | edits.c.key.startswith("list:")
    ids = c.connection.scalars(select(edits.c.id).filter_by(session=session).where(own)).all()
    struck = strike(c, edits.c.id, ids, **BLANK) if ids else set()
    files = [it for one in course_of(c.connection, session).papers for it in _recall(c, one, items)]
    if struck or files:
        enqueue(c.connection, FINISH_ERASING, {"whole": files, "pictures": []})


def _recall(c: Change, paper: Row[Any], items: Collection[str]) -> list[str]:
    """Return the files to delete. Those of an issued paper stay: only its annulment ends it."""
    entries = edition(c.connection, paper.id)
    left = [one for one in entries if one.line.item not in items]
    if len(left) == len(entries):
        return []
    left = [one for one in left if not one.line.key.startswith("list:")]
    own = editions.update().filter_by(paper=paper.id)
    c.connection.execute(own.values(entries=msgspec.to_builtins(left), withheld=True))
    if paper.number:
        return []
    versions = [one.after or {} for one in history(c.connection, outgoing, paper.id)]
    strike(c, outgoing.c.id, [paper.id], pdf=None, docx=None)
    if paper.state != State.RETURNED:
        give_back(c, paper.id, text("vi", "minutes.recalled"))
    return sorted({str(one[kind]) for one in versions for kind in ("pdf", "docx") if one[kind]})
