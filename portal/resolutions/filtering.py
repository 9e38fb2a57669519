"""The list's filters: what is ticked, and how many each choice would give."""

from __future__ import annotations

from collections import Counter
from functools import lru_cache
from typing import TYPE_CHECKING, NamedTuple
from urllib.parse import parse_qsl, urlencode

from portal.kit.spelling import Search, terms_of
from portal.resolutions.finding import cited_as

if TYPE_CHECKING:
    from collections.abc import Sequence

    from office.publishing.resolutions.public import Resolution
    from portal.kit.visit import Visit

FORCES = ("in_force", "amended", "not_yet", "ended")
FACETS = ("force", "field", "year")
MOST_SET = 40


class Choice(NamedTuple):
    value: str
    found: int
    ticked: bool


def value_of(one: Resolution, facet: str) -> str:
    force = one.force if one.force in FORCES else "ended"
    return {"force": force, "field": one.field, "year": str(one.day.year)}[facet]


@lru_cache(maxsize=4096)
def _terms(title: str, cited: str) -> str:
    return terms_of(title, cited)


class Filters:
    """Ticks within a facet widen the list; each further facet narrows it."""

    def __init__(self, visit: Visit, every: Sequence[Resolution]) -> None:
        self.words, self._every = visit.query.get("q", "")[:200].strip(), every
        self._values = {it: sorted({value_of(one, it) for one in every} - {""}) for it in FACETS}
        self._values |= {"force": list(FORCES), "year": self._values["year"][::-1]}
        asked = dict.fromkeys(parse_qsl(visit.url.partition("?")[2]))
        ticked = [(name, it) for name, it in asked if name in FACETS and it.isprintable()]
        self.set = [("q", self.words)] * bool(self.words) + ticked[:MOST_SET]

    def found(self, but: str = "") -> list[Resolution]:
        query = Search(self.words).query
        facets = {name for name, _ in self.set} - {"q", but}
        return [
            one
            for one in self._every
            if all((it, value_of(one, it)) in self.set for it in facets)
            and (
                not query.phrases
                or query.matches(_terms(f"{one.title} {one.title_en}", cited_as(one)))
            )
        ]

    def choices(self, facet: str) -> list[Choice]:
        counts = Counter(value_of(it, facet) for it in self.found(but=facet))
        return [Choice(it, counts[it], (facet, it) in self.set) for it in self._values[facet]]

    def without(self, name: str, value: str) -> str:
        return "/resolutions?" + urlencode([it for it in self.set if it != (name, value)])
