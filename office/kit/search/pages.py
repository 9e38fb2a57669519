"""The page of results: all that the slices let this person find, the closest first."""

from __future__ import annotations

import logging
import re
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
from office.kit.search.index import MOST, matches_by_table, matching
from office.kit.search.rules import Query, marked, parse, snippet, terms_of, tidy_query
from office.kit.search.sources import Hit, ListSearch, OwnSearch, Source

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator

    from starlette.responses import Response

    from hub.web.asking import Ask

PAGE = 20
_NUMBER = re.compile(r"(?<=/)\d+")  # the guard judges the pages of all rows alike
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
    found, counted = Results(), cache(partial(_counted, ask, query))
    may_open = cache(partial(may_see, ask.site, ask.here))
    for source in (source for one in slices() for source in one.search):
        if found.failed and not isinstance(source, ListSearch):
            continue  # each would wait for the same database again
        try:
            hits, capped = _hits(ask, source, query, counted)
        except SQLAlchemyError:
            log.warning("a table of the office could not be searched", exc_info=True)
            found.failed = True
            continue
        hits = [one for one in hits if may_open(_NUMBER.sub("0", one[0].path))]
        found.capped |= capped and bool(hits)
        found.rows += [Result(source.label, hit, query.rank(terms)) for hit, terms in hits]
    return found


def page_hits(ask: Ask) -> Iterator[Hit]:
    """Yield the pages of the navigation, to be found by their names and their areas'."""
    say = partial(text, ask.here.language)
    for path, entry in open_entries(ask).items():
        yield Hit(say(entry.label), path, say(f"areas.{entry.area}"))


def _counted(ask: Ask, query: Query) -> dict[str, int]:
    with ask.site.office.connect() as connection:
        return matches_by_table(connection, query)


def _hits(
    ask: Ask, source: Source, query: Query, counted: Callable[[], dict[str, int]]
) -> tuple[list[tuple[Hit, str]], bool]:
    """Return a source's hits with their terms, and whether it may have more."""
    if isinstance(source, ListSearch):
        listed = ((hit, _listed_terms(hit.title, hit.text)) for hit in source.hits(ask))
        return [(hit, terms) for hit, terms in listed if query.matches(terms)], False
    if isinstance(source, OwnSearch):
        own, capped = source.find(ask, query)
        return [(hit, terms_of(hit.title, hit.text)) for hit in own], capped
    if not (count := counted().get(source.table.name)):
        return [], False
    visible = source.visible(ask)
    with ask.site.office.connect() as connection:
        hits = matching(connection, source, query, visible, few=count <= MOST)
    return hits, len(hits) == MOST


def _order(newest: bool, row: Result) -> tuple[int, ...]:
    day = (row.hit.day or date.min).toordinal()
    return (day, *row.rank) if newest else (*row.rank, day)
