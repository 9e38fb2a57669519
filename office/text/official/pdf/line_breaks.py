"""Breaks text into lines for the PDF.

fpdf2's own way measures a line anew for each letter, which is too slow for a session's minutes.
Each line becomes a `Strip`, a horizontal band of the page.
"""

import re
from collections.abc import Callable, Iterator
from typing import Literal, NamedTuple
from unicodedata import combining

from office.kit.fonts import printable
from office.text.official.document import Runs
from office.text.official.pdf.strips import POINT, WIDTH, Face, Strip, Word

FAMILY = "official"
LEADING, ASCENT = 1.15, 0.9  # single spacing in Times New Roman
_WORDS = re.compile(r"\n|[^ \n]+ *| +")


class Frame(NamedTuple):
    """The left edge, width, alignment and first-line indent of a column of text."""

    left: float = 0
    width: float = WIDTH
    align: Literal["left", "centre", "justify"] = "centre"
    indent: float = 0


class _Fragment(NamedTuple):
    """A word with the spaces after it, or the part of one that is in one face."""

    text: str
    face: Face
    width: float


class Typesetter:
    """Breaks text into lines and places their words. It caches the widths that it measures."""

    def __init__(self, measure: Callable[[str, Face], float]) -> None:
        self._measure = measure
        self._widths: dict[tuple[str, Face], float] = {}

    def width(self, text: str, face: Face) -> float:
        if (text, face) not in self._widths:
            self._widths[text, face] = self._measure(text, face)
        return self._widths[text, face]

    def lines(self, text: str | Runs, face: Face, frame: Frame) -> list[Strip]:
        """Return a paragraph's lines, marked so that a page break leaves no line alone."""
        strips: list[Strip] = []
        runs = ((text, ""),) if isinstance(text, str) else text
        for line, full in self._break_lines(self._words(runs, face, frame), frame):
            indent = 0 if strips else frame.indent
            words = self._place_words(line, frame.left + indent, frame.width - indent, frame, full)
            strips.append(Strip(face.size * POINT * LEADING, words))
        for strip in (*strips[:-1][:1], *strips[-2:-1]):
            strip.keep = True
        return strips

    def _words(self, runs: Runs, face: Face, frame: Frame) -> Iterator[list[_Fragment]]:
        """Yield each word as its fragments. An empty list is a line break."""
        word: list[_Fragment] = []
        for at, (words, look) in enumerate(runs, 1):
            piece = printable(words, FAMILY)
            piece = piece.lstrip() if at == 1 else piece
            piece = piece.rstrip() if at == len(runs) else piece
            run_face = Face(
                face.size, face.bold or "b" in look, face.italic or "i" in look, "u" in look
            )
            for part in _WORDS.findall(piece):
                if word and (part == "\n" or word[-1].text.endswith(" ")):
                    yield from self._fit_word(word, frame.width - frame.indent)
                    word = []
                if part == "\n":
                    yield []
                else:
                    word.append(_Fragment(part, run_face, self.width(part, run_face)))
        yield from self._fit_word(word, frame.width - frame.indent) if word else ()

    def _fit_word(self, word: list[_Fragment], room: float) -> Iterator[list[_Fragment]]:
        if self._visible_width(word) <= room:
            yield word
            return
        for bit in word:
            letters: list[str] = []
            for value in bit.text:
                letters.append(letters.pop() + value if letters and combining(value) else value)
            yield from (
                [_Fragment(letter, bit.face, self.width(letter, bit.face))] for letter in letters
            )

    def _visible_width(self, bits: list[_Fragment]) -> float:
        if not bits:
            return 0
        last = bits[-1]
        return sum(bit.width for bit in bits[:-1]) + self.width(last.text.rstrip(" "), last.face)

    def _break_lines(
        self, words: Iterator[list[_Fragment]], frame: Frame
    ) -> Iterator[tuple[list[_Fragment], bool]]:
        """Yield each line, and whether it ends because it is full."""
        line: list[_Fragment] = []
        room = frame.width - frame.indent
        for word in words:
            if not word or (line and self._visible_width(word) > room):
                yield line, bool(word)
                line, room = [], frame.width
            line += word
            room -= sum(bit.width for bit in word)
        yield line, False

    def _place_words(
        self, line: list[_Fragment], x: float, room: float, frame: Frame, full: bool
    ) -> list[Word]:
        spare = room - self._visible_width(line)
        gaps = sum(bit.text.endswith(" ") for bit in line[:-1])
        stretch = spare / gaps if frame.align == "justify" and full and gaps else 0
        x += spare / 2 if frame.align == "centre" else 0
        words: list[Word] = []
        for bit in line:
            if not stretch and words and words[-1].face == bit.face:
                words[-1] = words[-1]._replace(text=words[-1].text + bit.text)
            else:
                words.append(Word(x, bit.face.size * POINT * ASCENT, bit.text, bit.face))
            x += bit.width + stretch * bit.text.endswith(" ")
        return words
