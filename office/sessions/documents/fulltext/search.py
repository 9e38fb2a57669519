"""Searches documents for the office, the tablets and the command line, on both databases.

`span` limits the search to a range of page ids.
"""

from collections.abc import Iterator
from datetime import date
from functools import cache, partial
from typing import Any

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, Select, and_, exists, func, select, true

from office.kit.database.records import Record, fetch_all
from office.kit.search.candidates import VisibleRows, find_candidates
from office.kit.search.index import (
    ROW_INDEX,
    TermIndex,
    join_as_written,
    select_matches,
    store_terms,
)
from office.kit.search.question import KEYWORDS, Question
from office.kit.search.rules import Query, terms_of
from office.kit.search.scoring import TAIL
from office.kit.search.sources import joined
from office.kit.search.tables import search_terms
from office.sessions.documents.access import present_state
from office.sessions.documents.fulltext.recent import recent_pages
from office.sessions.documents.fulltext.rules import page_terms_of, page_tiers, passage
from office.sessions.documents.fulltext.tables import PAGES_FULL_TEXT, page_terms
from office.sessions.documents.queries import find_document
from office.sessions.documents.rules import State
from office.sessions.documents.tables import Document, documents, pages, renditions, versions
from office.text.similarity.questions import read_question

MOST_TITLES, MOST_PAGES = 20, 50
MAX_RANKED = 20
_FACTS = (
    versions.c.id.label("version"),
    versions.c.document,
    *documents.c["session", "item", "kind", "number", "day", "title", "body"],
)


class Filters(Struct, frozen=True, kw_only=True):
    """The filters of a search. An empty one does not narrow it."""

    sessions: tuple[int, ...] | None = None
    item: str = ""
    kind: str = ""
    body: str = ""
    first_day: date | None = None
    last_day: date | None = None

    def condition(self) -> ColumnElement[bool]:
        column = documents.c
        parts = [column[name] == getattr(self, name) for name in _NAMED if getattr(self, name)]
        parts += [column.session.in_(self.sessions)] if self.sessions is not None else []
        parts += [column.day >= self.first_day] if self.first_day else []
        parts += [column.day <= self.last_day] if self.last_day else []
        return and_(true(), *parts)


_NAMED = ("item", "kind", "body")


class PageMatch(Struct, frozen=True, kw_only=True):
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
    withdrawn: bool = False  # only organizers still find it


class SearchResults(Struct, frozen=True):
    places: list[PageMatch]
    capped: bool


class _Match(Record, frozen=True):
    version: int
    document: int
    session: int
    item: str
    kind: str
    number: str
    day: date | None
    title: str
    body: str


class _MatchWithTerms(_Match, frozen=True):
    terms: str


class _PageText(Record, frozen=True):
    id: int
    number: int
    text: str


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
    places = _with_withdrawals(connection, [*named, *others])
    return SearchResults(places, len(named) == MOST_TITLES or inside.capped)


def _with_withdrawals(connection: Connection, places: list[PageMatch]) -> list[PageMatch]:
    if not places:
        return places
    found = versions.c.id.in_({place.version for place in places})
    query = select(versions.c.id).join(documents).where(found, present_state() == State.WITHDRAWN)
    withdrawn = set(connection.scalars(query))
    return [replace(place, withdrawn=place.version in withdrawn) for place in places]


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
    """Search pages: ranked for a question in a whole sentence, otherwise by its exact words."""
    index = TermIndex(page_terms, PAGES_FULL_TEXT, span)
    question = read_question(query.text)
    if question.is_sentence and not question.is_exact:
        places = _by_question(connection, question, allowed, index)
        return SearchResults(places, len(places) == MAX_RANKED)
    places = _by_text(connection, query, allowed, index)
    return SearchResults(places, len(places) == MOST_PAGES)


def index_facts(connection: Connection, id: object) -> None:
    document = find_document(connection, id)
    terms = terms_of(document.title, _facts_text(document)) if document else None
    store_terms(connection, documents, id, terms)


def index_page(connection: Connection, id: object) -> None:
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


def _by_facts(
    connection: Connection, query: Query, current: ColumnElement[bool]
) -> list[PageMatch]:
    if len(query.words) > KEYWORDS:  # hardly any title has all of them, so one look saves four
        any_row = select_matches(connection, query, query.words, ROW_INDEX).limit(1)
        if connection.scalar(any_row.add_columns(search_terms.c.id)) is None:
            return []
    of_document = (search_terms.c.row_id == documents.c.id) & (
        search_terms.c.table_name == documents.name
    )
    result: dict[int, _MatchWithTerms] = {}
    for wanted in query.tiers():
        rows = select_matches(connection, query, wanted, ROW_INDEX)
        rows = (
            rows.join(documents, of_document)
            .join_from(documents, versions)
            .join_from(versions, renditions)
        )
        more = rows.add_columns(*_FACTS, search_terms.c.terms).where(current)
        _add_matches(connection, _MatchWithTerms, result, more, versions.c.id, MOST_TITLES)
        if len(result) == MOST_TITLES:
            break
    closest = sorted(result.values(), key=lambda match: query.rank(match.terms), reverse=True)
    return [_page_match(match, 1, _facts_text(match)) for match in closest]


