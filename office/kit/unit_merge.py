"""Helpers for `Slice.merged` hooks, which move rows from one unit to another.

Rows name it by its id in `unit`, or only by its name in `body`.
"""

from collections.abc import Callable, Mapping
from typing import Any

from sqlalchemy import ColumnElement, Row, Table, or_, select

from office.kit.changes import Change
from office.kit.derived_columns import derived_values
from office.kit.hooks import Hook
from office.kit.rights.tables import Unit

# Called with a unit and its successor, inside the change that merges them, which may be undone.
# Transfers the unit's open work, and returns the counts by catalogue key.
UNIT_MERGED: Hook[Callable[[Change, Unit, Unit], Mapping[str, int]]] = Hook()


def belongs_to_body(table: Table, body: Unit) -> ColumnElement[bool]:
    """Return the condition that a row belongs to a unit.

    This includes rows that named the unit before it was registered as one.
    """
    return or_(table.c.unit == body.id, table.c.unit.is_(None) & (table.c.body == body.name))


def select_rows(tx: Change, table: Table, *conditions: ColumnElement[bool]) -> list[Row[Any]]:
    return list(tx.connection.execute(select(table).where(*conditions).order_by(table.c.id)))


def reassign_rows(
    tx: Change, table: Table, values: dict[str, Any], *conditions: ColumnElement[bool]
) -> int:
    """Update matching rows through the change, so that it can be undone. Return their count."""
    rows = select_rows(tx, table, *conditions)
    for row in rows:
        tx.update(table, row.id, **values, **derived_values(table, row._asdict() | values))
    return len(rows)
