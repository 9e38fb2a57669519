"""Puts words into lines and lines into paragraphs, by where they stand on the upright page."""

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from office.sessions.documents.content import GRID, Word

INDENT = 3  # of a paragraph's first line at most, in heights of a line
_NUMBER = r"(\d{1,2}(\.\d+)*\.|[a-zđ]\)|[IVX]+\.|[-–+•*✓☐])"
_BEGINNING = re.compile(rf"({_NUMBER}|Điều \d+\w?[.:]) \S")


class Box(NamedTuple):
    text: str
    left: float
    top: float
    right: float
    bottom: float
    font: str = ""

    @property
    def height(self) -> float:
        return self.bottom - self.top

    @property
    def middle(self) -> float:
        return (self.top + self.bottom) / 2

    def is_level_with(self, other: Box) -> bool:
        return abs(self.middle - other.middle) < max(self.height, other.height) / 2

    def is_just_above(self, other: Box) -> bool:
        size = max(self.height, other.height)
        near = size / 2 < other.middle - self.middle < 2 * size
        return near and self.left < other.right and other.left < self.right

    def holds(self, other: Box) -> bool:
        centre = (other.left + other.right) / 2
        return self.left <= centre <= self.right and self.top <= other.middle <= self.bottom


Line = list[Box]


def join_boxes(boxes: list[Box], between: str = " ") -> Box:
    """Return one box around several, with their texts joined."""
    texts, lefts, tops, rights, bottoms, fonts = zip(*boxes, strict=True)
    return Box(between.join(texts), min(lefts), min(tops), max(rights), max(bottoms), fonts[0])


def lines_of(words: Iterable[Box]) -> list[Line]:
    """Group words that follow each other; a wide gap, as between cells, ends a line."""
    rows: list[Line] = []
    for word in words:
        if not (rows and rows[-1][-1].is_level_with(word)):
            rows.append([])
        rows[-1].append(word)
    return [line for row in rows for line in _split_at_gaps(_in_order(row))]


def _in_order(row: Line) -> Line:
    """Sort a row's words from left to right, and join those that touch.

    Accented letters may have been written last, in a font that has them.
    """
    ordered: Line = []
    if (by_place := sorted(row, key=lambda word: word.left)) == row:
        return row
    for part in by_place:
        touches = ordered and part.left - ordered[-1].right < part.height / 10
        ordered.append(join_boxes([ordered.pop(), part], "") if touches else part)
    return ordered


def _split_at_gaps(row: Line) -> Iterator[Line]:
    """Split a row at wide gaps. A list's number may stand further from its text."""
    line = row[:1]
    for word in row[1:]:
        is_number = len(line) == 1 and re.fullmatch(_NUMBER, line[0].text)
        if word.left - line[-1].right > word.height * (4 if is_number else 1.8):
            yield line
            line = []
        line.append(word)
    yield line


def rotate_lines(lines: list[Line], degrees: int, width: float, height: float) -> list[Line]:
    """Return where lines are once a page of this size is turned clockwise."""
    for _ in range(degrees % 360 // 90):
        lines = [[_quarter_turned(word, height) for word in line] for line in lines]
        width, height = height, width
    return lines


def _quarter_turned(word: Box, height: float) -> Box:
    return Box(word.text, height - word.bottom, word.left, height - word.top, word.right, word.font)


def beside_labels(lines: list[Line], fields: list[Box]) -> list[Line]:
    """Move the values of form fields, which a page holds last, to where they are read."""
    if not fields:
        return lines
    placed: list[Line] = []
    values: list[Line] = []
    for line in lines:
        is_value = all(any(field.holds(word) for field in fields) for word in line)
        (values if is_value else placed).append(line)
    for value in values:
        earlier = (at for at, line in enumerate(placed) if _precedes(line[0], value[0]))
        placed.insert(max(earlier, default=-1) + 1, value)
    return placed


def _precedes(first: Box, other: Box) -> bool:
    """Return whether a box is read before another: it is above it, or to its left on one line."""
    return first.left <= other.left if first.is_level_with(other) else first.middle < other.middle


def paragraphs_of(lines: list[Line], width: float, height: float) -> list[list[Word]]:
    if not lines:
        return []
    page = join_boxes([word for line in lines for word in line])
    page = page._replace(right=max(page.right, width - page.left))  # all lines may be short
    paragraphs: list[list[Line]] = []
    for line, following in zip(lines, [*lines[1:], []], strict=True):
        is_cell = paragraphs and following and _heads_row(paragraphs[-1][-1], line, following)
        if is_cell or not (paragraphs and _continues_paragraph(paragraphs[-1], line, page)):
            paragraphs.append([])
        paragraphs[-1].append(line)
    return [
        [_on_grid(word, width, height) for line in paragraph for word in line]
        for paragraph in paragraphs
    ]


def _heads_row(caption: Line, first: Line, second: Line) -> bool:
    return first[-1].is_level_with(second[0]) and join_boxes(caption).is_just_above(
        join_boxes(second)
    )


def _continues_paragraph(paragraph: list[Line], line: Line, page: Box) -> bool:
    """Return whether a line belongs to the paragraph above it. `page` bounds the page's text.

    It does if it begins in lower case. Otherwise the last line must be full, and either end no
    sentence or belong to a paragraph whose first line is indented. A numbered line never does.
    """
    first, last, this = join_boxes(paragraph[0]), join_boxes(paragraph[-1]), join_boxes(line)
    is_wide = last.right - last.left > 0.6 * (page.right - page.left)
    # A very short line ends before the indented line above it begins.
    above = last._replace(left=last.left - INDENT * last.height) if is_wide else last
    if not above.is_just_above(this) or _BEGINNING.match(this.text):
        return False
    if this.text[0].islower():
        return True
    needed = line[0].right - line[0].left + this.height
    if not is_wide or last.right + needed < page.right:  # the word would have had room
        return False
    return last.text[-1] not in ".:;?!" or this.left < first.left - this.height / 2


def _on_grid(word: Box, width: float, height: float) -> Word:
    shares = word.left / width, word.top / height, word.right / width, word.bottom / height
    left, top, right, bottom = (min(max(round(share * GRID), 0), GRID) for share in shares)
    return Word(word.text, left, top, right - left, bottom - top)
