"""The one search over documents, for the office, the tablets and the shell, on both databases."""

from __future__ import annotations

from datetime import date
from functools import cache, partial
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import and_, exists, func, select, true

from office.documents.fulltext.recent import recent_pages
from office.documents.fulltext.rules import page_terms_of, page_tiers, passage
from office.documents.fulltext.tables import PAGES_FULL_TEXT, page_terms
from office.documents.rules import State
from office.documents.tables import documents, pages, renditions, versions
from office.kit.search.candidates import VisibleRows, find_candidates
from office.kit.search.index import (
    ROW_INDEX,
    TermIndex,
    join_as_written,
    select_matches,
    store_terms,
)
from office.kit.search.question import KEYWORDS
from office.kit.search.rules import terms_of
from office.kit.search.scoring import TAIL
from office.kit.search.sources import joined
from office.kit.search.tables import search_terms
from office.similarity.questions import read_question

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import ColumnElement, Connection, Row, Select

    from office.kit.search.question import Question
    from office.kit.search.rules import Query

MOST_TITLES, MOST_PAGES = 20, 50
MAX_RANKED = 20
_FACTS = (
    versions.c.id.label("version"),
    versions.c.document,
    *documents.c["session", "item", "kind", "number", "day", "title", "body"],
)


class Filters(Struct, frozen=True, kw_only=True):
    """What narrows a search; what is left out narrows nothing."""

    sessions: tuple[int, ...] | None = None
    item: str = ""
    kind: str = ""
    body: str = ""
    first_day: date | None = None
    last_day: date | None = None

    def condition(self) -> ColumnElement[bool]:
        """Return it as a condition on `documents`."""
        column = documents.c
        parts = [column[name] == getattr(self, name) for name in _NAMED if getattr(self, name)]
        parts += [column.session.in_(self.sessions)] if self.sessions is not None else []
        parts += [column.day >= self.first_day] if self.first_day else []
        parts += [column.day <= self.last_day] if self.last_day else []
        return and_(true(), *parts)


_NAMED = ("item", "kind", "body")


class Place(Struct, frozen=True, kw_only=True):
    """A page that has what was sought, or the first page of a document whose facts have it."""

    version: int
    document: int
    session: int
    item: str
    kind: str
    number: str
    day: date | None
    title: str
    body: str
    page: int
    text: str
    close: bool = True  # else it has only a little of a question


class SearchResults(Struct, frozen=True):
    """The closest places first; `capped` if there may be more."""

    places: list[Place]
    capped: bool


def find(
    connection: Connection, query: Query, allowed: ColumnElement[bool], filters: Filters
) -> SearchResults:
    """Search the versions that meet a condition on `SHELF`: their facts, then their pages."""
    if not query.words:
        return SearchResults([], capped=False)
    join_as_written(connection)
    current = allowed & filters.condition() & ~_replaced()
    named = _by_facts(connection, query, current)
    span = None if filters.sessions is None else _span(connection, filters)
    inside = _in_pages(connection, query, current, span)
    firsts = {place.version for place in named}
    others = (place for place in inside.places if place.page > 1 or place.version not in firsts)
    return SearchResults([*named, *others], len(named) == MOST_TITLES or inside.capped)


def find_in_pages(
    connection: Connection,
    query: Query,
    allowed: ColumnElement[bool],
    span: tuple[int, int] | None = None,
) -> SearchResults:
    """Search only the pages of these versions, whether or not they have been replaced."""
    if not query.words:
        return SearchResults([], capped=False)
    join_as_written(connection)
    return _in_pages(connection, query, allowed, span)


def _in_pages(
    connection: Connection, query: Query, allowed: ColumnElement[bool], span: tuple[int, int] | None
) -> SearchResults:
    among = TermIndex(page_terms, PAGES_FULL_TEXT, span)
    question = read_question(query.text)
    if question.is_sentence and not question.is_exact:
        places = _by_question(connection, question, allowed, among)
        return SearchResults(places, len(places) == MAX_RANKED)
    places = _by_text(connection, query, allowed, among)
    return SearchResults(places, len(places) == MOST_PAGES)


def index_facts(connection: Connection, id: object) -> None:
    """Let a document be found by its facts as they are now."""
    row = connection.execute(select(documents).filter_by(id=id)).first()
    store_terms(connection, documents, id, terms_of(row.title, _facts_text(row)) if row else None)


def index_page(connection: Connection, id: object) -> None:
    """Let a page be found as it is now, or no longer if it is gone."""
    connection.execute(page_terms.delete().filter_by(id=id))
    page = connection.execute(select(pages.c.rendition, pages.c.text).filter_by(id=id)).first()
    if page and page.text:
        terms = {"rendition": page.rendition, "terms": page_terms_of(page.text)}
        connection.execute(page_terms.insert(), {"id": id, **terms})


@cache
def _replaced() -> ColumnElement[bool]:
    later = versions.alias()
    newer = later.c.document == versions.c.document, later.c.number > versions.c.number
    return exists().where(*newer, later.c.state == State.ISSUED).correlate_except(later)


