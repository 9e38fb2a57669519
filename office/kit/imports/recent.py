"""A user's latest imports, so that a mistake that is seen later can still be undone."""

from typing import NamedTuple

from sqlalchemy import Connection, select

from hub.web.requests import PageRequest
from office.kit.acts import submission_key, undoable_changes
from office.kit.acts.tables import action_batches

MOST_RECENT = 5


class RecentImport(NamedTuple):
    act: str  # the key of the form's submission
    at: int
    name: str


def remember_import(connection: Connection, request: PageRequest, kind: str, name: str) -> None:
    """Note on this submission's first batch which file it imports."""
    first = action_batches.update().filter_by(act=submission_key(request), number=0)
    note = {"imported": kind, "by": request.session.person, "name": name}
    connection.execute(first.values(result=note))


def recent_imports(request: PageRequest, kind: str) -> list[RecentImport]:
    """Return the user's latest imports of a kind that are not undone, newest first."""
    person, note = request.session.person, action_batches.c.result
    query = (
        select(action_batches.c.act, action_batches.c.at, note["name"].as_string())
        .where(note["imported"].as_string() == kind, note["by"].as_string() == person)
        .order_by(action_batches.c.at.desc(), action_batches.c.change.desc())
        .limit(MOST_RECENT)
    )
    imports = [RecentImport(*row) for row in request.db.execute(query)]
    return [entry for entry in imports if undoable_changes(request.db, entry.act, person)]
