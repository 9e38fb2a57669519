"""What an act did, for the strip that says so and offers to take it back."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import func, select

from hub.meeting.base import Refused
from office.kit.acts.once import act_once
from office.kit.acts.tables import portions
from office.kit.database.tables import changed_rows, changes

if TYPE_CHECKING:
    from sqlalchemy import Connection, Table

    from hub.web.asking import Ask
    from office.kit.changes import Change


class Done(NamedTuple):
    act: str
    verb: str  # added, changed, deleted or undone
    rows: int


def changes_of(connection: Connection, act: str, person: str) -> list[int]:
    """Return the changes of a person's act that still stand, the latest first."""
    undone = select(changes.c.undoes).where(changes.c.undoes.is_not(None)).correlate(None)
    made = select(changes.c.id).join(portions, portions.c.change == changes.c.id)
    own = made.where(portions.c.act == act, changes.c.actor == person, changes.c.id.not_in(undone))
    return list(connection.scalars(own.order_by(changes.c.id.desc()))) if act.isalnum() else []


def undo_within(ask: Ask, *tables: Table) -> None:
    """Take back the act that the form names, unless it touched other tables than these."""

    def take_back(c: Change) -> bool:
        for made in changes_of(c.connection, ask.form.get("undo", ""), ask.session.person):
            if {it.table for it in c.undo(made)} - {table.name for table in tables}:
                raise Refused("data.not_yours")
        return True

    act_once(ask, take_back)


def done_by(connection: Connection, ask: Ask, table: Table) -> Done | None:
    """Return what the act named by `?done=` did to a table."""
    act = ask.query.get("done", "")
    if not (made := changes_of(connection, act, ask.session.person)):
        return None
    it = changed_rows.c
    counts = func.count(it.row_id.distinct()), func.count(it.after), func.count(changes.c.undoes)
    rows, after, undoes, added = connection.execute(
        select(*counts, func.count().filter(it.before.is_(None)))
        .select_from(changed_rows.join(changes))
        .where(changes.c.id.in_(made), changed_rows.c.table_name == table.name)
    ).one()
    # A row that was added and then linked to another counts once, as added.
    return Done(act, verb_of(added < rows, after, undoes), rows) if rows else None


def verb_of(before: object, after: object, undoes: object) -> str:
    if undoes:
        return "undone"
    return "changed" if before and after else "added" if after else "deleted"
