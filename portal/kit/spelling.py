"""Search that tolerates spelling variants, abbreviations and forms of citation.

The office's search rules already handle accents, tone placement and NFD. This module normalises
both terms and query on top of them, so the office's stored index needs no change.
"""

import re
from functools import lru_cache

from msgspec.structs import replace

from hub.meeting.sitting import names
from office.kit.search import rules
from office.kit.search.question import Question
from office.kit.search.rules import Piece, Query
from office.kit.search.spelling import ABBREVIATIONS, i_to_y, normalize_terms, y_to_i


def matches_name(raw_query: str, name: str) -> bool:
    """Return whether the query's words are prefixes of a name's. "Kì Anh" matches "Kỳ Anh"."""
    folded = (y_to_i(names.fold(text)) for text in (raw_query, name))
    return names.found(raw_query, name) or names.found(*folded)


def terms_of(title: str, text: str) -> str:
    """Return the search terms of a title and a text, with spelling variants made equal."""
    return normalize_terms(rules.terms_of(title, text))


def normalize_question(question: Question) -> Question:
    """Spell a question as this module's `terms_of` spells texts."""
    return replace(
        question,
        words=normalize_terms(" ".join(question.words)).split(),
        terms=list(map(y_to_i, question.terms)),
        related={y_to_i(term): weight for term, weight in question.related.items()},
        exact=list(map(normalize_terms, question.exact)),
        spellings={
            y_to_i(word): set(map(y_to_i, forms)) for word, forms in question.spellings.items()
        },
    )


class Search:
    """A parsed search. `query` matches and ranks the terms of this module's `terms_of`."""

    def __init__(self, raw_query: str) -> None:
        parsed = rules.parse(re.sub(r"\bkt[ -]+xh\b", "ktxh", raw_query, flags=re.IGNORECASE))
        normalized = normalize_terms(" ".join(parsed.words))
        phrases = list(map(normalize_terms, parsed.phrases))
        self.query = Query(normalized.split(), phrases, list(map(y_to_i, parsed.accented)))
        self._query_words = {normalize_terms(word) for word in parsed.words}
        abbreviations = [
            word for word in ABBREVIATIONS if f" {normalize_terms(word)} " in f" {normalized} "
        ]
        y_spellings = [i_to_y(word) for word in self.query.words]
        self._highlight_query = Query(
            [*self.query.words, *y_spellings, *" ".join(abbreviations).split()], [], []
        )

    def marked(self, text: str) -> list[Piece]:
        """Highlight matches. "HĐND" matches "hội đồng nhân dân" only as a whole phrase."""
        fragments = rules.highlight(self._highlight_query, text)
        return [(words, hit and self._matches_query(words)) for words, hit in fragments]

    def snippet(self, text: str) -> str:
        return rules.snippet(self._highlight_query, text)

    def _matches_query(self, words: str) -> bool:
        """Return whether a highlighted fragment has a whole word or abbreviation of the query."""
        return any(f" {word} " in _normalized_words(words) for word in self._query_words)


@lru_cache(maxsize=4096)
def _normalized_words(text: str) -> str:
    return f" {normalize_terms(' '.join(rules.parse(text).words))} "
