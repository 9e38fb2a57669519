"""Read tables from a database of any release, without migrating it."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Column, ColumnElement, Connection, Row, inspect, null, select, true


def read_rows(
    connection: Connection, *columns: Column[Any], where: ColumnElement[bool] | None = None
) -> Sequence[Row[Any]]:
    """Return these columns of one table, in the order of its primary key.

    A table that the database lacks has no rows, and a column that it lacks is None.
    """
    table, inspector = columns[0].table, inspect(connection)
    if not inspector.has_table(table.name):
        return []
    stored = {column["name"] for column in inspector.get_columns(table.name)}
    wanted = (column if column.name in stored else null().label(column.name) for column in columns)
    query = select(*wanted).select_from(table).where(true() if where is None else where)
    return connection.execute(query.order_by(*table.primary_key)).all()
