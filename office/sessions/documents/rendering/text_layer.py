"""Extracts the words that a PDF's page holds as text, in the order in which they were written.

An index is a superscript or subscript, except in the parameter `index`, which numbers a letter of
the page. `hidden` has the numbers of the letters to leave out.
"""

import ctypes
import math
import re
import unicodedata
from collections.abc import Iterator
from itertools import groupby
from typing import NamedTuple

import pypdfium2 as pdfium
from pypdfium2 import raw

from office.kit.old_fonts import Passage, Run, to_unicode
from office.kit.old_fonts.encodings import DECODED, TCVN3, encoding_of
from office.kit.word_text.indices import LOWERED, RAISED, shifted
from office.kit.word_text.symbols import decode_printed
from office.sessions.documents.rendering.layout import Box, Line, join_boxes, lines_of

MOST_LETTERS = 100_000  # of one page
# In heights of a letter. pdfium guesses spaces between the letters of a spaced heading too.
TYPED_SPACE, GUESSED_SPACE, NO_SPACE = -math.inf, 0.16, 0.5
_HYPHEN = {2: "-", 0xFFFE: "-"}  # pdfium's marks for one at the end of a line
# TCVN3's "ư" is a soft hyphen, and comes out of a PDF as a dash where a syllable needs a vowel.
_DASH_FOR_U = re.compile(
    r"^(\W*[B-DGHK-NPR-TVX§b-dghk-npr-tvx®][ghir]?|(?=.\w))[-\u2212](?![A-Z\d])"
)
_BULLETS = re.compile("^[\uf000-\uf0ff]$")  # of Symbol and Wingdings
# In font sizes of the letter that an index follows.
_INDEX_SIZE, _LEAST_RISE, _LEAST_DROP = 0.8, 0.15, 0.05


class _Setting(NamedTuple):
    font: str = ""
    size: float = 0
    baseline: float = 0

    def is_index_of(self, base: _Setting) -> bool:
        """Return whether this is a superscript or subscript of `base`.

        The text beside a drop capital is raised too, but is far smaller.
        """
        return self.size > base.size / 2 and bool(self.shift_from(base))

    def shift_from(self, base: _Setting) -> str:
        """Return RAISED or LOWERED for a smaller letter off the baseline of `base`, or else ""."""
        if not 0 < self.size < base.size * _INDEX_SIZE:
            return ""
        rise = (base.baseline - self.baseline) / base.size
        return RAISED if rise > _LEAST_RISE else LOWERED if rise < -_LEAST_DROP else ""


def lines_on(page: pdfium.PdfPage, hidden: frozenset[int] = frozenset()) -> list[Line]:
    """Return the lines of a page as they are typed, in points."""
    text = page.get_textpage()
    width, height = page.get_size()
    words = (
        word
        for word in _words(text.raw, upright_matrix(page), hidden)
        if word.right > 0 < word.bottom
    )
    return lines_of(word for word in words if word.left < width and word.top < height)


def passage_of(line: Line) -> Passage:
    return Passage(tuple(Run(f"{_as_typed(word)} ", word.font) for word in line))


def _as_typed(word: Box) -> str:
    """Return a word's text, with the "ư" of TCVN3 restored where the PDF made a dash of it."""
    return _DASH_FOR_U.sub("\\1\xad", word.text) if encoding_of(word.font) == TCVN3 else word.text


def in_unicode(lines: list[Line], sample: list[Passage]) -> list[Line]:
    passages = [passage_of(line) for line in lines]
    converted = to_unicode([*sample, *passages])
    read = (
        [
            word._replace(text=_BULLETS.sub("•", text) if word is line[0] else text)
            for word, text in zip(line, converted[passage].text.split(" "), strict=False)
            if text
        ]
        for line, passage in zip(lines, passages, strict=True)
    )
    return [line for line in read if line]


def upright_matrix(page: pdfium.PdfPage) -> pdfium.PdfMatrix:
    """Return the matrix from the file's coordinates to those from the shown page's top left."""
    left, bottom, right, top = page.get_bbox()
    return {
        0: pdfium.PdfMatrix(1, 0, 0, -1, -left, top),
        90: pdfium.PdfMatrix(0, 1, 1, 0, -bottom, -left),
        180: pdfium.PdfMatrix(-1, 0, 0, 1, right, -bottom),
        270: pdfium.PdfMatrix(0, -1, -1, 0, top, right),
    }[page.get_rotation()]


