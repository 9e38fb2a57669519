"""Finds a phrase in a speech and fits its replacement to the capitals and punctuation there."""

import unicodedata
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from functools import lru_cache
from typing import NamedTuple

from hub.errors import UserError
from hub.meeting.sitting.names import TONES, fold
from office.decisions.record.transcripts.queries import Word
from office.decisions.record.transcripts.rules import split

MAX_WORDS, MAX_CHARACTERS = 12, 120
PUNCTUATION = ".,;:!?…\"'“”\u2018\u2019«»()[]"


class Correction(NamedTuple):
    old: str
    new: str


class Match(NamedTuple):
    """The words `start:end` of a text, and what would replace them."""

    start: int
    end: int
    new: str


def parse_correction(raw_old: str, raw_new: str) -> Correction:
    """Return two typed phrases as a correction, or refuse an empty or overlong one."""
    correction = Correction(" ".join(split(raw_old)), " ".join(split(raw_new)))
    if not all(_is_phrase(side) for side in correction):
        raise UserError("transcripts.bad_phrase", words=MAX_WORDS, characters=MAX_CHARACTERS)
    return correction


def _is_phrase(text: str) -> bool:
    is_short = len(text) <= MAX_CHARACTERS and len(text.split()) <= MAX_WORDS
    return is_short and bool(text.strip(PUNCTUATION + " "))


def find_matches(
    words: Sequence[str], correction: Correction, *, ignore_accents: bool = False
) -> Iterator[Match]:
    """Yield the places that a correction would change, in order and without overlaps."""
    old, new = correction.old.split(), correction.new.split()
    # "Hải Đông" must not become "Phong Hải Đông" where "Phong" is there already.
    complete = _find_phrase(words, new) if len(new) > len(old) else ()
    correct = {start + shift for start in complete for shift in range(len(new) - len(old) + 1)}
    for start in _find_phrase(words, old, ignore_accents=ignore_accents):
        found = words[start : start + len(old)]
        text = _fit(found, correction, starts_sentence=_starts_sentence(words, start))
        if start not in correct and text != " ".join(found):
            yield Match(start, start + len(old), text)


def _find_phrase(
    words: Sequence[str], phrase: Sequence[str], *, ignore_accents: bool = False
) -> Iterator[int]:
    """Yield where a phrase begins, without overlaps.

    Punctuation inside the phrase must match, so that it never runs into the next clause.
    """
    key = _unaccented if ignore_accents else _spelling
    keys, wanted, end = list(map(key, words)), list(map(key, phrase)), 0
    for start in [index for index, first in enumerate(keys) if first == wanted[0]]:
        span = slice(start, start + len(phrase))
        if start >= end and keys[span] == wanted and _inner(words[span]) == _inner(phrase):
            end = span.stop
            yield start


@lru_cache(maxsize=32_768)
def _spelling(word: str) -> str:
    """Return a word as it is compared: `Hoà,` is `hòa`, but not `hóa`."""
    letters = unicodedata.normalize("NFD", word.strip(PUNCTUATION).lower().replace("ð", "đ"))
    return "".join(sorted(letters, key=TONES.__contains__))


@lru_cache(maxsize=32_768)
def _unaccented(word: str) -> str:
    return fold(_spelling(word))


def _edges(text: str) -> tuple[str, str]:
    return text.removesuffix(text.lstrip(PUNCTUATION)), text.removeprefix(text.rstrip(PUNCTUATION))


def _inner(words: Sequence[str]) -> list[str]:
    return [edge for word in words for edge in _edges(word)][1:-1]


def _bare(words: Sequence[str]) -> str:
    """Join words, without the punctuation around the whole."""
    return " ".join(words).strip(PUNCTUATION + " ")


def _starts_sentence(words: Sequence[str], index: int) -> bool:
    return index == 0 or any(sign in _edges(words[index - 1])[1] for sign in ".?!…")


