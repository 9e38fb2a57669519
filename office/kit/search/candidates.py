"""Choose the rows of a term index that are worth scoring against a question.

PostgreSQL has no BM25, and SQLite's reads every row that has any of the words. So both databases
only list the rows of the question's rarest terms, and give the same results.

A term's postings are the ids of the rows that have it.
"""

import json
from collections import Counter, defaultdict
from collections.abc import Callable
from math import log
from random import Random
from typing import Any
from weakref import WeakKeyDictionary

import sqlalchemy as sa
from msgspec import Struct
from sqlalchemy import Connection, Engine, Row, Select

from office.kit.search.index import TermIndex, has_id, select_matches
from office.kit.search.question import Question
from office.kit.search.rules import Query, pairs_of
from office.kit.search.scoring import Scorer, mean_length

MAX_POSTINGS = 12_000  # ids read from the index for one question
MAX_CANDIDATES = 100
MAX_EXACT, MAX_PHRASES = 50, 3
SAMPLE_SIZE = 500
GROWTH = 1.1  # an index is sampled again when it has grown by this factor
MAX_SAMPLES = 8  # kept for each database
_POSTINGS = {
    "sqlite": """
        SELECT value, (SELECT group_concat(rowid) FROM (
            SELECT rowid FROM {index} WHERE {index} MATCH '"' || value || '"'
            AND rowid BETWEEN :first AND :last ORDER BY rowid DESC LIMIT :limit))
        FROM json_each(:terms)""",
    "postgresql": """
        SELECT value, array_to_string(ARRAY(
            SELECT id FROM {table} WHERE string_to_array(terms, ' ') @> ARRAY[value]
            AND id + 0 BETWEEN :first AND :last ORDER BY id + 0 DESC LIMIT :limit), ',')
        FROM json_array_elements_text(CAST(:terms AS json))""",
}


class Statistics(Struct, frozen=True):
    """Estimates from a sample of an index. `counts` has only the common terms."""

    rows: float
    mean_length: float
    counts: dict[str, float]


class VisibleRows:
    """Reads the rows that a query of an index's table selects, by their ids and each only once."""

    def __init__(self, connection: Connection, query: Select[Any], index: TermIndex) -> None:
        """The query's first column must be the id. Its joins may give an id several rows."""
        self._connection, self._query, self._id = connection, query, index.table.c.id
        self._rows: dict[int, list[Row[Any]]] = {}

    def get(self, ids: list[int]) -> list[Row[Any]]:
        """Return the visible rows with these ids, in that order."""
        self._read(ids)
        return [row for id in dict.fromkeys(ids) for row in self._rows[id]]

    def first(self, ranked: list[int], count: int) -> list[int]:
        """Return the first `count` of the ranked ids that are visible, without reading all."""
        found: list[int] = []
        start, size = 0, count
        while start < len(ranked) and len(found) < count:
            batch = ranked[start : start + size]
            self._read(batch)
            found += [id for id in batch if self._rows[id]]
            start += size
            # Twice what should be enough if as many are hidden as so far.
            size = min(3 * size, 2 * (count - len(found)) * start // max(len(found), 1))
        return found[:count]

    def _read(self, ids: list[int]) -> None:
        if new := [id for id in ids if id not in self._rows]:
            self._rows |= {id: [] for id in new}
            query = self._query.where(has_id(self._connection, self._id, new))
            for row in self._connection.execute(query).all():
                self._rows[row[0]].append(row)


_statistics: WeakKeyDictionary[Engine, dict[tuple[str, int, int], Statistics]] = WeakKeyDictionary()


def find_candidates(
    connection: Connection,
    question: Question,
    index: TermIndex,
    visible: Callable[[Select[Any]], Select[Any]],
    rows: VisibleRows,
) -> tuple[list[int], Scorer]:
    """Return the ids of the likeliest rows, and their scorer. The index must include word pairs.

    `visible` restricts a query of the index's table to what the reader may see, so that hidden rows
    take no place from others. `rows` has the same restriction. Call `join_as_written` first.
    """
    id = index.table.c.id
    ends = (sa.select(end(id)).scalar_subquery() for end in (sa.func.min, sa.func.max))
    first, last = index.ids or connection.execute(sa.select(*ends)).one()
    if not (last and question.words):
        return [], Scorer.among(question, [])
    statistics = _load_statistics(connection, index, range(first, last + 1))
    counts = {term: statistics.counts.get(term, 0) for term in question.weights}
    postings = _read_postings(connection, index, _rarest(counts), first, last)
    counts |= {term: len(ids) for term, ids in postings.items() if len(ids) < MAX_POSTINGS}
    scorer = Scorer(question, counts, statistics.rows, statistics.mean_length)

    scores: defaultdict[int, float] = defaultdict(float)
    for term, ids in postings.items():
        weight = scorer.weights[term]
        for row_id in ids:
            scores[row_id] += weight
    ranked = sorted(scores, key=scores.__getitem__, reverse=True)
    found = rows.first(ranked, MAX_CANDIDATES)

    for phrase in question.exact[:MAX_PHRASES]:
        terms = pairs_of(phrase.split()) or [phrase]
        matches = select_matches(connection, Query([], [phrase], []), terms, index)
        found += connection.scalars(visible(matches.add_columns(id)).limit(MAX_EXACT))
    return list(dict.fromkeys(found)), scorer


def _rarest(counts: dict[str, float]) -> list[str]:
    """Return the rarest terms, as many as have about `MAX_POSTINGS` rows between them."""
    terms, total = [], 0.0
    for term in sorted(counts, key=counts.__getitem__):
        if total and total + counts[term] > MAX_POSTINGS:
            break
        terms.append(term)
        total += counts[term]
    return terms


def _read_postings(
    connection: Connection, index: TermIndex, terms: list[str], first: int, last: int
) -> dict[str, list[int]]:
    sql = _POSTINGS[connection.dialect.name].format(index=index.full_text, table=index.table.name)
    values = {"terms": json.dumps(terms), "first": first, "last": last, "limit": MAX_POSTINGS}
    rows = connection.execute(sa.text(sql), values)
    return {term: json.loads(f"[{ids or ''}]") for term, ids in rows}


def _load_statistics(connection: Connection, index: TermIndex, ids: range) -> Statistics:
    table = index.table
    cache = _statistics.setdefault(connection.engine, {})
    key = table.name, ids.start, int(log(len(ids), GROWTH))
    if statistics := cache.get(key):
        return statistics
    chosen = Random(0).sample(ids, min(len(ids), SAMPLE_SIZE))
    sample = connection.scalars(sa.select(table.c.terms).where(table.c.id.in_(chosen))).all()
    counts: Counter[str] = Counter()
    for terms in sample:
        counts.update(set(terms.split()))
    scale = len(ids) / len(chosen)
    common = {term: count * scale for term, count in counts.items() if count > 1}
    if len(cache) >= MAX_SAMPLES:
        cache.clear()
    statistics = cache[key] = Statistics(len(sample) * scale, mean_length(sample), common)
    return statistics
