"""The search index of everything public, held in memory.

Its search terms are its words without case and diacritics; its `term` is the council's term of
office.
"""

import re
from datetime import date
from itertools import islice
from threading import Lock
from typing import NamedTuple
from weakref import WeakKeyDictionary

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import SECOND
from office.kit.search.rules import Query
from office.public.publishing.editions import stamp
from portal.council.entry import Entry
from portal.kit.modules import link_on
from portal.kit.portal import Portal
from portal.kit.requests import PortalRequest
from portal.kit.spelling import terms_of
from portal.parts import part_modules

Begun = list[tuple[date, str]]  # each term with its first day, the latest first

EARLIER = "earlier"  # than every term that has a public session
WAIT_SECONDS = 10
MOST_OF_A_PART = 1000  # results, so that a common word costs no more than a rare one
FRESH = 10 * SECOND  # a citizen's report or a new day changes entries, but not the stamp


class Index:
    """The public entries of one language, with their search terms.

    It follows what is published, and computes only the terms of new entries.
    """

    def __init__(self) -> None:
        self._lock = Lock()
        self._stamp = "", 0
        self._terms: dict[Entry, str] = {}
        self.begun: Begun = []

    def terms(self, request: PortalRequest) -> dict[Entry, str]:
        """Return every entry with its search terms, read anew if the public data may differ."""
        if not self._lock.acquire(timeout=WAIT_SECONDS):
            raise UserError("kit.busy")
        try:
            current = stamp(request.db, request.now), request.now // FRESH
            if current != self._stamp:
                self._terms, self._stamp = self._read(request), current
            return self._terms
        finally:
            self._lock.release()

    def _read(self, request: PortalRequest) -> dict[Entry, str]:
        """Collect all parts' entries with their search terms. Unchanged entries keep theirs."""
        every = [
            entry
            for part in part_modules("search").values()
            if hasattr(part, "entries")
            for entry in part.entries(request)
            if link_on(entry.path)
        ]
        self.begun = _terms_begun(every)
        return {
            entry: self._terms.get(entry)
            or terms_of(f"{entry.title} {entry.cited}", f"{entry.about} {entry.text}")
            for entry in (_in_term(entry, self.begun) for entry in every)
        }


def _terms_begun(every: list[Entry]) -> Begun:
    """Return the council's terms of office with their first days, from the sessions' entries."""
    held = ((entry.day, entry.term) for entry in every if entry.kind == "session" and entry.day)
    return sorted({(_begun_by(day, term), term) for day, term in held}, reverse=True)


def _in_term(entry: Entry, begun: Begun) -> Entry:
    """Return an entry with its term of office, by default the last to begin by its day."""
    if entry.term or not entry.day:
        return entry
    return replace(entry, term=next((term for first, term in begun if first <= entry.day), EARLIER))


def _begun_by(session: date, term: str) -> date:
    """Return a day by which a session's term had begun.

    Councils are elected in spring, so a term that names its years has begun by that July.
    """
    years = re.search(r"\b(20[0-9]{2})\W+20[0-9]{2}\b", term)
    return min(session, date(int(years[1]), 7, 1)) if years else session


_indexes: WeakKeyDictionary[Portal, dict[str, Index]] = WeakKeyDictionary()


def index_of(request: PortalRequest) -> Index:
    return _indexes.setdefault(request.portal, {}).setdefault(request.language, Index())


class Found(NamedTuple):
    entries: list[Entry]  # the closest first, and of equals the newest
    cut: bool  # a part with an index of its own had more than `MOST_OF_A_PART`


def search_entries(request: PortalRequest, query: Query) -> Found:
    """Return the entries that match a query exactly, the closest first.

    It asks this index, and each part that keeps its own and has `find(request, query)`.
    """
    index = index_of(request)
    hits = [(entry, terms) for entry, terms in index.terms(request).items() if query.matches(terms)]
    cut = False
    for part in (module for module in part_modules("search").values() if hasattr(module, "find")):
        found = list(islice(part.find(request, query), MOST_OF_A_PART + 1))
        hits += [(_in_term(entry, index.begun), terms) for entry, terms in found[:MOST_OF_A_PART]]
        cut = cut or len(found) > MOST_OF_A_PART
    hits.sort(key=lambda hit: (query.rank(hit[1]), hit[0].day or date.max), reverse=True)
    return Found([entry for entry, _ in hits], cut)


def kind_label(kind: str) -> str:
    """Return the key of a kind's label: the one in its part's `KINDS`, else the finder's own."""
    declared = (
        getattr(module, "KINDS", {}).get(kind) for module in part_modules("search").values()
    )
    return next(filter(None, declared), f"finder.kind_{kind}")