def _span(connection: Connection, filters: Filters) -> tuple[int, int]:
    """Return between which ids the filtered pages lie, so that the index skips later years."""
    condition = page_terms.c.rendition == versions.c.rendition
    first, last = (
        edge(select(edge(page_terms.c.id)).where(condition).scalar_subquery())
        for edge in (func.min, func.max)
    )
    edges = select(first, last).join_from(documents, versions).where(filters.condition())
    low, high = connection.execute(edges).one()
    return low or 0, high or 0


def _by_facts(connection: Connection, query: Query, current: ColumnElement[bool]) -> list[Place]:
    if len(query.words) > KEYWORDS:  # hardly any title has all of them, so one look saves four
        any_row = select_matches(connection, query, query.words, ROW_INDEX).limit(1)
        if connection.scalar(any_row.add_columns(search_terms.c.id)) is None:
            return []
    own = (search_terms.c.row_id == documents.c.id) & (search_terms.c.table_name == documents.name)
    result: dict[int, Row[Any]] = {}
    for wanted in query.tiers():
        rows = select_matches(connection, query, wanted, ROW_INDEX)
        rows = (
            rows.join(documents, own).join_from(documents, versions).join_from(versions, renditions)
        )
        more = rows.add_columns(*_FACTS, search_terms.c.terms).where(current)
        _add(connection, result, more, versions.c.id, MOST_TITLES)
        if len(result) == MOST_TITLES:
            break
    closest = sorted(result.values(), key=lambda row: query.rank(row.terms), reverse=True)
    return [_place(row, 1, _facts_text(row)) for row in closest]


def _by_text(
    connection: Connection, query: Query, current: ColumnElement[bool], among: TermIndex
) -> list[Place]:
    result: dict[int, Row[Any]] = {}
    for more in _page_searches(connection, query, current, among):
        _add(connection, result, more, more.selected_columns.id, MOST_PAGES)
        if len(result) == MOST_PAGES:
            break
    texts = select(*pages.c["id", "number", "text"]).where(pages.c.id.in_(list(result)))
    read = {page.id: page for page in connection.execute(texts)}
    places = [
        _place(row, read[id].number, passage(query, read[id].text))
        for id, row in result.items()
        if id in read
    ]
    return _in_reading_order(places)


def _by_question(
    connection: Connection, question: Question, current: ColumnElement[bool], among: TermIndex
) -> list[Place]:
    """Rank the pages that have some of a sentence's words."""
    query = _shelved(current, select(page_terms.c.id, page_terms.c.terms, *_FACTS))
    rows = VisibleRows(connection, query, among)
    ids, scorer = find_candidates(connection, question, among, partial(_shelved, current), rows)
    if not ids:
        return []
    ranked = []
    for row in rows.get(ids):
        score = scorer.score(row.terms)
        if scorer.fits(row.terms, score):
            ranked.append((scorer.exact_matches(row.terms), score, row.id, row.version, row))
    ranked = sorted(ranked, reverse=True)[:MAX_RANKED]
    texts = select(*pages.c["id", "number", "text"])
    best = pages.c.id.in_([row.id for *_, row in ranked])
    read = {page.id: page for page in connection.execute(texts.where(best))}
    places = []
    for exact, score, id, _, row in ranked:
        if id in read and (exact or score >= TAIL * ranked[0][1]):
            paragraphs = read[id].text.split("\n")
            place = _place(row, read[id].number, paragraphs[scorer.best_paragraph(paragraphs)])
            places.append(replace(place, close=scorer.is_close(row.terms, score)))
    return places


def _shelved(current: ColumnElement[bool], rows: Select[Any]) -> Select[Any]:
    rows = rows.join_from(page_terms, versions, page_terms.c.rendition == versions.c.rendition)
    return rows.join_from(versions, documents).join_from(versions, renditions).where(current)


def _page_searches(
    connection: Connection, query: Query, current: ColumnElement[bool], among: TermIndex
) -> Iterator[Select[Any]]:
    """Yield the statements to run in turn, until enough pages are found."""
    recent = recent_pages(connection, among.ids)
    phrases = [phrase for phrase in query.phrases if " " in phrase]
    for wanted in page_tiers(query):
        if recent.often_have(wanted):
            yield recent.having(
                _shelved(current, select(page_terms.c.id, *_FACTS)), wanted + phrases
            )
        matches = select_matches(connection, query, wanted, among)
        yield _shelved(current, matches.add_columns(page_terms.c.id, *_FACTS))


def _add(
    connection: Connection,
    result: dict[int, Row[Any]],
    rows: Select[Any],
    key: ColumnElement[Any],
    most: int,
) -> None:
    """Add rows that are not there yet, by their first column, until there are `most`."""
    more = rows.where(key.not_in(list(result))).limit(most - len(result))
    result |= {row[0]: row for row in connection.execute(more)}


def _in_reading_order(places: list[Place]) -> list[Place]:
    """Turn each run of one version's pages round: the index gives the last page first."""
    runs: list[list[Place]] = []
    for place in places:
        if runs and runs[-1][0].version == place.version and runs[-1][0].page > place.page:
            runs[-1].insert(0, place)
        else:
            runs.append([place])
    return [place for run in runs for place in run]


def _place(row: Row[Any], page: int, text: str) -> Place:
    facts = {column.name: getattr(row, column.name) for column in _FACTS}
    return Place(**facts, page=page, text=text)


def _facts_text(document: Row[Any]) -> str:
    return joined(document.number, document.body)
