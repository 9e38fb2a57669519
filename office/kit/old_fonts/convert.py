"""Decides the encoding of each text: by its letters, then its font, its column, its document.

"Hoà" is a word in Unicode and, as "Hồ", in VNI. Where nothing decides, a text stays as it is.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from itertools import groupby
from typing import TYPE_CHECKING, NamedTuple

from office.kit.old_fonts.capitals import restore_capitals
from office.kit.old_fonts.encodings import (
    OLD,
    TCVN3,
    UNICODE,
    composed,
    decoded,
    draws_capitals,
    encoding_of,
)
from office.kit.old_fonts.evidence import WORD, Scores, evident, reads_better, scores_of

if TYPE_CHECKING:
    from collections.abc import Hashable, Iterable, Iterator

# An old font is believed while it has so many old texts for each one in Unicode.
_OLD_FOR_EACH_NEW = 10


class Run(NamedTuple):
    text: str
    font: str = ""


class Passage(NamedTuple):
    """A cell or paragraph. Those of one `group`, such as a column, were likely typed alike.

    The group None is for names of sheets and files, which tell nothing of the text.
    """

    runs: tuple[Run, ...]
    group: Hashable = ""


class Converted(NamedTuple):
    text: str
    encodings: frozenset[str] = frozenset()


class _Stretch(NamedTuple):
    """Neighbouring runs in fonts of one encoding; a run may end in the middle of a letter."""

    runs: tuple[Run, ...]
    by_font: str
    text: str
    scores: Scores


_NO_ACCENTS = scores_of("")


def to_unicode(passages: Iterable[Passage]) -> dict[Passage, Converted]:
    """Return each passage of one document in composed Unicode (NFC)."""
    stretches = {passage: tuple(_stretches(passage)) for passage in dict.fromkeys(passages)}
    document = _Document()
    for passage, parts in stretches.items():
        for stretch in parts:
            document.note(stretch, passage.group)
    return {
        passage: _converted(parts, passage.group, document) for passage, parts in stretches.items()
    }


def _stretches(passage: Passage) -> Iterator[_Stretch]:
    for by_font, alike in groupby(passage.runs, lambda run: encoding_of(run.font)):
        runs = tuple(alike)
        text = composed("".join(run.text for run in runs))
        yield _Stretch(runs, by_font, text, _NO_ACCENTS if text.isascii() else scores_of(text))


class _Document:
    """Counts the texts that prove their encoding, to decide for those that do not."""

    def __init__(self) -> None:
        self._fonts = defaultdict[str, Counter[str]](Counter)
        self._groups: defaultdict[Hashable, Counter[str]] = defaultdict(Counter)
        self._all = Counter[str]()

    def note(self, stretch: _Stretch, group: Hashable) -> None:
        for encoding in evident(stretch.scores) if group is not None else ():
            for counted in (self._fonts[stretch.by_font], self._groups[group], self._all):
                counted[encoding] += 1

    def choose(self, stretch: _Stretch, group: Hashable) -> str:
        scores, near = stretch.scores, self._groups[group] or self._all
        proven = evident(scores)
        if proven == [UNICODE]:
            return _among_unicode(scores)
        likely = max(
            proven or OLD,
            key=lambda old: (old == stretch.by_font, near[old], self._all[old], scores[old]),
        )
        if proven:
            return likely
        if not self._may_be_old(stretch, likely, near):
            return UNICODE
        if group is not None and self._is_old(stretch.by_font, likely):
            return likely if scores[likely].rank() >= scores[UNICODE].rank() else UNICODE
        return likely if reads_better(scores, likely) else UNICODE

    def _may_be_old(self, stretch: _Stretch, encoding: str, near: Counter[str]) -> bool:
        if stretch.by_font:
            # Retyped cells often keep the name of their old font.
            seen = self._fonts[stretch.by_font]
            return seen[encoding] > 0 or not seen[UNICODE]
        return near[encoding] > 0 and stretch.scores[encoding].plausible > 0

    def _is_old(self, by_font: str, encoding: str) -> bool:
        seen = self._fonts[by_font]
        if by_font:
            return seen[encoding] > _OLD_FOR_EACH_NEW * seen[UNICODE]
        return seen[encoding] > 0 and not seen[UNICODE]


def _among_unicode(scores: Scores) -> str:
    """Return the encoding of old words within Unicode text; one alone may be a slip of typing."""
    old = max(OLD, key=lambda encoding: scores[encoding].certain)
    return old if scores[old].certain > 1 else UNICODE


def _converted(stretches: tuple[_Stretch, ...], group: Hashable, document: _Document) -> Converted:
    text, encodings = "", set()
    for stretch in stretches:
        encoding = document.choose(stretch, group)
        text += _read(stretch, encoding)
        if encoding != UNICODE and not stretch.text.isascii():
            encodings.add(encoding)
    # A soft hyphen that is still there is no "ư".
    return Converted(composed(text.replace("\xad", "")), frozenset(encodings))


def _read(stretch: _Stretch, encoding: str) -> str:
    if encoding != UNICODE and stretch.scores[UNICODE].certain:
        return WORD.sub(lambda word: _better_reading(word[0], encoding), stretch.text)
    if encoding == TCVN3:
        return restore_capitals("".join(map(_drawn_in_tcvn3, stretch.runs)))
    return decoded(stretch.text, encoding)


def _drawn_in_tcvn3(run: Run) -> str:
    text = decoded(composed(run.text), TCVN3)
    return text.upper() if draws_capitals(run.font) else text


def _better_reading(word: str, encoding: str) -> str:
    return decoded(word, encoding) if reads_better(scores_of(word), encoding) else word