def _fit(found: Sequence[str], correction: Correction, *, starts_sentence: bool) -> str:
    """Return a correction's new phrase with the capitals and punctuation of the words found."""
    text = _fit_case(_bare(found), _bare([correction.old]), _bare([correction.new]))
    if starts_sentence and _bare(found)[0].isupper():
        text = text[0].upper() + text[1:]
    edges = zip(_edges(" ".join(found)), *map(_edges, correction), strict=True)
    before, after = (_fit_punctuation(*edge) for edge in edges)
    return before + text + after


def _fit_punctuation(found: str, old: str, new: str) -> str:
    """Keep the text's punctuation, unless the correction adds some, as in `TP.`."""
    return found if found or old == new else new


def _fit_case(found: str, old: str, new: str) -> str:
    """Keep the text's capitals, unless the correction has its own, as a name does."""
    if old.isupper() and new.isupper() and " " in old and " " in new:  # typed with Caps Lock
        old, new = old.lower(), new.lower()
    if all(side[0].isupper() and side == side.capitalize() for side in (old, new)):
        old, new = old.lower(), new.lower()  # made at the start of a sentence
    if not new.islower() or (old != new and old.lower() == new):
        return new
    if len(found.split()) != len(new.split()):
        return new.capitalize() if found[0].isupper() and not found.isupper() else new
    return " ".join(map(_copy_case, found.split(), new.split(), strict=False))


def _copy_case(source: str, word: str) -> str:
    if source.isupper() and len(source) > 1:
        return word.upper()
    return word.capitalize() if source[0].isupper() else word


def corrections_between(before: str, after: str) -> Iterator[list[Correction]]:
    """Yield each change in a passage as corrections that could repeat it, the safest first.

    One syllable is part of many words: `thông` is wrong in `trưởng thông`, but right in
    `thông qua`. So it comes first with each of its neighbours.
    """
    old, new = before.split(), after.split()
    old_bare, new_bare = ([word.strip(PUNCTUATION) for word in side] for side in (old, new))
    matcher = SequenceMatcher(None, old_bare, new_bare, autojunk=False)
    for _, start, end, new_start, new_end in matcher.get_opcodes():
        was, now = old_bare[start:end], new_bare[new_start:new_end]
        moved_stop = _starts_sentence(old, start) != _starts_sentence(new, new_start)
        if was == now or (moved_stop and _bare(was).lower() == _bare(now).lower()):
            continue
        margins = [(0, 0)] if len(was) > 1 and now else [(1, 0), (0, 1), (0, 0)]
        candidates = (
            Correction(
                _bare(old[start - left : end + right]),
                _bare(new[new_start - left : new_end + right]),
            )
            for left, right in margins
            if left <= start and end + right <= len(old)
        )
        yield [candidate for candidate in candidates if all(map(_is_phrase, candidate))]


class SpeechWords:
    """A speech as one list of words, because a phrase may run on into the next passage."""

    def __init__(self, passages: dict[int, list[Word]]) -> None:
        self.words = [word for words in passages.values() for word in words]
        self._passage_ids = [id for id, words in passages.items() for _ in words]
        self._original = passages

    def replace(self, start: int, end: int, new: list[Word]) -> None:
        """Put new words in place of `start:end`. They join the passages of the old ones."""
        ids = self._passage_ids[start:end]
        self._passage_ids[start:end] = (ids + ids[-1:] * len(new))[: len(new)]
        self.words[start:end] = new

    def locate(self, words: list[Word], near: int) -> int | None:
        """Return the position nearest to `near` of exactly these words and times, or None."""
        if self.words[near : near + len(words)] == words:
            return near
        starts = (index for index, word in enumerate(self.words) if word == words[0])
        found = (start for start in starts if self.words[start : start + len(words)] == words)
        return min(found, key=lambda start: abs(start - near), default=None)

    def changed_passages(self) -> dict[int, list[Word]]:
        passages: dict[int, list[Word]] = {id: [] for id in self._original}
        for id, word in zip(self._passage_ids, self.words, strict=True):
            passages[id].append(word)
        return {id: words for id, words in passages.items() if words != self._original[id]}
