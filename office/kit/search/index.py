"""Maintain and query the search index of the office's rows."""

from collections.abc import Iterator, Sequence
from functools import cache
from typing import Any

import sqlalchemy as sa
from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, FromClause, Row, Select, Table

from office.kit.registry import secrecy_slices
from office.kit.search.rules import Query, terms_of
from office.kit.search.sources import Hit, OwnSearch, TableSearch
from office.kit.search.tables import FULL_TEXT, search_terms

type _Matches = tuple[FromClause, ColumnElement[Any], ColumnElement[bool]]  # source, id, condition

MAX_HITS = 200  # per table: ranking all matches of a common word would take seconds
# The planner underestimates the cost of splitting a page's terms, and would scan every row.
# To weigh a merge join, it reads both ends of each index. Workers start too slowly to help.
_AS_WRITTEN = """
    SELECT set_config('enable_seqscan', 'off', true), set_config('enable_mergejoin', 'off', true),
    set_config('join_collapse_limit', '1', true), set_config('jit', 'off', true),
    set_config('max_parallel_workers_per_gather', '0', true)
"""
_BY_KEY = ", set_config('enable_hashjoin', 'off', true)"


class TermIndex(Struct, frozen=True):
    """A table of terms, the name of its full-text index, and an optional id range to search."""

    table: Table
    full_text: str
    ids: tuple[int, int] | None = None


ROW_INDEX = TermIndex(search_terms, FULL_TEXT)


def index(connection: Connection, table: Table, id: object) -> None:
    """Reindex a row, or remove it from the index if it is deleted. `change` calls this."""
    for source in _sources_of(table):
        if isinstance(source, OwnSearch):
            source.indexers[table](connection, id)
        else:
            row = connection.execute(sa.select(table).where(table.c.id == id)).first()
            store_terms(connection, table, id, _terms(source, row) if row else None)


def index_new(connection: Connection, table: Table, rows: Sequence[Row[Any]]) -> None:
    for source in _sources_of(table):
        if isinstance(source, OwnSearch):
            for row in rows:
                source.indexers[table](connection, row.id)
        else:
            terms = [{"row_id": row.id, "terms": _terms(source, row)} for row in rows]
            connection.execute(search_terms.insert().values(table_name=table.name), terms)


def _sources_of(table: Table) -> Iterator[OwnSearch | TableSearch]:
    for source in (source for slice_ in secrecy_slices() for source in slice_.search):
        if isinstance(source, OwnSearch) and table in source.indexers:
            yield source
        if isinstance(source, TableSearch) and source.table is table:
            yield source


def _terms(source: TableSearch, row: Row[Any]) -> str:
    hit = source.hit(row)
    return terms_of(hit.title, hit.text)


def store_terms(connection: Connection, table: Table, id: object, terms: str | None) -> None:
    """Replace a row's terms. Pass None for a deleted row."""
    key = {"table_name": table.name, "row_id": id}
    connection.execute(search_terms.delete().filter_by(**key))
    if terms is not None:
        connection.execute(search_terms.insert(), key | {"terms": terms})


def find_matches(
    connection: Connection,
    source: TableSearch,
    query: Query,
    visible: ColumnElement[bool],
    *,
    few: bool = False,
) -> list[tuple[Hit, str]]:
    """Return up to `MAX_HITS` visible matching rows, each with its terms.

    Pass `few` if all matches fit in the limit, which saves querying for the best ones first.
    """
    table = source.table
    rows = (
        sa.select(table, search_terms.c.terms.label("search_terms"))
        .join_from(search_terms, table, table.c.id == search_terms.c.row_id)
        .where(search_terms.c.table_name == table.name, visible)
    )
    if not few:  # all matches may be hidden, and then each tier would read them again
        any_row = rows.with_only_columns(table.c.id).limit(1)
        if (
            connection.scalar(filter_by_terms(connection, any_row, query, query.words, ROW_INDEX))
            is None
        ):
            return []
    hits: dict[int, tuple[Hit, str]] = {}
    # Tiers go from the best kind of match to the loosest, so the limit drops the worst.
    for terms in [query.words] if few else query.tiers():
        if len(hits) == MAX_HITS:
            break
        remaining = rows.where(table.c.id.not_in(list(hits))).limit(MAX_HITS - len(hits))
        narrowed = filter_by_terms(connection, remaining, query, terms, ROW_INDEX)
        for row in connection.execute(narrowed):
            hits[row.id] = source.hit(row), row.search_terms
    return list(hits.values())


