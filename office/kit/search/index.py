"""Keeps the terms of the slices' rows, and finds rows by them."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import sqlalchemy as sa
from msgspec import Struct
from sqlalchemy import Table

from office.kit.registry import slices
from office.kit.search.rules import Query, terms_of
from office.kit.search.sources import Hit, OwnSearch, TableSearch
from office.kit.search.tables import FULL_TEXT, search_terms

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from sqlalchemy import ColumnElement, Connection, FromClause, Row, Select

    _Matches = tuple[FromClause, ColumnElement[Any], ColumnElement[bool]]  # with their ids, if true

MOST = 200  # of one kind: ranking all matches of a common word would take seconds


class Indexed(Struct, frozen=True):
    """A table of terms, the name of its full-text index, and between which ids to look."""

    table: Table
    full_text: str
    ids: tuple[int, int] | None = None


ROWS = Indexed(search_terms, FULL_TEXT)


def index(connection: Connection, table: Table, id: object) -> None:
    """Let a row be found as it is now, or no longer if it is gone. `change` calls this itself."""
    for source in _sources_of(table):
        if isinstance(source, OwnSearch):
            source.indexers[table](connection, id)
        else:
            row = connection.execute(sa.select(table).where(table.c.id == id)).first()
            keep_terms(connection, table, id, _terms(source, row) if row else None)


def index_new(connection: Connection, table: Table, rows: Sequence[Row[Any]]) -> None:
    """Do the same for whole rows that have just been inserted, in one statement where it can."""
    for source in _sources_of(table):
        if isinstance(source, OwnSearch):
            for row in rows:
                source.indexers[table](connection, row.id)
        else:
            terms = [{"row_id": row.id, "terms": _terms(source, row)} for row in rows]
            connection.execute(search_terms.insert().values(table_name=table.name), terms)


def _sources_of(table: Table) -> Iterator[OwnSearch | TableSearch]:
    for source in (source for one in slices() for source in one.search):
        if isinstance(source, OwnSearch) and table in source.indexers:
            yield source
        if isinstance(source, TableSearch) and source.table is table:
            yield source


def _terms(source: TableSearch, row: Row[Any]) -> str:
    hit = source.hit(row)
    return terms_of(hit.title, hit.text)


def keep_terms(connection: Connection, table: Table, id: object, terms: str | None) -> None:
    """Replace the terms of a row; None for a row that is gone."""
    key = {"table_name": table.name, "row_id": id}
    connection.execute(search_terms.delete().filter_by(**key))
    if terms is not None:
        connection.execute(search_terms.insert(), key | {"terms": terms})


def matching(
    connection: Connection,
    source: TableSearch,
    query: Query,
    visible: ColumnElement[bool],
    *,
    few: bool = False,
) -> list[tuple[Hit, str]]:
    """Return up to `MOST` of the visible rows that match, each with its terms.

    Where `few` match, none is cut off, and the better ones need not be asked for first.
    """
    table = source.table
    rows = (
        sa.select(table, search_terms.c.terms.label("search_terms"))
        .join_from(search_terms, table, table.c.id == search_terms.c.row_id)
        .where(search_terms.c.table_name == table.name, visible)
    )
    found: dict[int, tuple[Hit, str]] = {}
    for wanted in [query.words] if few else query.tiers():
        if len(found) == MOST:
            break
        more = rows.where(table.c.id.not_in(list(found))).limit(MOST - len(found))
        narrowed = with_terms(connection, more, query, wanted, ROWS)
        for row in connection.execute(narrowed):
            found[row.id] = source.hit(row), row.search_terms
    return list(found.values())


def matches_by_table(connection: Connection, query: Query) -> dict[str, int]:
    """Count the matches of all tables at once: asking one table walks the matches of all."""
    counts = sa.select(search_terms.c.table_name, sa.func.count().label("matches"))
    counts = counts.group_by(search_terms.c.table_name)
    found = connection.execute(
        with_terms(connection, counts, query, query.words, ROWS).order_by(None)
    )
    return {row.table_name: row.matches for row in found}


def with_terms(
    connection: Connection, rows: Select[Any], query: Query, wanted: list[str], among: Indexed
) -> Select[Any]:
    """Narrow to the rows with the query's phrases and all `wanted` terms, the newest first."""
    table = among.table
    rows = rows.where(*(table.c.terms.contains(f" {one} ") for one in query.phrases if " " in one))
    if connection.dialect.name == "sqlite":
        found, id, condition = _in_fts(wanted, among.full_text)
    else:
        # The planner takes splitting a page's terms for cheap, and would read every row.
        connection.exec_driver_sql("SET LOCAL enable_seqscan = off")
        found, id, condition = _in_gin(wanted, table.alias())
    rows = rows.join_from(table, found, id == table.c.id).where(condition)
    return (rows.where(id.between(*among.ids)) if among.ids else rows).order_by(id.desc())


def _in_fts(wanted: list[str], name: str) -> _Matches:
    fts = sa.table(name, sa.column("rowid"), sa.column(name))
    return fts, fts.c.rowid, fts.c[name].match(" ".join(f'"{term}"' for term in wanted))


def _in_gin(wanted: list[str], table: FromClause) -> _Matches:
    """`+ 0` and `OFFSET 0` keep the planner from walking the primary key instead of the index."""
    id = (table.c.id + sa.literal_column("0")).label("id")
    held = sa.func.string_to_array(table.c.terms, sa.literal_column("' '"))
    having = sa.select(id).where(held.bool_op("@>")(sa.cast(wanted, sa.ARRAY(sa.Text))))
    found = having.order_by(id.desc()).offset(sa.literal_column("0")).subquery()
    return found, found.c.id, sa.true()
