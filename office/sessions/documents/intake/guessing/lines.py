"""Groups a page's words into lines by their positions.

Their order in a PDF or from OCR is unreliable.
"""

import re
from collections.abc import Iterable, Sequence
from functools import cached_property
from typing import NamedTuple

from hub.meeting.sitting.names import fold
from office.sessions.documents.content import GRID, Word

MOST_WORDS = 400  # from the top; a sheet of tiny figures has thousands
WIDEST_GAP = 170  # about 9 mm: wider, and it is another column
_RULE = re.compile(r"[-_–—]{3,}|\s*")  # typed in place of a drawn line


class Box(NamedTuple):
    x: int
    y: int
    width: int
    height: int


def box_of(words: Sequence[Word]) -> Box:
    x, y = min(word.x for word in words), min(word.y for word in words)
    right = max(word.x + word.width for word in words)
    return Box(x, y, right - x, max(word.y + word.height for word in words) - y)


class TextLine:
    """Words side by side. Patterns are matched in lower case and without marks, which OCR loses."""

    def __init__(self, words: Sequence[Word]) -> None:
        self.words = words
        self.text = " ".join(word.text for word in words)
        self.folded = " ".join(fold(word.text).replace(" ", "") for word in words)

    @cached_property
    def box(self) -> Box:
        return box_of(self.words)

    @property
    def middle(self) -> int:
        return self.box.x + self.box.width // 2

    @property
    def is_centred(self) -> bool:
        """Whether it stands about the middle of a page with a wider left margin."""
        return 0.4 * GRID < self.middle < 0.64 * GRID

    def starts(self, pattern: str) -> re.Match[str] | None:
        """Match a pattern of whole words at the start of the folded text."""
        return re.match(rf"(?:{pattern})(?![a-z])", self.folded)

    def cut(self, offset: int) -> tuple[TextLine, TextLine]:
        """Return the words before the one at an offset in `folded`, and the others."""
        count = self.folded.count(" ", 0, offset + 1)
        return TextLine(self.words[:count]), TextLine(self.words[count:])


def lines_of(paragraphs: Iterable[Iterable[Sequence[object]]]) -> list[TextLine]:
    words = [Word._make(word) for paragraph in paragraphs for word in paragraph]
    words = [word for word in words if not _RULE.fullmatch(word.text)]
    rows: list[list[Word]] = []
    for word in sorted(
        sorted(words, key=lambda entry: entry.y)[:MOST_WORDS], key=lambda entry: entry.x
    ):
        near = (row for row in rows if abs(row[-1].y - word.y) <= word.height + row[-1].height)
        beside = [row for row in near if _follows(row[-1], word)]
        if beside:
            min(beside, key=lambda row: _vertical_distance(row[-1], word)).append(word)
        else:
            rows.append([word])
    lines = [part for row in rows for part in _columns(TextLine(row)) if part.words]
    return sorted(lines, key=lambda line: line.box.y)


def _follows(last: Word, word: Word) -> bool:
    if _vertical_distance(last, word) > max(last.height, word.height) * 0.6:
        return False
    # Room for a number or a day is often left blank and filled in later.
    blank = word.text.startswith("/") or fold(last.text) in ("so:", "ngay", "thang")
    return word.x - last.x - last.width < WIDEST_GAP * (2 if blank else 1)


def _vertical_distance(first: Word, other: Word) -> float:
    return abs(first.y + first.height / 2 - other.y - other.height / 2)


def _columns(line: TextLine) -> tuple[TextLine, ...]:
    right = re.search(r" (cong hoa xa hoi|doc lap\W+tu do)", line.folded)
    return line.cut(right.start()) if right else (line,)
