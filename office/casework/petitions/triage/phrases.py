"""Finds known phrases in what a voter said, and says where they stand.

The caller pairs each phrase with a meaning, such as the policy area that it suggests. Marks are
diacritics.
"""

import re
import unicodedata
from collections.abc import Iterable, Iterator
from functools import lru_cache
from itertools import pairwise
from operator import contains
from typing import NamedTuple

from office.kit.tabular.words import canonical_words, normalize_text

_WORD = re.compile(r"[^\W_]+")
_READ = 4000  # letters


class PhraseMatch(NamedTuple):
    start: int
    end: int
    words: str  # as the voter's text has them
    meaning: str


class TokenizedText:
    """A text split into words.

    Diacritics matter only if the text has them throughout: then `chợ` is not `cho`.
    """

    def __init__(self, text: str) -> None:
        self.text = unicodedata.normalize("NFC", text)
        self._words = list(_WORD.finditer(self.text[:_READ]))
        # A name, or a word that the phone has corrected, may have marks in a text that has none.
        self._bare = 3 * sum(not match[0].isascii() for match in self._words) < len(self._words)
        self._keys = [canonical_words(match[0]) for match in self._words]
        self._places: dict[str, list[int]] = {}
        for at, key in enumerate(self._keys):
            self._places.setdefault(key, []).append(at)
        self._plain = set(map(_plain_word, self._places))

    def find(self, phrases: Iterable[tuple[str, str]]) -> list[PhraseMatch]:
        """Return where the phrases occur, with their meanings. Of overlaps, the longer wins."""
        phrase_matches = [
            phrase_match
            for phrase, meaning in phrases
            if _plain_words(phrase) <= self._plain  # rules out most phrases cheaply
            for phrase_match in self._each(phrase, meaning)
        ]
        return _without_overlaps(phrase_matches)

    def pairs(self) -> frozenset[tuple[str, str]]:
        """Return the pairs of neighbouring words without marks, leaving out names and numbers."""
        words = [
            "" if self._is_name(at) or key.isdecimal() else _plain_word(key)
            for at, key in enumerate(self._keys)
        ]
        return frozenset(pair for pair in pairwise(words) if all(pair))

    def marked(self, phrase_matches: Iterable[PhraseMatch]) -> Iterator[tuple[str, bool]]:
        """Yield the whole text in fragments, and whether each is underlined."""
        at = 0
        for phrase_match in _without_overlaps(phrase_matches):
            yield self.text[at : phrase_match.start], False
            yield phrase_match.words, True
            at = phrase_match.end
        yield self.text[at:], False

    def _each(self, phrase: str, meaning: str) -> Iterator[PhraseMatch]:
        """Yield each occurrence of a phrase. A single word does not match within a name."""
        keys = _spellings(phrase, bare=self._bare)
        for at in (
            at for first in keys[:1] for value in first for at in self._places.get(value, ())
        ):
            there = self._keys[at : at + len(keys)]
            same = len(there) == len(keys) and all(map(contains, keys, there, strict=False))
            if same and (keys[1:] or not self._is_name(at)):
                start, end = self._words[at].start(), self._words[at + len(keys) - 1].end()
                yield PhraseMatch(start, end, self.text[start:end], meaning)

    def _is_name(self, at: int) -> bool:
        """Return whether a word is capitalized within a sentence, like `Chợ` in `xã Chợ Chu`."""
        word = self._words[at]
        if not word[0].istitle():
            return False
        before = self.text[self._words[at - 1].end() : word.start()] if at else "."
        return not set(before) & set(".!?:\n")


_plain_word = lru_cache(maxsize=8192)(normalize_text)


@lru_cache(maxsize=4096)
def _plain_words(phrase: str) -> frozenset[str]:
    return frozenset(map(_plain_word, canonical_words(phrase).split()))


@lru_cache(maxsize=4096)
def _spellings(phrase: str, *, bare: bool) -> list[set[str]]:
    """Return the accepted spellings of each word of a phrase.

    In a `bare` text, the words may lack their marks. A phrase of one syllable may not, since it
    could then be any word.
    """
    keys = canonical_words(phrase).split()
    return [{key, normalize_text(key)} if bare and keys[1:] else {key} for key in keys]


def _without_overlaps(phrase_matches: Iterable[PhraseMatch]) -> list[PhraseMatch]:
    """Drop each match that overlaps a longer one, and return the rest in order."""
    kept: list[PhraseMatch] = []
    for phrase_match in sorted(phrase_matches, key=lambda match: match.start - match.end):
        if all(
            phrase_match.end <= other.start or other.end <= phrase_match.start for other in kept
        ):
            kept.append(phrase_match)
    return sorted(kept)


def parse_phrases(keywords: str) -> list[str]:
    return [value.strip() for value in re.split(r"[,;\n]| - ", keywords) if value.strip()]
