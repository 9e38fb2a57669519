"""Gives the numbers from which codes are made, and never gives one twice."""

from sqlalchemy import Column, Connection, func, select

from office.kit.database.rows import decode
from office.kit.database.tables import changed_rows, given_numbers


def take_number(connection: Connection, column: Column[int], /, **scope: int) -> int:
    """Use up and return the next number of a column. The caller holds the write lock.

    A number stays used when its row is deleted or renumbered. `scope` gives the values of the
    columns within which the numbers run, such as the year.
    """
    number = next_number(connection, column, **scope)
    mark_used(connection, column, number, **scope)
    return number


def next_number(connection: Connection, column: Column[int], /, **scope: int) -> int:
    """Return the number that `take_number` would give."""
    stored = select(func.max(column)).filter_by(**scope).scalar_subquery()
    given = select(given_numbers.c.last).filter_by(series=_series(column, scope)).scalar_subquery()
    highest, last = connection.execute(select(stored, given)).one()
    if last is None:
        last = _highest_deleted(connection, column, scope)
    return int(max(highest or 0, last)) + 1


def mark_used(connection: Connection, column: Column[int], number: int, /, **scope: int) -> None:
    """Keep a number, and all below it, from being given. The caller holds the write lock."""
    series = _series(column, scope)
    last = connection.scalar(select(given_numbers.c.last).filter_by(series=series))
    if last is None:
        last = max(number, _highest_deleted(connection, column, scope))
        connection.execute(given_numbers.insert().values(series=series, last=last))
    elif number > last:
        connection.execute(given_numbers.update().filter_by(series=series).values(last=number))


def _series(column: Column[int], scope: dict[str, int]) -> str:
    parts = (f"{name}={value}" for name, value in scope.items())
    return " ".join((f"{column.table.name}.{column.name}", *parts))


def _highest_deleted(connection: Connection, column: Column[int], scope: dict[str, int]) -> int:
    """Return the highest number of the rows that the change log knows as deleted, or 0."""
    deleted = select(changed_rows.c.before).filter_by(table_name=column.table.name, after=None)
    rows = (decode(column.table, line) for line in connection.scalars(deleted))
    return max((row[column.name] for row in rows if scope.items() <= row.items()), default=0)
