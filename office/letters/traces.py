"""The rows of any slice that point to a writer: their class, and what they say."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from office.kit.changes import history
from office.kit.database.migrate import declared
from office.kit.derived_columns import keys_of
from office.kit.striking import strike
from office.letters.masking import masked
from office.letters.records import family
from office.letters.rules import PROTECTED
from office.letters.tables import letters, looks, steps, writers

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection, RowMapping, Table

    from office.kit.changes import Change
    from office.letters.masking import Writer


def is_denouncer(connection: Connection, writer: int) -> bool:
    """Say whether a letter or visit of theirs, or a letter linked to one, is a denunciation."""
    return any(
        it.get("kind") in PROTECTED
        for table, row in _rows_of(connection, writer)
        for it in (family(connection, row["id"]) if table is letters else [row])
    )


def strike_writer(c: Change, id: int, writer: Writer) -> None:
    """Mask a corrected name or number in what was typed before it was known, and in its past."""
    for table, row in list(_rows_of(c.connection, id)):
        _strike_row(c, table, row, writer)
        if table is letters:
            own = c.connection.execute(select(steps).filter_by(letter=row["id"])).mappings()
            for step in own.all():
                _strike_row(c, steps, step, writer)


def _rows_of(connection: Connection, writer: int) -> Iterator[tuple[Table, RowMapping]]:
    for table in declared().tables.values():
        for key in table.foreign_keys:
            if key.references(writers) and table is not looks:
                found = connection.execute(select(table).where(key.parent == writer)).mappings()
                yield from ((table, row) for row in found.all())


def _strike_row(c: Change, table: Table, row: RowMapping, writer: Writer) -> None:
    past = [it.after for it in history(c.connection, table, row["id"]) if it.after]
    texts = (it.name for it in table.c if isinstance(row[it.name], str) and "derive" not in it.info)
    left = {
        name: masked(writer, row[name])
        for name in texts
        if name != "signer" and any(masked(writer, it) != it for it in _said(past, name))
    }
    if left:
        strike(c, table.c.id, [row["id"]], **left)
        if keys := keys_of(table, {**row, **left}):
            c.update(table, row["id"], **keys)


def _said(past: list[dict[str, object]], name: str) -> set[str]:
    return {str(it.get(name) or "") for it in past}
