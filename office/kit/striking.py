"""Strikes words from logged rows and from their past, for what the law forbids keeping.

A struck change keeps its digest, so the chain and every head that somebody noted still hold.
What is left of it gets a new digest in a logged row, and `verify` names it.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

import msgspec
from sqlalchemy import select

from office.kit.database.rows import Values, digest_of, encode, key_of
from office.kit.database.tables import changed_rows, changes, strikes
from office.kit.search.index import index

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import Column, Connection, Table

    from office.kit.changes import Change


def strike(c: Change, column: Column[int], among: Collection[int], /, **blank: object) -> set[int]:
    """Blank the rows whose `column` is or ever was `among` these; return their ids.

    Deleted rows count too. Call it before the change writes to the same rows.
    """
    table, connection = column.table, c.connection
    if "words" in table.c and "derive" in table.c.words.info:  # a list's search repeats them
        blank = {"words": "", **blank}
    past = select(changed_rows).filter_by(table_name=table.name)
    if column.primary_key:  # then the rest of a large table's past need not be read
        past = past.where(changed_rows.c.row_id.in_([*map(str, among)]))
    logged = connection.execute(past).all()
    ids = {one.row_id for one in logged if _values(one.after or one.before)[column.name] in among}
    struck = set()
    for one in (one for one in logged if one.row_id in ids):
        left = {side: _blanked(getattr(one, side), blank) for side in ("before", "after")}
        if left != {"before": one.before, "after": one.after}:
            own = changed_rows.update().filter_by(change=one.change, position=one.position)
            connection.execute(own.values(left))
            struck.add(one.change)
    for id in map(int, ids):
        _blank_row(connection, table, id, blank)
    for number in sorted(struck):
        c.insert(strikes, change=number, digest=_digest_of_rest(connection, number))
    return set(map(int, ids))


def _values(line: str) -> Values:
    return msgspec.json.decode(line, type=Values)


def _blanked(line: str | None, blank: Values) -> str | None:
    """Keep the line's own columns, which may be an older version's."""
    return line and encode({name: blank.get(name, was) for name, was in _values(line).items()})


def _blank_row(connection: Connection, table: Table, id: int, blank: Values) -> None:
    connection.execute(table.update().where(key_of(table) == id).values(blank))
    index(connection, table, id)


def _digest_of_rest(connection: Connection, number: int) -> str:
    previous = connection.scalar(select(changes.c.digest).filter_by(id=number - 1)) or ""
    *head, _ = connection.execute(select(changes).filter_by(id=number)).one()
    rows = select(changed_rows).filter_by(change=number).order_by(changed_rows.c.position)
    return digest_of(previous, head, connection.execute(rows))
