"""Find the office's pages and actions by their names."""

from collections.abc import Iterator
from functools import lru_cache, partial
from heapq import nlargest
from itertools import pairwise

from hub.catalogue import text
from hub.meeting.sitting.terms import distinct_names
from hub.web.requests import PageRequest
from office.kit.navigation import active_entries, allowed_entries
from office.kit.search.rules import Query, cached_terms, parse
from office.kit.search.sources import Hit, joined
from office.kit.sessions import next_session
from office.kit.slice import Entry

NEW_SESSION = "/office/next-session"
MAX_PARTIAL_MATCHES = 3
_cached_parse = lru_cache(maxsize=4096)(parse)


def find_pages(request: PageRequest, query: Query) -> Iterator[tuple[Hit, tuple[int, ...]]]:
    """Yield each page that matches the query, with its rank.

    A hit's text says where the page is in the menu, so that the user finds it the next time.
    """
    t = partial(text, request.user.language)
    labels = {entry.path: entry.label for entry in active_entries() if not entry.action}
    entries = allowed_entries(request)
    ranks = {path: _rank(request, query, entry) for path, entry in entries.items()}
    if NEW_SESSION in entries and not next_session(request):
        # A session's pages do not exist yet, so the best of them leads to creating one.
        missing = [entry for entry in active_entries() if "{session}" in entry.path]
        best = max(entries[NEW_SESSION], *missing, key=partial(_rank, request, query))
        if best is not entries[NEW_SESSION]:
            entries[NEW_SESSION] = best
            ranks[NEW_SESSION] = _rank(request, query, best)[:3]  # existing pages win a tie
    for path in _matching_paths(ranks):
        entry = entries[path]
        where = joined(
            t("next_session.create_first") if path == NEW_SESSION != entry.path else "",
            t(f"areas.{entry.area}"),
            t(labels[entry.parent]) if entry.parent in labels else "",
            _session_name(request, path),
            t(f"shell.period_{entry.period}") if entry.period else "",
        )
        yield Hit(t(entry.label), path, where), ranks[path]


def _rank(request: PageRequest, query: Query, entry: Entry) -> tuple[int, ...]:
    """Return a page's rank, in which a higher tuple is better.

    It says whether the page's names have all the query's words, how long a name the query contains
    whole, how many of the words match otherwise, and then how exactly they do.
    """
    t = partial(text, request.user.language)
    title = t(entry.label)
    other_names = ",".join(t(key) for key in (entry.tab, entry.keywords) if key)
    terms = cached_terms(title, other_names)
    has_all = query.matches(terms)
    named = max(_named_words(query, name) for name in (title, *other_names.split(",")))
    return (has_all, named, 0 if has_all else _most_words(query, terms), *query.rank(terms))


def _matching_paths(ranks: dict[str, tuple[int, ...]]) -> list[str]:
    if paths := [path for path, (has_all, named, *_) in ranks.items() if has_all or named]:
        return paths
    paths = [path for path, (_, _, most_words, *_) in ranks.items() if most_words]
    return nlargest(MAX_PARTIAL_MATCHES, paths, key=lambda path: ranks[path])


def _most_words(query: Query, terms: str) -> int:
    """Count the query's words that are in the terms. Return 0 unless they are more than half.

    Only adjacent words count, since lone syllables would match people's names. A query with a
    number or quotes also gives 0, because it looks for a record and not for a page.
    """
    if any(letter.isdecimal() or letter in '"“”' for letter in query.text):
        return 0
    pairs = (pair for pair in pairwise(query.words) if f" {' '.join(pair)} " in terms)
    count = len({word for pair in pairs for word in pair})
    return count if 2 * count > len(set(query.words)) else 0


def _named_words(query: Query, name: str) -> int:
    """Return the number of words in a name if the query has them all, or else 0.

    The name must have two words or more, and make up half of the query, as in "how to add a
    delegate".
    """
    words = set(_cached_parse(name).words)
    enough = max(2, len(query.words) / 2)
    return len(words) if len(words) >= enough and words.issubset(query.words) else 0


def _session_name(request: PageRequest, path: str) -> str:
    rule = request.site.pages.rule_for(path)
    number = rule.session_in(path) if rule else None
    return distinct_names(request.site.sessions.outlines()).get(number, "") if number else ""
