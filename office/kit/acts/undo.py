"""Summarize and undo a form action."""

from collections.abc import Callable
from typing import NamedTuple

from sqlalchemy import Connection, Table, func, select

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.acts.idempotency import run_idempotent
from office.kit.acts.tables import action_batches
from office.kit.changes import Change, Revision
from office.kit.database.tables import changed_rows, changes


class ActionSummary(NamedTuple):
    """What an action did to how many rows. `act` is the key of its submission."""

    act: str
    verb: str  # added, changed, deleted or undone
    rows: int


def undoable_changes(connection: Connection, key: str, person: str) -> list[int]:
    """Return the ids of the changes made by a person's action and not undone, newest first."""
    undone = select(changes.c.undoes).where(changes.c.undoes.is_not(None)).correlate(None)
    logged = select(changes.c.id).join(action_batches, action_batches.c.change == changes.c.id)
    query = logged.where(
        action_batches.c.act == key, changes.c.actor == person, changes.c.id.not_in(undone)
    )
    return list(connection.scalars(query.order_by(changes.c.id.desc()))) if key.isalnum() else []


def undo_action(
    request: PageRequest,
    *tables: Table,
    then: Callable[[Change, list[Revision]], None] | None = None,
) -> None:
    """Undo the action named in the form. Raise UserError if it touched any other table.

    `then` is called with the revisions of each change that was undone.
    """

    def undo(tx: Change) -> bool:
        key, allowed = request.form.get("undo", ""), {table.name for table in tables}
        for change_id in undoable_changes(tx.connection, key, request.session.person):
            undone = tx.undo(change_id)
            if {revision.table for revision in undone} - allowed:
                raise UserError("data.not_yours")
            if then:
                then(tx, undone)
        return True

    run_idempotent(request, undo)


def get_action_summary(
    connection: Connection, request: PageRequest, table: Table
) -> ActionSummary | None:
    """Summarize what the action named by `?done=` did to a table.

    Return None if it is not the user's, has been undone, or did not touch the table.
    """
    key = request.query.get("done", "")
    if not (change_ids := undoable_changes(connection, key, request.session.person)):
        return None
    columns = changed_rows.c
    counts = (
        func.count(columns.row_id.distinct()),
        func.count(columns.after),
        func.count(changes.c.undoes),
    )
    rows, after, undoes, added = connection.execute(
        select(*counts, func.count().filter(columns.before.is_(None)))
        .select_from(changed_rows.join(changes))
        .where(changes.c.id.in_(change_ids), changed_rows.c.table_name == table.name)
    ).one()
    # A row that was added and then linked to another counts once, as added.
    return ActionSummary(key, change_verb(added < rows, after, undoes), rows) if rows else None


def change_verb(before: object, after: object, undoes: object) -> str:
    """Return the word for a change: undone, deleted, changed or added.

    Only the truth of the arguments counts: whether there was a row before and after the change, and
    whether it undid another.
    """
    if undoes:
        return "undone"
    if not after:
        return "deleted"
    return "changed" if before else "added"
