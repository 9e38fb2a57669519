"""Keeps the terms of the slices' rows, and finds rows by them."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import sqlalchemy as sa

from office.kit.registry import slices
from office.kit.search.rules import Query, terms_of
from office.kit.search.sources import Hit, TableSearch
from office.kit.search.tables import FULL_TEXT, search_terms

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection, Select, Table

MOST = 500  # of one kind: ranking all matches of a common word would take seconds
_fts = sa.table(FULL_TEXT, sa.column("rowid"), sa.column(FULL_TEXT))


def index(connection: Connection, table: Table, id: object) -> None:
    """Let a row be found as it is now, or no longer if it is gone. `change` calls this itself."""
    sources = (source for one in slices() for source in one.search)
    source = next((s for s in sources if isinstance(s, TableSearch) and s.table is table), None)
    if source is None:
        return
    key = {"table_name": table.name, "row_id": id}
    connection.execute(search_terms.delete().filter_by(**key))
    if row := connection.execute(sa.select(table).where(table.c.id == id)).first():
        hit = source.hit(row)
        connection.execute(search_terms.insert(), key | {"terms": terms_of(hit.title, hit.text)})


def matching(
    connection: Connection, source: TableSearch, query: Query, visible: ColumnElement[bool]
) -> list[tuple[Hit, str]]:
    """Return up to `MOST` of the visible rows that match, each with its terms."""
    table, terms = source.table, search_terms.c.terms
    rows = (
        sa.select(table, terms.label("search_terms"))
        .join_from(search_terms, table, table.c.id == search_terms.c.row_id)
        .where(search_terms.c.table_name == table.name, visible)
        .where(*(terms.contains(f" {phrase} ") for phrase in query.phrases if " " in phrase))
    )
    found: dict[int, tuple[Hit, str]] = {}
    for wanted in query.tiers():
        more = rows.where(table.c.id.not_in(list(found))).limit(MOST - len(found))
        for row in connection.execute(_having(connection, more, wanted)):
            found[row.id] = source.hit(row), row.search_terms
    return list(found.values())


def _having(connection: Connection, rows: Select[Any], wanted: list[str]) -> Select[Any]:
    """Narrow to the rows with all of these terms, those changed last first."""
    if connection.dialect.name == "sqlite":
        match = _fts.c[FULL_TEXT].match(" ".join(f'"{term}"' for term in wanted))
        joined = rows.join(_fts, _fts.c.rowid == search_terms.c.id)
        return joined.where(match).order_by(_fts.c.rowid.desc())
    held = sa.func.string_to_array(search_terms.c.terms, sa.literal_column("' '"))
    has_all = held.bool_op("@>")(sa.cast(wanted, sa.ARRAY(sa.Text)))
    return rows.where(has_all).order_by(search_terms.c.id.desc())
