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
    text: str
    x: int
    y: int
    width: int
    height: int


class Area(NamedTuple):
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
    PICTURES = auto()  # a camera's notes, or parts that are cropped away


class Findings(Struct, frozen=True):
    """What a check of a PDF's structure has found. The lists of integers are page numbers."""

    kinds: list[Hidden]
    signed: bool
    hiding: list[int]  # pages that hide a form field or a layer
    with_fields: list[int]  # other than signatures
    # Pages that only a picture of them can mend: PDF viewers would draw their field values without
    # Vietnamese letters, or a cropped picture could not be edited.
    to_redraw: list[int]

    def needs_copy(self, hiding: Collection[int]) -> bool:
        """Return whether the file may be changed, given the pages that hide text.

        A signature is worth more than the author's name, but not more than anything else hidden.
        """
        return not self.signed or bool(hiding or self.hiding or {*self.kinds} - {Hidden.AUTHOR})

    def pages_to_replace(self, others: Collection[int]) -> set[int]:
        """Return the pages that a cleaned copy has as pictures, `others` among them.

        A copy with such a page, or without its signature, has no form fields.
        """
        replaced = {*others, *self.hiding, *self.to_redraw}
        return replaced | {*self.with_fields} if replaced or self.signed else replaced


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
    return ", ".join(map(str, sorted(numbers)[:NAMED_PAGES])) + "…" * (len(numbers) > NAMED_PAGES)
