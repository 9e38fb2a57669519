"""Finds known phrases in what a voter said, and says where they stand."""

import re
import unicodedata
from collections.abc import Iterable, Iterator
from functools import lru_cache
from itertools import pairwise
from operator import contains
from typing import NamedTuple

from office.kit.tables.words import plain, spoken

_WORD = re.compile(r"[^\W_]+")
_READ = 4000  # letters


class Found(NamedTuple):
    start: int
    end: int
    words: str  # as the voter's text has them
    meaning: str


class Said:
    """A text in words. Marks count where it has them throughout: `chợ` is not `cho`."""

    def __init__(self, text: str) -> None:
        self.text = unicodedata.normalize("NFC", text)
        self._words = list(_WORD.finditer(self.text[:_READ]))
        # A name, or a word that the phone has corrected, may have marks in a text that has none.
        self._bare = 3 * sum(not one[0].isascii() for one in self._words) < len(self._words)
        self._keys = [spoken(one[0]) for one in self._words]
        self._places: dict[str, list[int]] = {}
        for at, key in enumerate(self._keys):
            self._places.setdefault(key, []).append(at)

    def find(self, phrases: Iterable[tuple[str, str]]) -> list[Found]:
        """Return each phrase's places with its meaning; of two that overlap, the longer."""
        found = [one for phrase, meaning in phrases for one in self._each(phrase, meaning)]
        return _apart(found)

    def pairs(self) -> frozenset[tuple[str, str]]:
        """Return neighbouring words without marks. Names and figures say nothing of the subject."""
        words = [
            "" if self._is_name(at) or key.isdecimal() else plain(key)
            for at, key in enumerate(self._keys)
        ]
        return frozenset(pair for pair in pairwise(words) if all(pair))

    def marked(self, found: Iterable[Found]) -> Iterator[tuple[str, bool]]:
        """Yield the whole text in pieces, and whether each is underlined."""
        at = 0
        for one in _apart(found):
            yield self.text[at : one.start], False
            yield one.words, True
            at = one.end
        yield self.text[at:], False

    def _each(self, phrase: str, meaning: str) -> Iterator[Found]:
        keys = _spellings(phrase, bare=self._bare)
        for at in (at for first in keys[:1] for it in first for at in self._places.get(it, ())):
            there = self._keys[at : at + len(keys)]
            same = len(there) == len(keys) and all(map(contains, keys, there))
            if same and (keys[1:] or not self._is_name(at)):
                start, end = self._words[at].start(), self._words[at + len(keys) - 1].end()
                yield Found(start, end, self.text[start:end], meaning)

    def _is_name(self, at: int) -> bool:
        """A capital within a sentence: `xã Chợ Chu` has no market."""
        word = self._words[at]
        before = self.text[self._words[at - 1].end() : word.start()] if at else "."
        return word[0].istitle() and not set(before) & set(".!?:\n")


@lru_cache(maxsize=4096)
def _spellings(phrase: str, *, bare: bool) -> list[set[str]]:
    """Return how each word may be written. One syllable without its marks could be any word."""
    keys = spoken(phrase).split()
    return [{it, plain(it)} if bare and keys[1:] else {it} for it in keys]


def _apart(found: Iterable[Found]) -> list[Found]:
    kept: list[Found] = []
    for one in sorted(found, key=lambda one: one.start - one.end):
        if all(one.end <= other.start or other.end <= one.start for other in kept):
            kept.append(one)
    return sorted(kept)


def listed(keywords: str) -> list[str]:
    """Return the phrases of a list that somebody typed."""
    return [one.strip() for one in re.split(r"[,;\n]| - ", keywords) if one.strip()]
