"""The page of results: all that the slices let this person find, the closest first."""

from __future__ import annotations

import logging
from collections import Counter
from datetime import date
from functools import cache, lru_cache, partial
from typing import TYPE_CHECKING

from msgspec import Struct
from sqlalchemy.exc import SQLAlchemyError

from hub.catalogue import text
from hub.web.rendering import may_see
from office.kit.forms.fields import phone_number
from office.kit.navigation import open_entries
from office.kit.registry import slices
from office.kit.rendering import show
from office.kit.search.index import MOST, matching, tables_with
from office.kit.search.rules import Query, marked, parse, snippet, terms_of, tidy_query
from office.kit.search.sources import Hit, ListSearch, OwnSearch, Source, TableSearch

if TYPE_CHECKING:
    from collections.abc import Iterator

    from starlette.responses import Response

    from hub.web.asking import Ask

PAGE = 20
_listed_terms = lru_cache(maxsize=8192)(terms_of)  # lists bring the same texts at every search
log = logging.getLogger(__name__)


class Result(Struct, frozen=True):
    """A hit, the label of its source, and how close it is."""

    kind: str
    hit: Hit
    rank: tuple[int, ...]


class Results(Struct):
    """All that was found, and why that may not be all there is."""

    rows: list[Result] = []
    capped: bool = False
    failed: bool = False


def results(ask: Ask) -> Response:
    """Show twenty results, and how many there are of each kind."""
    typed = tidy_query(ask.query.get("q", ""))
    query, newest = parse(phone_number(typed) or typed), ask.query.get("order") == "newest"
    found = search(ask, query) if query.words else Results()
    kinds = Counter(row.kind for row in found.rows)
    kind = next((one for one in kinds if one == ask.query.get("kind")), "")
    rows = [row for row in found.rows if kind in ("", row.kind)]
    rows.sort(key=partial(_order, newest), reverse=True)
    first = next((n for n in range(0, len(rows), PAGE) if str(n) == ask.query.get("from")), 0)
    return show(
        ask,
        "search/results.html",
        asked={"q": typed, "kind": kind, "order": "newest" if newest else ""},
        found=found,
        kinds=kinds,
        rows=rows,
        first=first,
        size=PAGE,
        marked=partial(marked, query),
        snippet=partial(snippet, query),
    )


def search(ask: Ask, query: Query) -> Results:
    """Ask every source. Sessions and people are still found while the office's tables are not."""
    found, tables = Results(), cache(partial(_tables, ask, query))
    for source in (source for one in slices() for source in one.search):
        if found.failed and not isinstance(source, ListSearch):
            continue  # each would wait for the same database again
        try:
            if isinstance(source, TableSearch) and source.table.name not in tables():
                continue
            hits, capped = _hits(ask, source, query)
        except SQLAlchemyError:
            log.warning("a table of the office could not be searched", exc_info=True)
            found.failed = True
            continue
        hits = [one for one in hits if _may_open(ask, one[0])]
        found.capped |= capped and bool(hits)
        found.rows += [Result(source.label, hit, query.rank(terms)) for hit, terms in hits]
    return found


def page_hits(ask: Ask) -> Iterator[Hit]:
    """Yield the pages of the navigation, to be found by their names and their areas'."""
    say = partial(text, ask.here.language)
    for path, entry in open_entries(ask).items():
        yield Hit(say(entry.label), path, say(f"areas.{entry.area}"))


def _tables(ask: Ask, query: Query) -> set[str]:
    with ask.site.office.connect() as connection:
        return tables_with(connection, query)


def _hits(ask: Ask, source: Source, query: Query) -> tuple[list[tuple[Hit, str]], bool]:
    """Return a source's hits with their terms, and whether it may have more."""
    if isinstance(source, ListSearch):
        listed = ((hit, _listed_terms(hit.title, hit.text)) for hit in source.hits(ask))
        return [(hit, terms) for hit, terms in listed if query.matches(terms)], False
    if isinstance(source, OwnSearch):
        own, capped = source.find(ask, query)
        return [(hit, terms_of(hit.title, hit.text)) for hit in own], capped
    visible = source.visible(ask)
    with ask.site.office.connect() as connection:
        hits = matching(connection, source, query, visible)
    return hits, len(hits) == MOST


def _may_open(ask: Ask, hit: Hit) -> bool:
    return may_see(ask.site, ask.here, hit.path)


def _order(newest: bool, row: Result) -> tuple[int, ...]:
    day = (row.hit.day or date.min).toordinal()
    return (day, *row.rank) if newest else (*row.rank, day)
