"""Finds each change on the pages of the new version, for the reader to mark."""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from itertools import accumulate, takewhile

from msgspec import Struct

from office.sessions.documents.compare.rules import ClauseDiff, Fate, Fragment
from office.sessions.documents.compare.words import UNPRINTED, Token, Words, letters_of

MOST_QUOTED = 60  # words of the old version


class ChangeLocation(Struct, frozen=True):
    """Where one change is printed. It is `Change` in `hub/client/documents/shelf.ts`."""

    fate: Fate
    boxes: list[tuple[int, int, int, int, int]]  # page, x, y, width, height; no width: a removal
    gone: list[tuple[int, int]]  # page and index of the old version's words


class WordFinder:
    def __init__(self, words: Words) -> None:
        self._words, self._letters = words, letters_of(words)
        self._starts = list(
            accumulate((len(letters_of([token])) for token in words[:-1]), initial=0)
        )
        self.start = self.end = 0

    def marked(self, fragments: Sequence[Fragment]) -> Words:
        self.start = self.end = self._letters.index(_letters(fragments), self.end)
        tokens: Words = []
        for fragment in fragments:
            begin, self.end = self.end, self.end + len(_letters([fragment]))
            if fragment[1]:
                tokens += self._words[self._index(begin) : self._index(self.end - 1) + 1]
        return list(dict.fromkeys(tokens))

    def word_before(self, offset: int) -> Token:
        return self._words[self._index(max(0, offset - 1))]

    def _index(self, offset: int) -> int:
        return bisect_right(self._starts, offset) - 1


def locate_changes(diffs: Sequence[ClauseDiff], old: Words, new: Words) -> Iterator[ChangeLocation]:
    """Yield the boxes to highlight for each changed clause, and the old words that are gone.

    A pure removal gets a box without width, at the spot where the words stood.
    """
    was, now = WordFinder(old), WordFinder(new)
    for diff in diffs:
        moved = diff.fate is Fate.MOVED
        gone = [] if moved else was.marked(diff.before)
        added = now.marked([(text, differs or moved) for text, differs in diff.after])
        if not diff.counts:
            continue
        boxes = _boxes(added)
        if not boxes:
            kept = _letters(list(takewhile(lambda fragment: not fragment[1], diff.before)))
            last = now.word_before(now.start + len(kept))
            boxes = [(last.page, last.right, last.top, 0, last.bottom - last.top)]
        quoted = [(token.page, token.index) for token in gone if token.index != UNPRINTED]
        yield ChangeLocation(diff.fate, boxes, quoted[:MOST_QUOTED])


def _letters(fragments: Sequence[Fragment]) -> str:
    return "".join("".join(text for text, _ in fragments).split())


def _boxes(words: Words) -> list[tuple[int, int, int, int, int]]:
    runs: list[tuple[Token, Token]] = []
    for word in words:
        last = runs[-1][1] if runs else word
        joins = last.index + 1 == word.index and last.is_level_with(word) and last.left < word.left
        runs.append((runs.pop()[0] if joins else word, word))
    boxes = ((a.page, a.left, a.top, b.right - a.left, a.bottom - a.top) for a, b in runs)
    return list(dict.fromkeys(boxes))