def matches_by_table(connection: Connection, query: Query) -> dict[str, int]:
    """Count matches for all tables at once, since a query for one scans the matches of all."""
    counts = sa.select(search_terms.c.table_name, sa.func.count().label("matches"))
    counts = counts.group_by(search_terms.c.table_name)
    result = connection.execute(
        filter_by_terms(connection, counts, query, query.words, ROW_INDEX).order_by(None)
    )
    return {row.table_name: row.matches for row in result}


def filter_by_terms(
    connection: Connection,
    rows: Select[*tuple[Any, ...]],
    query: Query,
    terms: list[str],
    term_index: TermIndex,
) -> Select[*tuple[Any, ...]]:
    """Restrict `rows` to those with the query's phrases and all `terms`, newest first."""
    if connection.dialect.name == "postgresql":
        connection.exec_driver_sql("SET LOCAL enable_seqscan = off")  # see `_AS_WRITTEN`
    matches, id, condition = _matches(connection, query, terms, term_index)
    table = term_index.table
    return rows.join_from(table, matches, id == table.c.id).where(condition).order_by(id.desc())


def select_matches(
    connection: Connection, query: Query, terms: list[str], term_index: TermIndex
) -> Select[Any]:
    """Begin a statement for the matching rows, to which the caller adds joins and columns.

    It matches what `filter_by_terms` matches.
    """
    matches, id, condition = _matches(connection, query, terms, term_index)
    table = term_index.table
    rows = sa.select().select_from(matches.join(table, id == table.c.id))
    return rows.where(condition).order_by(id.desc())


def has_id(connection: Connection, id: ColumnElement[Any], ids: list[int]) -> ColumnElement[bool]:
    """Return the condition `id.in_(ids)`.

    On PostgreSQL it passes one array, which the driver takes much faster than many parameters.
    """
    if connection.dialect.name != "postgresql":
        return id.in_(ids)
    array = sa.literal(f"{{{','.join(map(str, ids))}}}")
    return id == sa.any_(sa.cast(array, sa.ARRAY(sa.Integer)))


def join_as_written(connection: Connection, *, by_key: bool = False) -> None:
    """Have PostgreSQL join tables in the order written, until the transaction ends.

    Call it before `select_matches`. Weighing all orders takes longer than running most searches.
    With `by_key` it looks up each joined row. For little more than a hundred ids, it would rather
    read and hash a whole table of long texts.
    """
    if connection.dialect.name == "postgresql":
        connection.exec_driver_sql(_AS_WRITTEN + _BY_KEY if by_key else _AS_WRITTEN)


def _matches(
    connection: Connection, query: Query, terms: list[str], term_index: TermIndex
) -> _Matches:
    """Return the table, id and condition with which this database finds the terms and phrases."""
    table = term_index.table
    phrases = [f" {phrase} " for phrase in query.phrases if " " in phrase]
    if connection.dialect.name == "sqlite":
        matches, id, condition = _match_sqlite(terms, term_index.full_text)
        found = [table.c.terms.contains(phrase) for phrase in phrases]
    else:
        matches, id, condition = _match_postgres(terms, _alias(table), term_index.ids)
        # A test that names the match runs after the join. Otherwise it may read every row first.
        zero = id * sa.literal_column("0")
        found = [sa.func.strpos(table.c.terms, phrase) > zero for phrase in phrases]
    span = [id.between(*term_index.ids)] if term_index.ids else []
    return matches, id, sa.and_(*found, condition, *span)


def _match_sqlite(terms: list[str], name: str) -> _Matches:
    fts = sa.table(name, sa.column("rowid"), sa.column(name))
    return fts, fts.c.rowid, fts.c[name].match(" ".join(f'"{term}"' for term in terms))


@cache
def _alias(table: Table) -> FromClause:
    return table.alias()


def _match_postgres(terms: list[str], table: FromClause, ids: tuple[int, int] | None) -> _Matches:
    """Return a subquery of the ids that have all terms, its id column and a true condition.

    `+ 0` and `OFFSET 0` keep the planner from walking the primary key instead of the index.
    """
    id = (table.c.id + sa.literal_column("0")).label("id")
    row_terms = sa.func.string_to_array(table.c.terms, sa.literal_column("' '"))
    query = sa.select(id).where(row_terms.bool_op("@>")(sa.cast(terms, sa.ARRAY(sa.Text))))
    if ids:  # before the matches are sorted
        query = query.where(id.between(*ids))
    matches = query.order_by(id.desc()).offset(sa.literal_column("0")).subquery()
    return matches, matches.c.id, sa.true()
