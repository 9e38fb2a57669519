"""Everything public with its terms, in memory. The office's own index is never asked."""

from __future__ import annotations

import re
from datetime import date
from threading import Lock
from typing import TYPE_CHECKING
from weakref import WeakKeyDictionary

from msgspec.structs import replace

from hub.meeting.base import SECOND, Refused
from office.publishing.editions import stamp
from portal.kit.spelling import terms_of
from portal.parts import offered

if TYPE_CHECKING:
    from office.kit.search.rules import Query
    from portal.council.entry import Entry
    from portal.kit.portal import Portal
    from portal.kit.visit import Visit

EARLIER = "earlier"  # than every term that has a public session
WAIT_SECONDS = 10
FRESH = 10 * SECOND  # a part may also hide something or change its state without a new edition


class Index:
    """Of one language. It follows what is published, and works out only new terms."""

    def __init__(self) -> None:
        self._lock = Lock()
        self._stamp = "", 0
        self._terms: dict[Entry, str] = {}

    def terms(self, visit: Visit) -> dict[Entry, str]:
        if not self._lock.acquire(timeout=WAIT_SECONDS):
            raise Refused("kit.busy")
        try:
            with visit.office.connect() as connection:
                current = stamp(connection, visit.now), visit.now // FRESH
            if current != self._stamp:
                self._terms, self._stamp = self._read(visit), current
            return self._terms
        finally:
            self._lock.release()

    def _read(self, visit: Visit) -> dict[Entry, str]:
        every = [it for part in offered("finding").values() for it in part.entries(visit)]
        return {
            it: self._terms.get(it) or terms_of(f"{it.title} {it.cited}", f"{it.about} {it.text}")
            for it in _in_terms(every)
        }


def _in_terms(every: list[Entry]) -> list[Entry]:
    """What no session holds belongs to the last term that had begun by its day."""
    held = ((it.day, it.term) for it in every if it.kind == "session" and it.day)
    begun = sorted((_begun_by(day, term), term) for day, term in held)

    def term_on(day: date) -> str:
        return next((term for first, term in reversed(begun) if first <= day), EARLIER)

    return [it if it.term or not it.day else replace(it, term=term_on(it.day)) for it in every]


def _begun_by(session: date, term: str) -> date:
    """Councils are elected in spring, so a term that names its years has begun by that July."""
    years = re.search(r"\b(20[0-9]{2})\W+20[0-9]{2}\b", term)
    return min(session, date(int(years[1]), 7, 1)) if years else session


_indexes: WeakKeyDictionary[Portal, dict[str, Index]] = WeakKeyDictionary()


def found(visit: Visit, query: Query) -> list[Entry]:
    """Return the closest first, and of equals the newest."""
    index = _indexes.setdefault(visit.portal, {}).setdefault(visit.language, Index())
    ranks = {it: query.rank(its) for it, its in index.terms(visit).items() if query.matches(its)}
    return sorted(ranks, key=lambda it: (ranks[it], it.day or date.max), reverse=True)
