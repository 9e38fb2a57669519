"""Score a text's terms against a question with BM25.

A text's terms are one string of three parts, separated by `GAP`: its title's folded words, its
body's, and then its words with diacritics and its pairs.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from math import log

from office.kit.search.question import Question
from office.kit.search.rules import GAP, JOINT, folded_words
from office.kit.search.spelling import ABBREVIATIONS

K1, B = 1.2, 0.75  # BM25's usual constants
FEW_TEXTS = 20  # among fewer, a word that all have need not be a common one
OTHER_DIACRITICS = 0.4  # usually another word, but it may be a typing or OCR error
MAX_RELATED = 0.4  # of a related term's weight, however rare it is
# A text that has each of the question's terms once scores about 1.
MIN_SCORE, GOOD_SCORE = 0.13, 0.45
TAIL = 0.4  # of the best score; what has less is not shown


class Scorer:
    """Scores texts of one collection. `counts` says how many of them have each term."""

    def __init__(
        self, question: Question, counts: Mapping[str, float], texts: float, mean_length: float
    ) -> None:
        self.question = question
        self._mean_length = max(mean_length, 1)
        texts += FEW_TEXTS
        rarity = {
            term: weight * log((texts + 1) / (min(counts.get(term, 0), texts) + 0.5))
            for term, weight in question.weights.items()
        }
        total = sum(rarity[term] for term in question.terms) or 1
        self.weights = {term: weight / total for term, weight in rarity.items()}
        # Where nearly every text has the question's own words, a rare related one would hide them.
        for term, weight in question.related.items():
            self.weights[term] = min(self.weights[term], MAX_RELATED * weight)
        self._terms = [
            (term.partition(JOINT)[0], term.rpartition(JOINT)[2], _phrase(term), weight)
            for term, weight in self.weights.items()
        ]
        self._synonyms = {_phrase(term): self.weights[term] for term in question.synonyms}
        self._pairs = {_phrase(term) for term in self.weights if JOINT in term}
        self._pairs -= self._synonyms.keys()
        self._words = {word for term in self.weights for word in term.split(JOINT)}
        self._words.update(*question.spellings.values())

    @classmethod
    def among(cls, question: Question, texts: Sequence[str]) -> Scorer:
        """Return the scorer for a collection in memory, given as each text's terms."""
        phrases = {term: _phrase(term) for term in question.weights}
        counts = {term: sum(phrase in text for text in texts) for term, phrase in phrases.items()}
        return cls(question, counts, len(texts), mean_length(texts))

    def score(self, terms: str) -> float:
        title, text, rest = terms.split(GAP, 2)
        words, is_asked = text.split(), self._words.__contains__
        counts = Counter(filter(is_asked, words))
        in_title = self._words.intersection(title.split())
        accented = rest.partition(JOINT)[0].split()  # pairs come last
        present = in_title.union(counts, filter(is_asked, accented))
        spellings = self.question.spellings
        others = {
            word for word in present & spellings.keys() if present.isdisjoint(spellings[word])
        }
        length = 1 - B + B * len(words) / self._mean_length
        score = 0.0
        for first, last, phrase, weight in self._terms:
            if first not in present or last not in present or phrase in self._synonyms:
                continue
            if phrase in self._pairs:
                count = text.count(phrase) if first in counts and last in counts else 0
            else:
                count = counts.get(first, not first.isascii())  # diacritics are indexed once
            frequency = count / length + (first in in_title and phrase in title)
            doubt = OTHER_DIACRITICS if first in others or last in others else 1
            score += doubt * weight * frequency * (K1 + 1) / (frequency + K1)
        return score

    def synonym_score(self, terms: str) -> float:
        """Return what a text gains by the question's synonyms, which `score` leaves out."""
        return sum(weight for phrase, weight in self._synonyms.items() if phrase in terms)

    def exact_matches(self, terms: str) -> int:
        """Count the question's quoted phrases and documents' numbers that a text has."""
        return sum(f" {phrase} " in terms for phrase in self.question.exact)

    def fits(self, terms: str, score: float) -> bool:
        """Return whether a text is worth showing. Scattered syllables match by chance."""
        if self.exact_matches(terms):
            return True
        if self.question.is_exact:
            return False
        if all(f" {word} " in terms for word in self.question.words):
            return True
        return score >= MIN_SCORE and any(pair in terms for pair in self._pairs)

    def is_close(self, terms: str, score: float) -> bool:
        """Return whether a text is a good match, and not merely among the nearest.

        It must have a quoted phrase or number of the question. If the question has none, it needs a
        good score and a pair (or the only word) with the diacritics that were typed, or an
        abbreviation.
        """
        question = self.question
        if question.exact or score < GOOD_SCORE:
            return self.exact_matches(terms) > 0

        def is_as_typed(word: str) -> bool:
            return any(f" {form} " in terms for form in question.spellings.get(word, [word]))

        words = self._pairs or map(_phrase, question.words)
        if any(word in terms and all(map(is_as_typed, word.split())) for word in words):
            return True
        return any(word in ABBREVIATIONS and f" {word} " in terms for word in self.weights)

    def best_paragraph(self, paragraphs: Sequence[str]) -> int:
        """Return the position of the paragraph that has most of the question."""

        def rank(position: int) -> tuple[int, float]:
            words = folded_words(paragraphs[position])
            present, text = set(words), f" {' '.join(words)} "
            weights = (
                weight
                for first, last, phrase, weight in self._terms
                if first in present and last in present and phrase in text
            )
            return self.exact_matches(text), sum(weights)

        return 0 if len(paragraphs) == 1 else max(range(len(paragraphs)), key=rank)


def mean_length(texts: Sequence[str]) -> float:
    return sum(terms.split(GAP)[1].count(" ") - 1 for terms in texts) / max(len(texts), 1)


def _phrase(term: str) -> str:
    return f" {term.replace(JOINT, ' ')} "
