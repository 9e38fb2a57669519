"""Detects each text's encoding from its letters, then its font, column and document.

"Hoà" is a word in Unicode and, as "Hồ", in VNI. An ambiguous text is left unchanged.

A text proves an encoding if it has words that make sense in no other. "Old" means TCVN3 or VNI.
`by_font` is the encoding that a font's name implies, which is empty for Unicode.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Hashable, Iterable, Iterator
from itertools import groupby
from typing import NamedTuple

from office.kit.old_fonts.encodings import (
    DECODED,
    LEGACY_ENCODINGS,
    TCVN3,
    UNICODE,
    decode_legacy,
    draws_capitals,
    encoding_of,
    to_nfc,
)
from office.kit.old_fonts.evidence import (
    WORD,
    Scores,
    proven_encodings,
    reads_better,
    score_encodings,
)

# A legacy font name is trusted above this ratio of legacy texts to Unicode texts.
_OLD_FOR_EACH_NEW = 10

# Lower-case letters that have a capital in TCVN3.
_TYPED_SMALL = re.compile("[a-zăâđêôơư]")


def restore_capitals(text: str) -> str:
    """Turn "NGUYễN Vũ" into "NGUYỄN VŨ", and "Lê Ngọc ánh" into "Lê Ngọc Ánh".

    In TCVN3 only the upper-case fonts could display accented capitals.
    """
    words = WORD.findall(text)
    if not _TYPED_SMALL.search(text) and any(map(_is_in_capitals, words)):
        return text.upper()
    is_name = len(words) > 2 and all(word.istitle() for word in words[:-1])

    def restored(match: re.Match[str]) -> str:
        word = match[0]
        if _is_in_capitals(word):
            return word.upper()
        return word.capitalize() if is_name and not _TYPED_SMALL.match(word) else word

    return WORD.sub(restored, text)


def _is_in_capitals(word: str) -> bool:
    """Return whether a word seems to be in capitals, apart from letters that TCVN3 has none for."""
    return not _TYPED_SMALL.search(word) and any(map(str.isupper, word[1:]))


class Run(NamedTuple):
    text: str
    font: str = ""


class Passage(NamedTuple):
    """A cell or paragraph. Passages in one `group`, such as a column, likely share an encoding.

    The group None is for sheet and file names, which are no evidence for other text.
    """

    runs: tuple[Run, ...]
    group: Hashable = ""


class Converted(NamedTuple):
    """A text in Unicode, and the legacy encodings that it was converted from."""

    text: str
    encodings: frozenset[str] = frozenset()


class _Segment(NamedTuple):
    """Neighbouring runs in fonts of one encoding; a run may end in the middle of a letter."""

    runs: tuple[Run, ...]
    by_font: str
    text: str
    scores: Scores


_NO_ACCENTS = score_encodings("")


def to_unicode(passages: Iterable[Passage]) -> dict[Passage, Converted]:
    """Return each passage of one document in composed Unicode (NFC)."""
    segments = {passage: tuple(_segments(passage)) for passage in dict.fromkeys(passages)}
    document = _Document()
    for passage, parts in segments.items():
        for segment in parts:
            document.note(segment, passage.group)
    return {
        passage: _convert(parts, passage.group, document) for passage, parts in segments.items()
    }


def _segments(passage: Passage) -> Iterator[_Segment]:
    for by_font, same_encoding in groupby(passage.runs, _encoding_by_font):
        runs = tuple(same_encoding)
        text = to_nfc("".join(run.text for run in runs))
        plain = text.isascii() or by_font == DECODED
        yield _Segment(runs, by_font, text, _NO_ACCENTS if plain else score_encodings(text))


def _encoding_by_font(run: Run) -> str:
    return DECODED if run.font == DECODED else encoding_of(run.font)


class _Document:
    """Counts the texts that prove their encoding, to decide for those that do not."""

    def __init__(self) -> None:
        self._fonts = defaultdict[str, Counter[str]](Counter)
        self._groups: defaultdict[Hashable, Counter[str]] = defaultdict(Counter)
        self._all = Counter[str]()

    def note(self, segment: _Segment, group: Hashable) -> None:
        """Count the encodings that a segment proves, for its font, its group and the document."""
        for encoding in proven_encodings(segment.scores) if group is not None else ():
            for counter in (self._fonts[segment.by_font], self._groups[group], self._all):
                counter[encoding] += 1

    def choose(self, segment: _Segment, group: Hashable) -> str:
        scores = segment.scores
        group_counts = self._groups[group] or self._all
        proven = proven_encodings(scores)
        if proven == [UNICODE]:
            return _among_unicode(scores)
        likely = max(
            proven or LEGACY_ENCODINGS,
            key=lambda old: (
                old == segment.by_font,
                group_counts[old],
                self._all[old],
                scores[old],
            ),
        )
        if proven:
            return likely
        if not self._may_be_old(segment, likely, group_counts):
            return UNICODE
        if group is not None and self._is_old(segment.by_font, likely):
            return likely if scores[likely].rank() >= scores[UNICODE].rank() else UNICODE
        return likely if reads_better(scores, likely) else UNICODE

    def _may_be_old(self, segment: _Segment, encoding: str, group_counts: Counter[str]) -> bool:
        """Return whether a segment's font, or else its group, leaves a legacy encoding possible."""
        if segment.by_font:
            # Retyped cells often keep the name of their old font.
            counts = self._fonts[segment.by_font]
            return counts[encoding] > 0 or not counts[UNICODE]
        return group_counts[encoding] > 0 and segment.scores[encoding].plausible > 0

    def _is_old(self, by_font: str, encoding: str) -> bool:
        """Return whether nearly all proven texts in this kind of font have the legacy encoding."""
        counts = self._fonts[by_font]
        if by_font:
            return counts[encoding] > _OLD_FOR_EACH_NEW * counts[UNICODE]
        return counts[encoding] > 0 and not counts[UNICODE]


def _among_unicode(scores: Scores) -> str:
    """Return the legacy encoding of which a Unicode text has several certain words, or UNICODE.

    A single such word may be a typing mistake.
    """
    old = max(LEGACY_ENCODINGS, key=lambda encoding: scores[encoding].certain)
    return old if scores[old].certain > 1 else UNICODE


def _convert(segments: tuple[_Segment, ...], group: Hashable, document: _Document) -> Converted:
    text = ""
    encodings = set()
    for segment in segments:
        encoding = UNICODE if segment.by_font == DECODED else document.choose(segment, group)
        text += _read(segment, encoding)
        if encoding != UNICODE and not segment.text.isascii():
            encodings.add(encoding)
    # A soft hyphen that remains after decoding is not TCVN3's "ư".
    return Converted(to_nfc(text.replace("\xad", "")), frozenset(encodings))


def _read(segment: _Segment, encoding: str) -> str:
    """Decode one segment. If it also has Unicode words, decide word by word."""
    if encoding != UNICODE and segment.scores[UNICODE].certain:
        return WORD.sub(lambda word: _better_reading(word[0], encoding), segment.text)
    if encoding == TCVN3:
        return restore_capitals("".join(map(_decode_tcvn3, segment.runs)))
    return decode_legacy(segment.text, encoding)


def _decode_tcvn3(run: Run) -> str:
    text = decode_legacy(to_nfc(run.text), TCVN3)
    return text.upper() if draws_capitals(run.font) else text


def _better_reading(word: str, encoding: str) -> str:
    return decode_legacy(word, encoding) if reads_better(score_encodings(word), encoding) else word
