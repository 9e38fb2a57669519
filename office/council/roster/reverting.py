"""Restore from the log what the end of a term or mandate took from the roster."""

from datetime import date

from sqlalchemy import Connection, Table, select

from office.council.roster.tables import Mandate, details, mandates, terms
from office.kit.changes import Change, Revision, history, revisions
from office.kit.database.rows import Values
from office.kit.rights.tables import deputy, post, suspension

_TABLES = {table.name: table for table in (terms, mandates, details, post, deputy, suspension)}


def take_back_departure(tx: Change, mandate: Mandate, term_end: date | None) -> None:
    """Restore the posts, deputies, suspensions and details that a mandate's end cut or deleted."""
    for logged in reversed(history(tx.connection, mandates, mandate.id)):
        if not (logged.before and logged.after):
            return
        if logged.before["last_day"] == logged.after["last_day"]:
            continue
        for revision in reversed(_ended_with(tx.connection, logged.change, mandate)):
            take_back(tx, revision)
        if logged.before["last_day"] in (None, term_end):
            return


def _ended_with(connection: Connection, change: int, mandate: Mandate) -> list[Revision]:
    """Return a change's revisions that end a delegate's rows. An import's has others too."""
    ending = [
        (revision, before)
        for revision in revisions(connection, change)
        if (before := revision.before) and revision.table != mandates.name
        if not revision.after or revision.after.get("last_day") != before.get("last_day")
    ]
    posts = {
        revision.id
        for revision, before in ending
        if revision.table == post.name and before["person"] == mandate.person
    }
    owners = {
        post.name: ("id", posts),
        deputy.name: ("post", posts),
        suspension.name: ("person", {mandate.person}),
        details.name: ("mandate", {mandate.id}),
    }
    return [
        revision
        for revision, before in ending
        if (owner := owners.get(revision.table)) and before[owner[0]] in owner[1]
    ]


def take_back(tx: Change, revision: Revision) -> None:
    """Restore what a revision changed or deleted, unless somebody has changed the same since."""
    table, before, after = _TABLES.get(revision.table), revision.before, revision.after
    if table is None or before is None:
        return
    if after is None:
        is_back = tx.connection.scalar(select(table.c.id).filter_by(id=revision.id))
        if not is_back and _has_parents(tx.connection, table, before):
            tx.insert(table, **before)
        return
    changed = [column for column in before if before[column] != after[column]]
    as_left = {column: after[column] for column in changed}
    if tx.connection.scalar(select(table.c.id).filter_by(id=revision.id, **as_left)):
        tx.update(table, revision.id, **{column: before[column] for column in changed})


def _has_parents(connection: Connection, table: Table, row: Values) -> bool:
    return all(
        connection.scalar(select(key.column).where(key.column == row[key.parent.name]))
        for key in table.foreign_keys
    )