def _words(text: object, upright: pdfium.PdfMatrix, hidden: frozenset[int]) -> Iterator[Box]:
    letters: list[Box] = []
    settings: list[_Setting] = []
    for letter, gap, index in _letters(text, upright, hidden):
        is_apart = letters and _distance(letters[-1], letter) / (letter.height or 1) > gap
        # pdfium guesses a line break before an equation's index.
        if is_apart and not (
            _touches(letters[-1], letter)
            and _setting(text, index, upright).is_index_of(settings[-1])
        ):
            yield _word(letters, settings)
            letters, settings = [], []
        # Asking pdfium is slow, and another font or size shows in the box.
        same = letters and (letters[-1].top, letters[-1].bottom) == (letter.top, letter.bottom)
        settings.append(settings[-1] if same else _setting(text, index, upright))
        letters.append(letter)
    if letters:
        yield _word(letters, settings)


def _setting(text: object, index: int, upright: pdfium.PdfMatrix) -> _Setting:
    x, y = ctypes.c_double(), ctypes.c_double()
    raw.FPDFText_GetCharOrigin(text, index, x, y)
    baseline = upright.on_point(x.value, y.value)[1]
    return _Setting(_font(text, index), raw.FPDFText_GetFontSize(text, index), baseline)


def _word(letters: list[Box], settings: list[_Setting]) -> Box:
    word, base = join_boxes(letters, ""), max(settings, key=lambda setting: setting.size)
    pairs = zip(letters, settings, strict=True)
    written = "".join(
        shifted("".join(decode_printed(box.text, own.font) for box, own in group), shift)
        for shift, group in groupby(pairs, lambda pair: pair[1].shift_from(base))
    )
    if written == word.text:
        return word
    if encoding_of(word.font):
        written = written.replace("¹", "^1").replace("µ", "\u03bc")  # both are letters of TCVN3
    may_be_old = encoding_of(word.font) or re.search("[\xa1-\xff]", word.text)
    return word._replace(text=written, font=word.font if may_be_old else DECODED)


def _letters(
    text: object, upright: pdfium.PdfMatrix, hidden: frozenset[int]
) -> Iterator[tuple[Box, float, int]]:
    """Yield each letter, the gap before it that would begin a word, and its index."""
    box, font, gap = raw.FS_RECTF(), "", TYPED_SPACE
    for index in range(min(raw.FPDFText_CountChars(text), MOST_LETTERS)):
        code = raw.FPDFText_GetUnicode(text, index)
        letter = _HYPHEN.get(code) or chr(code if code < 0x110000 else 0)
        if (
            index in hidden
            or letter.isspace()
            or not raw.FPDFText_GetLooseCharBox(text, index, box)
        ):
            is_guessed = letter == " " and raw.FPDFText_IsGenerated(text, index)
            gap = min(gap, GUESSED_SPACE if is_guessed else TYPED_SPACE)
            continue
        font = font if gap == NO_SPACE else _font(text, index)
        left, top, right, bottom = upright.on_rect(box.left, box.bottom, box.right, box.top)
        yield Box(_storable(letter, font), left, top, right, bottom, font), gap, index
        gap = NO_SPACE


def _storable(letter: str, font: str) -> str:
    """Return a letter that is safe to store. A control code or surrogate becomes U+FFFD."""
    if "\uf020" < letter <= "\uf0ff" and encoding_of(font):  # old fonts may pose as symbols
        return chr(ord(letter) & 0xFF)
    return "\ufffd" if unicodedata.category(letter) in ("Cc", "Cs") else letter


def _font(text: object, index: int) -> str:
    name = ctypes.create_string_buffer(128)
    raw.FPDFText_GetFontInfo(text, index, name, len(name), None)
    return font_name(name.value.decode(errors="replace"))


def font_name(name: str) -> str:
    """Return a font's plain name: ".VnTimeH Bold" for "ABCDEF+.VnTimeH,Bold"."""
    return re.sub("[-,]", " ", name.rpartition("+")[2])


def _touches(first: Box, other: Box) -> bool:
    return abs(other.left - first.right) < first.height / 10 and first.is_level_with(other)


def _distance(first: Box, other: Box) -> float:
    across = max(other.left - first.right, first.left - other.right)
    return max(across, other.top - first.bottom, first.top - other.bottom)