def _by_text(
    connection: Connection, query: Query, current: ColumnElement[bool], index: TermIndex
) -> list[PageMatch]:
    result: dict[int, _Match] = {}
    for more in _page_searches(connection, query, current, index):
        _add_matches(connection, _Match, result, more, more.selected_columns.id, MOST_PAGES)
        if len(result) == MOST_PAGES:
            break
    texts = _load_texts(connection, list(result))
    places = [
        _page_match(match, texts[id].number, passage(query, texts[id].text))
        for id, match in result.items()
        if id in texts
    ]
    return _in_reading_order(places)


def _by_question(
    connection: Connection, question: Question, current: ColumnElement[bool], index: TermIndex
) -> list[PageMatch]:
    query = _join_versions(current, select(page_terms.c.id, page_terms.c.terms, *_FACTS))
    rows = VisibleRows(connection, query, index)
    ids, scorer = find_candidates(
        connection, question, index, partial(_join_versions, current), rows
    )
    if not ids:
        return []
    ranked = []
    for row in rows.get(ids):
        score = scorer.score(row.terms)
        if scorer.fits(row.terms, score):
            ranked.append((scorer.exact_matches(row.terms), score, row.id, row.version, row))
    ranked = sorted(ranked, reverse=True)[:MAX_RANKED]
    texts = _load_texts(connection, [row.id for *_, row in ranked])
    places = []
    for exact, score, id, _, row in ranked:
        if id in texts and (exact or score >= TAIL * ranked[0][1]):
            paragraphs = texts[id].text.split("\n")
            place = _page_match(
                _Match.from_row(row),
                texts[id].number,
                paragraphs[scorer.best_paragraph(paragraphs)],
            )
            places.append(replace(place, close=scorer.is_close(row.terms, score)))
    return places


def _join_versions(current: ColumnElement[bool], rows: Select[Any]) -> Select[Any]:
    rows = rows.join_from(page_terms, versions, page_terms.c.rendition == versions.c.rendition)
    return rows.join_from(versions, documents).join_from(versions, renditions).where(current)


def _page_searches(
    connection: Connection, query: Query, current: ColumnElement[bool], index: TermIndex
) -> Iterator[Select[Any]]:
    """Yield the statements to run in turn, until enough pages are found."""
    recent = recent_pages(connection, index.ids)
    phrases = [phrase for phrase in query.phrases if " " in phrase]
    for wanted in page_tiers(query):
        if recent.often_have(wanted):
            yield recent.having(
                _join_versions(current, select(page_terms.c.id, *_FACTS)), wanted + phrases
            )
        matches = select_matches(connection, query, wanted, index)
        yield _join_versions(current, matches.add_columns(page_terms.c.id, *_FACTS))


def _add_matches[MatchT: _Match](
    connection: Connection,
    kind: type[MatchT],
    result: dict[int, MatchT],
    rows: Select[Any],
    key: ColumnElement[Any],
    most: int,
) -> None:
    """Add a query's new rows to `result`, keyed by their first column, until it has `most`."""
    more = rows.where(key.not_in(list(result))).limit(most - len(result))
    result |= {row[0]: kind.from_row(row) for row in connection.execute(more)}


def _in_reading_order(places: list[PageMatch]) -> list[PageMatch]:
    """Reverse each run of one version's pages, because the index gives the last page first."""
    runs: list[list[PageMatch]] = []
    for place in places:
        if runs and runs[-1][0].version == place.version and runs[-1][0].page > place.page:
            runs[-1].insert(0, place)
        else:
            runs.append([place])
    return [place for run in runs for place in run]


def _load_texts(connection: Connection, ids: list[int]) -> dict[int, _PageText]:
    query = select(*pages.c["id", "number", "text"]).where(pages.c.id.in_(ids))
    return {page.id: page for page in fetch_all(connection, _PageText, query)}


def _page_match(match: _Match, page: int, text: str) -> PageMatch:
    facts = {column.name: getattr(match, column.name) for column in _FACTS}
    return PageMatch(**facts, page=page, text=text)


def _facts_text(document: Document | _Match) -> str:
    return joined(document.number, document.body)
