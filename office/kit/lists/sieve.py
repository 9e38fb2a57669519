"""Search, tabs and a filter by body for a list whose rows are worked out in Python.

A list whose stages stand in its table takes a `Listing`. The macro `sieve_bar` draws this one.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple
from urllib.parse import urlencode

from hub.web.requests import PageRequest
from office.kit.lists.listing import MAX_SEARCH_WORDS
from office.kit.paging import Paginator
from office.kit.tabular.words import normalize_text


class SievedRow[Item](NamedTuple):
    """An item with the texts that find it, the tab that it is under, and its body."""

    item: Item
    texts: Sequence[str]
    tab: str
    body: str


class Sieve[Item]:
    """The page of items that the query asks for. A tab's name is the catalogue key of its label."""

    def __init__(
        self, request: PageRequest, rows: Iterable[SievedRow[Item]], tabs: Sequence[str]
    ) -> None:
        every = list(rows)
        self.path = request.user.path.partition("?")[0]
        self.empty = not every
        self.words = request.query.get("q", "")[:200]
        self.body = request.query.get("body", "")
        self.tab = next((tab for tab in tabs if tab == request.query.get("tab")), "")
        self.bodies = sorted({row.body for row in every if row.body}, key=normalize_text)
        wanted = normalize_text(self.words).split()[:MAX_SEARCH_WORDS]
        found = [row for row in every if self.body in ("", row.body) and _has_words(row, wanted)]
        by_tab = {tab: [row.item for row in found if tab in ("", row.tab)] for tab in ("", *tabs)}
        self.counts = {tab: len(items) for tab, items in by_tab.items()}
        self.paginator = Paginator(request, self.counts[self.tab])
        self.items = self.paginator.slice(by_tab[self.tab])

    def link(self, tab: str) -> str:
        query = {"tab": tab, "q": self.words, "body": self.body}
        return f"{self.path}?{urlencode({name: value for name, value in query.items() if value})}"


def _has_words[Item](row: SievedRow[Item], wanted: Sequence[str]) -> bool:
    """Return whether a row has all words. Words match by prefix, and numbers anywhere."""
    words = f" {normalize_text(' '.join(row.texts))}" if wanted else ""
    return all((word if word.isdecimal() else f" {word}") in words for word in wanted)
