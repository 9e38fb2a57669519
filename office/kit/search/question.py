"""Parse a question into weighted terms, of which a text needs only some."""

import re
from collections.abc import Mapping
from functools import cached_property

from msgspec import Struct

from hub.meeting.sitting.names import fold
from hub.question_phrases import question_pattern
from office.kit.act_numbers import find_numbers, spell_numbers
from office.kit.search.rules import (
    JOINT,
    Piece,
    Query,
    folded_words,
    highlight,
    pairs_of,
    parse,
    snippet,
)
from office.kit.search.spelling import ABBREVIATIONS, i_to_y, y_to_i

KEYWORDS = 4  # up to so many syllables are keywords, not a sentence
RELATED_SYLLABLE = 0.2  # of the weight of a related phrase's pairs
# The manual's further phrases can't be used here: `xin lỗi` and `giúp đỡ` are topics in law.
_PHRASES = question_pattern(
    (
        *("đúng hay sai", "bao nhiêu", "bao giờ", "bao lâu", "khi nào", "sau đây", "dưới đây"),
        *("có phải", "có được", "gì", "nào"),
    )
)
# The last ones are not folded, because `tôi` would drop half of `toi da` (maximum).
_ASKING = re.compile(rf"\b(?:{_PHRASES}|kh[oô]ng(?=\W*$)|mấy|tôi|thì|muốn|nữa|mà|vậy|ạ)\b")
_QUOTED = re.compile(r'["“]([^"“”]+)["”]')


class Question(Struct, frozen=True, dict=True):
    """A parsed question.

    Its terms are as in the index: folded words, pairs of them, and words with their diacritics.
    """

    text: str
    words: list[str]
    terms: list[str]
    related: dict[str, float]  # terms that add to a score, but are not missed where absent
    exact: list[str]  # quoted phrases and documents' numbers, as folded words
    spellings: dict[str, set[str]]  # of each folded word that was typed with diacritics
    synonyms: frozenset[str] = frozenset()  # related terms that only raise a text that fits anyway
    too_long: bool = False  # so `text` is only its beginning

    @cached_property
    def is_sentence(self) -> bool:
        """Whether the text is longer than a few keywords, or has question words such as `gì`."""
        return len(self.text.split()) > KEYWORDS or self.words != folded_words(self.text)

    @property
    def is_exact(self) -> bool:
        """Whether nothing but quoted phrases and numbers was typed."""
        return set(self.words) <= set(" ".join(self.exact).split())

    @cached_property
    def weights(self) -> dict[str, float]:
        return self.related | dict.fromkeys(self.terms, 1.0)

    def snippet(self, text: str) -> str:
        return snippet(self._marked_words(), text)

    def highlight(self, text: str) -> list[Piece]:
        """Split a text into matching and other pieces.

        For a sentence, single syllables are not marked, because they match everywhere.
        """
        pieces = highlight(self._marked_words(), text)
        if not self.is_sentence:
            return pieces
        weights = self.weights
        return [
            (piece, is_match and any(pair in weights for pair in pairs_of(folded_words(piece))))
            for piece, is_match in pieces
        ]

    def _marked_words(self) -> Query:
        """Return the words to highlight. For a sentence, they include the related terms."""
        return Query([*self.words, *self.related] if self.is_sentence else self.words, [], [])


def parse_question(text: str, related_phrases: Mapping[str, float] | None = None) -> Question:
    """Parse a question. `related_phrases` gives other words for its topic, with their weights."""
    spelt = spell_numbers(text)
    lower, numbers = spelt.lower(), [str(number) for _, number in find_numbers(spelt)]
    parts = [part for part in map(parse, _ASKING.split(lower)) if part.words] or [parse(lower)]
    terms: list[str] = []
    related: dict[str, float] = {}
    for phrase, weight in (related_phrases or {}).items():
        words = folded_words(phrase)
        pairs = pairs_of(words)
        share = weight / max(len(pairs), 1)
        related |= dict.fromkeys(words, share * RELATED_SYLLABLE) | dict.fromkeys(pairs, share)
    for part in parts:
        terms += [*part.words, *pairs_of(part.words), *part.accented]
        related |= dict.fromkeys(_other_spellings(part.words), 1.0)
    exact = [folded_words(part) for part in (*_QUOTED.findall(lower), *numbers)]
    spellings: dict[str, set[str]] = {}
    for word in parse(" ".join([lower, *(related_phrases or ())])).accented:
        spellings.setdefault(fold(word), set()).add(word)
    return Question(
        text,
        [word for part in parts for word in part.words],
        list(dict.fromkeys(terms)),
        {term: weight for term, weight in related.items() if term not in terms},
        list(dict.fromkeys(" ".join(words) for words in exact if words)),
        spellings,
    )


def _other_spellings(words: list[str]) -> list[str]:
    phrase = f" {' '.join(words)} "
    terms = [spell(pair) for pair in pairs_of(words) for spell in (y_to_i, i_to_y)]
    for short, full in ABBREVIATIONS.items():
        if f" {short} " in phrase:
            terms += pairs_of(full.split())
        elif f" {full} " in phrase:
            terms.append(short.replace(" ", JOINT))
    return terms
