"""Ranks what is public against a question: passages of acts, pages of papers, other entries."""

from collections.abc import Iterator
from functools import lru_cache
from heapq import nlargest
from typing import NamedTuple

from msgspec.structs import replace

from office.decisions.library.search.passages import ENDED_ACT, Passage
from office.decisions.record.life.rules import OUTDATED
from office.kit.search.candidates import MAX_CANDIDATES, MAX_PHRASES, SAMPLE_SIZE
from office.kit.search.question import Question
from office.kit.search.rules import JOINT
from office.kit.search.scoring import Scorer
from office.kit.search.sources import joined
from office.public.publishing.resolutions.public import find_passages
from office.public.publishing.sessions.public import find_pages
from portal.council.entry import Entry
from portal.kit.requests import PortalRequest
from portal.kit.spelling import normalize_question, terms_of
from portal.resolutions.search import passage_of

MAX_SCANS = 24  # of all entries, so that a long question costs no more than a short one
_cached_terms = lru_cache(maxsize=4096)(terms_of)


class Match(NamedTuple):
    exact: bool  # it has a quoted phrase or number of the question
    close: bool  # else it is only among the nearest
    score: float
    entry: Entry
    passage: Passage | None = None  # if the entry is from an act

    @property
    def rank(self) -> tuple[bool, bool, float]:
        """The sort key: exact, then close, then by score, which is lower for an outdated act."""
        is_lowered = self.entry.status in OUTDATED and not self.exact
        return self.exact, self.close, self.score * (ENDED_ACT if is_lowered else 1)


class Ranking:
    """Scores public content against one question.

    `indexed` has the public entries with their terms. Nothing else can be a result.
    """

    def __init__(
        self, request: PortalRequest, question: Question, indexed: dict[Entry, str]
    ) -> None:
        self._request, self._question, self._indexed = request, question, indexed
        sample = list(indexed.values())[:: len(indexed) // SAMPLE_SIZE + 1]
        self._scorer = Scorer.among(normalize_question(question), sample)

    def acts(self, *, meaning: bool) -> Iterator[Match]:
        acts = {entry.act: entry for entry in self._indexed if entry.in_library}
        settings = self._request.settings if meaning else None
        with self._request.office.connect() as connection:
            passages = find_passages(connection, self._question, list(acts), settings)
        for passage in passages:
            if entry := passage_of(acts[passage.act], passage):
                match = Match(passage.exact, passage.close, passage.score, entry, passage)
                yield self._quoted(match) if acts[passage.act].parts else match

    def pages(self) -> Iterator[Match]:
        request = self._request
        papers = {entry.path: entry for entry in self._indexed if entry.kind == "document"}
        if not papers:
            return
        with request.office.connect() as connection:
            pages = find_pages(connection, self._question.text, request.now)
        for document, place in pages:
            if paper := papers.get(document.path):
                about = joined(request.t("finder.page", number=place.page), paper.about)
                path = f"{paper.path}#page={place.page}"
                yield from self._match(replace(paper, path=path, about=about, text=place.text))

    def entries(self) -> Iterator[Match]:
        """Yield the matching entries of the index; of an act, only its best article.

        An act whose text only the library has is left to `acts`.
        """
        for entry in self._candidates():
            if entry.parts:
                parts = (replace(part, term=entry.term) for part in entry.parts)
                matches = (match for part in parts for match in self._match(part))
                yield from nlargest(1, matches, key=lambda match: match.rank)
            else:
                yield from self._match(entry)

    def _candidates(self) -> list[Entry]:
        """Return the entries that hold most of the question's phrases, to be scored in full."""
        weights = self._scorer.weights
        pairs = nlargest(
            MAX_SCANS, filter(lambda term: JOINT in term, weights), weights.__getitem__
        )
        phrases = {f" {pair.replace(JOINT, ' ')} ": weights[pair] for pair in pairs}
        phrases |= {f" {phrase} ": 1.0 for phrase in self._scorer.question.exact[:MAX_PHRASES]}
        scores: dict[Entry, float] = {}
        for entry, terms in self._indexed.items():
            if entry.parts or not entry.in_library:
                scores[entry] = sum(weight for phrase, weight in phrases.items() if phrase in terms)
        return nlargest(MAX_CANDIDATES, filter(scores.get, scores), scores.__getitem__)

    def _match(self, entry: Entry) -> Iterator[Match]:
        terms = self._indexed.get(entry) or _cached_terms(
            entry.title, f"{entry.about} {entry.text}"
        )
        score, exact = self._scorer.score(terms), self._scorer.exact_matches(terms) > 0
        if self._scorer.fits(terms, score):
            yield self._quoted(Match(exact, self._scorer.is_close(terms, score), score, entry))

    def _quoted(self, match: Match) -> Match:
        """Return an act's match with a passage that begins at the paragraph that fits best."""
        entry = match.entry
        if not entry.act:
            return match
        paragraphs = entry.text.split("\n")
        start = self._scorer.best_paragraph(paragraphs)
        passage = Passage(
            act=entry.act,
            annex=entry.annex,
            article=entry.article,
            anchor=entry.path.partition("#")[2],
            text=entry.text,
            quote=" ".join(paragraphs[start:]),
            score=match.score,
            exact=match.exact,
            close=match.close,
            paragraph=start,
        )
        return match._replace(passage=passage)
