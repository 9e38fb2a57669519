"""The search results page, which ranks hits from every feature package."""

import logging
import re
from collections import Counter
from collections.abc import Callable, Iterator
from datetime import date
from functools import cache, partial
from operator import itemgetter

from msgspec import Struct
from sqlalchemy.exc import SQLAlchemyError
from starlette.responses import Response

from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.kit.council.workspace import (
    COUNCIL_WORK,
    DELEGATION_WORK,
    call_in_workspace,
)
from office.kit.forms.fields import normalize_phone
from office.kit.registry import active_slices, shared_slices
from office.kit.rendering import render
from office.kit.search.index import MAX_HITS, find_matches, matches_by_table
from office.kit.search.pages import find_pages
from office.kit.search.question import parse_question
from office.kit.search.rules import Query, cached_terms, clean_query, is_too_long, parse, terms_of
from office.kit.search.sources import Hit, ListSearch, OwnSearch, Source
from office.kit.workspaces import (
    serves_delegation,
)

PAGE_SIZE = 20
PINNED_PAGES = 3  # the best pages and actions stand above all records
# The guard's decision depends on a session's number, but not on a row's id.
_NUMBER = re.compile(r"(?<=/)(?<!/sessions/)(?<!/meetings/)\d+")
log = logging.getLogger(__name__)


class Result(Struct, frozen=True):
    kind: str
    hit: Hit
    rank: tuple[int, ...] = ()
    pinned: bool = False
    position: int = 0  # among the hits of a ranked source


class Results(Struct):
    rows: list[Result] = []
    capped: bool = False
    failed: bool = False


def search_page(request: PageRequest) -> Response:
    raw_query = clean_query(request.query.get("q", ""))
    query = parse(normalize_phone(raw_query) or raw_query)
    newest = request.query.get("order") == "newest"
    matches = search(request, query) if query.words else Results()
    kinds = Counter(row.kind for row in matches.rows)
    kind = next((label for label in kinds if label == request.query.get("kind")), "")
    rows = [row for row in matches.rows if kind in ("", row.kind)]
    rows.sort(key=partial(_sort_key, newest), reverse=True)
    page_starts = {str(offset): offset for offset in range(0, len(rows), PAGE_SIZE)}
    first = page_starts.get(request.query.get("from", ""), 0)
    return render(
        request,
        "search/results.html",
        asked={"q": raw_query, "kind": kind, "order": "newest" if newest else ""},
        found=matches,
        kinds=kinds,
        rows=rows,
        first=first,
        size=PAGE_SIZE,
        question=parse_question(query.text),
        too_long=is_too_long(request.query.get("q", "")),
    )


def search(request: PageRequest, query: Query) -> Results:
    """Query every source. List sources still work when the office database is unavailable."""
    matches = Results()
    pages = sorted(find_pages(request, query), key=itemgetter(1), reverse=True)
    matches.rows += [
        Result("search.page", hit, (), pinned=position < PINNED_PAGES)
        for position, (hit, _) in enumerate(pages)
    ]
    get_counts = cache(partial(_count_matches, request, query))
    may_open = cache(partial(may_see, request.site, request.user))
    for workspace, source in _sources(request):
        if matches.failed and not isinstance(source, ListSearch):
            continue  # each would wait for the same database again
        try:
            hits, capped = call_in_workspace(workspace, _hits, request, source, query, get_counts)
        except SQLAlchemyError:
            log.warning("a table of the office could not be searched", exc_info=True)
            matches.failed = True
            continue
        hits = [pair for pair in hits if may_open(_NUMBER.sub("0", pair[0].path))]
        matches.capped |= capped and bool(hits)
        matches.rows += _rank(source, query, hits)
    duplicates = {path for row in matches.rows for path in row.hit.duplicates}
    matches.rows = [row for row in matches.rows if row.hit.path.partition("?")[0] not in duplicates]
    return matches


def _rank(source: Source, query: Query, hits: list[tuple[Hit, str]]) -> list[Result]:
    if not (isinstance(source, OwnSearch) and source.ranked):
        return [Result(source.label, hit, query.rank(terms)) for hit, terms in hits]
    # The ranks only place these hits among those of other sources: the first gets the best.
    partial_match = (0,) if any(hit.close for hit, _ in hits) else ()
    ranks = [query.rank(terms) if query.matches(terms) else partial_match for _, terms in hits]
    ranks.sort(reverse=True)
    return [
        Result(source.label, hit, ranks[position], position=position)
        for position, (hit, _) in enumerate(hits)
    ]


def _sources(request: PageRequest) -> Iterator[tuple[str, Source]]:
    shared = shared_slices() if serves_delegation(request) else []
    for slice_ in active_slices():
        yield from ((COUNCIL_WORK, source) for source in slice_.search)
        if slice_ in shared:
            yield from ((DELEGATION_WORK, source) for source in slice_.search)


def _count_matches(request: PageRequest, query: Query) -> dict[str, int]:
    with request.site.office.connect() as connection:
        return matches_by_table(connection, query)


def _hits(
    request: PageRequest, source: Source, query: Query, get_counts: Callable[[], dict[str, int]]
) -> tuple[list[tuple[Hit, str]], bool]:
    """Return a source's hits with their terms, and whether it may have more."""
    if isinstance(source, ListSearch):
        candidates = ((hit, cached_terms(hit.title, hit.text)) for hit in source.hits(request))
        return [(hit, terms) for hit, terms in candidates if query.matches(terms)], False
    if isinstance(source, OwnSearch):
        source_hits, capped = source.find(request, query)
        return [(hit, terms_of(hit.title, hit.text)) for hit in source_hits], capped
    if not (count := get_counts().get(source.table.name)):
        return [], False
    visible = source.visible(request)
    with request.site.office.connect() as connection:
        hits = find_matches(connection, source, query, visible, few=count <= MAX_HITS)
    return hits, len(hits) == MAX_HITS


def _sort_key(newest: bool, row: Result) -> tuple[object, ...]:
    day = (row.hit.day or date.min).toordinal()
    if newest:
        return day, row.rank
    # Among equals, an act with its status answers better than a paper about it.
    return row.pinned, row.rank, -row.position, bool(row.hit.status), day
