"""Splits a text into sentences of words, which keep their capitals and what stands between them."""

import re
from bisect import bisect_left
from collections.abc import Iterator
from itertools import pairwise

from office.text.privacy.vocabulary import APOSTROPHES, LONGEST_PHRASE, Phrase, phrases, spelling

type Span = tuple[int, int]  # a start and an end in the text

_ABBREVIATION = re.compile(r"(?i)[^\W\d]|tp|tx|tt|mrs?|ms")
_END = re.compile(r"(?i)(?<!\b[^\W\d])(?<!\b(?:tp|tx|tt|mr|ms))(?<!\bmrs)[.!?]\s+|\n\s*\n")
_WORD = re.compile(rf"[^\W\d_{APOSTROPHES}]+|\d+")
_JOINT = re.compile(rf"[\s_]*|[-./{APOSTROPHES}]")
_AFTER_MARK = re.compile(rf" ?[{APOSTROPHES}] ?")
_OPENING = re.compile(r"[\n.!?:;“\"(–-]")


class Sentence:
    """The words of `text[start:end]`. An index out of range matches nothing."""

    def __init__(self, text: str, start: int, end: int) -> None:
        self.start, self.end = start, end
        self.spans = [span for word in _WORD.finditer(text, start, end) for span in _parts(word)]
        self.words = [text[first:last] for first, last in self.spans]
        self.spellings = tuple(map(spelling, self.words))
        self.is_accented = not "".join(self.words).isascii()
        edges = [(start, start), *self.spans, (end, end)]
        # What stands before each word, and after the last.
        self.gaps = [text[left[1] : right[0]] for left, right in pairwise(edges)]

    def word(self, at: int) -> str:
        return self.words[at] if 0 <= at < len(self.words) else ""

    def words_in(self, span: Span) -> range:
        return range(*(bisect_left(self.spans, (edge, 0)) for edge in span))

    def is_joined(self, at: int) -> bool:
        if not 0 < at < len(self.words):
            return False
        is_abbreviated = self.gaps[at] == ". " and _ABBREVIATION.fullmatch(self.words[at - 1])
        return bool(is_abbreviated or _JOINT.fullmatch(self.gaps[at])) or self.is_mark(at - 1)

    def is_mark(self, at: int) -> bool:
        """Return whether a word is the letter before the apostrophe in `H'Nhung` or `K' Brẻo`."""
        is_letter = self.word(at).upper() in ("H", "K", "Y") and at + 1 < len(self.words)
        return is_letter and bool(_AFTER_MARK.fullmatch(self.gaps[at + 1]))

    def is_adjacent(self, at: int) -> bool:
        return self.is_joined(at) and "\n" not in self.gaps[at]

    def is_opening(self, at: int) -> bool:
        """Return whether any word would have a capital here."""
        return at == 0 or (not self.is_adjacent(at) and bool(_OPENING.search(self.gaps[at])))

    def is_capitalised(self, at: int) -> bool:
        """Return whether a word's capitals set it off. Among others in capitals, they do not."""
        word = self.word(at)
        if len(word) == 1 or not word.isupper():
            return word.istitle()
        before, after = (self.word(at - 1), self.is_joined(at)), (self.word(at + 1), True)
        return not any(other.isupper() and joined for other, joined in (before, after))

    def phrase(self, at: int, length: int) -> Phrase:
        """Return the spelling of some words, or nothing if punctuation parts them."""
        is_inside = 0 <= at <= len(self.words) - length
        is_whole = is_inside and all(map(self.is_joined, range(at + 1, at + length)))
        return self.spellings[at : at + length] if is_whole else ()

    def has(self, name: str, at: int, length: int = 1) -> bool:
        """Return whether the words from `at` are a phrase of the named word list.

        In a sentence with accents they must match exactly: `cho` is not taken for `chợ`.
        """
        return self.phrase(at, length) in phrases(name, exact=self.is_accented)

    def phrase_length(self, name: str, at: int) -> int:
        """Return the length of the list's longest phrase that starts here, or 0."""
        return next((size for size in range(LONGEST_PHRASE, 0, -1) if self.has(name, at, size)), 0)

    def has_phrase(self, name: str, at: int) -> bool:
        return self.phrase_length(name, at) > 0

    def follows(self, name: str, at: int) -> bool:
        """Return whether a phrase of the list stands before a word, with at most a colon."""
        sizes = range(1, LONGEST_PHRASE + 1)
        is_near = self.is_joined(at) or self.gaps[at].strip() == ":"
        return is_near and any(self.has(name, at - size, size) for size in sizes)

    def precedes(self, name: str, end: int) -> bool:
        """Return whether a phrase of the list goes on from the words before `end`."""
        return self.is_joined(end) and self.has_phrase(name, end)

    def begins_compound(self, at: int) -> bool:
        """Return whether this word and the next form an ordinary word of two syllables."""
        return self.has("compounds", at, 2)


def sentence_spans(text: str) -> Iterator[tuple[int, int]]:
    return pairwise([0, *(match.end() for match in _END.finditer(text)), len(text)])


def _parts(word: re.Match[str]) -> Iterator[tuple[int, int]]:
    """Yield a word's span, or two for `QuangBay`."""
    letters = "" if word[0][1:].islower() else word[0]
    pairs = enumerate(pairwise(letters), word.start() + 1)
    cuts = [at for at, (letter, following) in pairs if letter.islower() and following.isupper()]
    return pairwise([word.start(), *cuts, word.end()])
