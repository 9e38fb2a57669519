"""The types for what is read from a document's file: words, headings and hidden content.

Positions are in 1/4096 of a page's width and height.
"""

from collections.abc import Collection
from enum import StrEnum, auto
from typing import NamedTuple

from msgspec import Struct

GRID = 4096
NAMED_PAGES = 10


class Word(NamedTuple):
    """A word and its box, from the page's top left corner."""

    text: str
    x: int
    y: int
    width: int
    height: int


class Area(NamedTuple):
    """A rectangle on a page, from its top left corner."""

    x: int
    y: int
    width: int
    height: int

    def touches(self, word: Word) -> bool:
        """Return whether the area covers part of a word.

        Only the word's middle band counts, because its box reaches into the lines above and below.
        """
        top, bottom = word.y + word.height / 3, word.y + word.height * 3 / 4
        across = self.x < word.x + word.width and word.x < self.x + self.width
        return across and self.y < bottom and top < self.y + self.height


class Hidden(StrEnum):
    """The kinds of content that a file holds and its pages do not show."""

    TEXT = auto()
    CHANGES = auto()
    COMMENTS = auto()
    ATTACHMENTS = auto()
    REVISIONS = auto()
    AUTHOR = auto()


class Findings(Struct, frozen=True):
    """What a check of a PDF's structure has found. The lists of integers are page numbers."""

    kinds: list[Hidden]
    signed: bool
    hiding: list[int]  # pages that hide a form field or a layer
    with_fields: list[int]
    undrawn: list[int]  # pages with field values that PDF viewers draw without Vietnamese letters


class Heading(Struct, frozen=True):
    """An entry of the table of contents; level 1 is the highest."""

    title: str
    page: int
    y: int
    level: int = 1


class Remark(Struct, frozen=True):
    """A message to the clerk about a file or its failure: a catalogue key with its values."""

    key: str
    values: dict[str, str | int] = {}


def page_list(numbers: Collection[int]) -> str:
    """Return the first few page numbers, for a remark."""
    return ", ".join(map(str, sorted(numbers)[:NAMED_PAGES])) + "…" * (len(numbers) > NAMED_PAGES)
