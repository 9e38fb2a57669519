"""Find the office's pages and actions by their names."""

from collections.abc import Iterator
from functools import lru_cache, partial

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.navigation import active_entries, allowed_entries
from office.kit.search.rules import Query, cached_terms, parse
from office.kit.search.sources import Hit, joined

_cached_parse = lru_cache(maxsize=4096)(parse)


def find_pages(request: PageRequest, query: Query) -> Iterator[tuple[Hit, tuple[int, ...]]]:
    """Yield each match with its rank. Its text says where the page is, for the next time."""
    t = partial(text, request.user.language)
    labels = {entry.path: entry.label for entry in active_entries() if not entry.action}
    for path, entry in allowed_entries(request).items():
        title = t(entry.label)
        other_names = ",".join(t(key) for key in (entry.tab, entry.keywords) if key)
        terms = cached_terms(title, other_names)
        named = max(_named_words(query, name) for name in (title, *other_names.split(",")))
        if not named and not query.matches(terms):
            continue
        where = joined(
            t(f"areas.{entry.area}"),
            t(labels[entry.parent]) if entry.parent in labels else "",
            _session_name(request, path),
            t(f"shell.period_{entry.period}") if entry.period else "",
        )
        yield Hit(title, path, where), (query.matches(terms), named, *query.rank(terms))


def _named_words(query: Query, name: str) -> int:
    """Count the words of a name that makes up half the query, as in "how to add a delegate"."""
    words = set(_cached_parse(name).words)
    enough = max(2, len(query.words) / 2)
    return len(words) if len(words) >= enough and words.issubset(query.words) else 0


def _session_name(request: PageRequest, path: str) -> str:
    rule = request.site.pages.rule_for(path)
    number = rule.session_in(path) if rule else None
    outline = request.site.sessions.outlines().get(number) if number else None
    return outline.session.name if outline else ""
