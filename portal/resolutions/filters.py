"""The filters of the list of resolutions: what is ticked, and how many each choice would give."""

from collections import Counter
from collections.abc import Sequence
from functools import lru_cache
from typing import NamedTuple
from urllib.parse import parse_qsl, urlencode

from office.decisions.record.life.rules import PARTLY as PARTLY
from office.kit.search.rules import clean_query
from office.public.publishing.resolutions.public import PublishedResolution
from office.text.similarity.questions import read_question
from portal.council.entry import Entry
from portal.finder.answers import find_answers
from portal.kit.requests import PortalRequest
from portal.kit.spelling import Search, terms_of
from portal.resolutions.search import cited_as

FORCES = ("in_force", "amended", "uncertain", "not_yet", "suspended", "period_ended", "ended")
FACETS = ("force", "field", "year")
MOST_SET = 40


class Choice(NamedTuple):
    value: str
    found: int
    ticked: bool


def value_of(resolution: PublishedResolution, facet: str) -> str:
    force = resolution.force if resolution.force in FORCES else "ended"
    force = "amended" if resolution.force in PARTLY else force
    return {"force": force, "field": resolution.field, "year": str(resolution.day.year)}[facet]


@lru_cache(maxsize=16_384)
def _terms(title: str, cited: str) -> str:
    return terms_of(title, cited)


class Filters:
    """The search and the ticked facets of the list of resolutions.

    Ticks within a facet widen the list; each further facet narrows it.
    """

    def __init__(self, request: PortalRequest, every: Sequence[PublishedResolution]) -> None:
        self.words, self._every = clean_query(request.query.get("q", "")), every
        self.question = read_question(request.query.get("q", ""))
        self.passages: dict[str, Entry] = {}  # by path, where no title or number matches
        self.nearest = False
        if (query := Search(self.words).query).phrases:
            self._every = [
                act
                for act in every
                if query.matches(_terms(f"{act.title} {act.title_en}", cited_as(act)))
            ] or self._ask(request)
        self._values = {
            facet: sorted({value_of(resolution, facet) for resolution in every} - {""})
            for facet in FACETS
        }
        self._values |= {"force": list(FORCES), "year": self._values["year"][::-1]}
        asked = dict.fromkeys(parse_qsl(request.url.partition("?")[2]))
        ticked = [(name, value) for name, value in asked if name in FACETS and value.isprintable()]
        self.set = [("q", self.words)] * bool(self.words) + ticked[:MOST_SET]

    def _ask(self, request: PortalRequest) -> list[PublishedResolution]:
        entries, _, self.nearest = find_answers(request, self.question, only_acts=True)
        for entry in entries:
            self.passages.setdefault(entry.page, entry)
        by_path = {resolution.path: resolution for resolution in self._every}
        return [by_path[path] for path in self.passages if path in by_path]

    def found(self, but: str = "") -> list[PublishedResolution]:
        """Return the resolutions that pass all facets, ignoring the facet `but`."""
        facets = {name for name, _ in self.set} - {"q", but}
        return [
            resolution
            for resolution in self._every
            if all((facet, value_of(resolution, facet)) in self.set for facet in facets)
        ]

    def choices(self, facet: str) -> list[Choice]:
        """Return a facet's values, each with how many resolutions it would give."""
        counts = Counter(value_of(resolution, facet) for resolution in self.found(but=facet))
        return [
            Choice(value, counts[value], (facet, value) in self.set)
            for value in self._values[facet]
        ]

    def without(self, name: str, value: str) -> str:
        """Return the list's address with one filter taken off."""
        return "/resolutions?" + urlencode([entry for entry in self.set if entry != (name, value)])
