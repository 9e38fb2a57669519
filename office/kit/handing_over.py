"""What the hooks `merged` share."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import or_, select

from office.kit.derived_columns import keys_of

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Row, Table

    from office.kit.changes import Change


def of_body(table: Table, body: Row[Any]) -> ColumnElement[bool]:
    """A body may have been named before it became a unit."""
    return or_(table.c.unit == body.id, table.c.unit.is_(None) & (table.c.body == body.name))


def rows_of(c: Change, table: Table, *which: ColumnElement[bool]) -> list[Row[Any]]:
    return list(c.connection.execute(select(table).where(*which).order_by(table.c.id)))


def hand_over(c: Change, table: Table, values: dict[str, Any], *which: ColumnElement[bool]) -> int:
    """Set values in rows one by one, so that it can be undone; return how many they were."""
    rows = rows_of(c, table, *which)
    for row in rows:
        c.update(table, row.id, **values, **keys_of(table, row._asdict() | values))
    return len(rows)
