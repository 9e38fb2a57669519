"""What a rendition holds. Places on a page are counted in 1/4096 of its width and height."""

from typing import NamedTuple

from msgspec import Struct

GRID = 4096


class Word(NamedTuple):
    """A word and its box, from the page's top left corner."""

    text: str
    x: int
    y: int
    width: int
    height: int


class Heading(Struct, frozen=True):
    """An entry of the table of contents; level 1 is the highest."""

    title: str
    page: int
    y: int
    level: int = 1


class Remark(Struct, frozen=True):
    """What the clerk should know of a file, or why it failed: a key of the words, with values."""

    key: str
    values: dict[str, str | int] = {}
