"""A paper as a column of strips, which no page break cuts. Measures are in millimetres."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from office.text.official.document import Picture

POINT = 25.4 / 72
LEFT, TOP, WIDTH, HEIGHT = 30.0, 20.0, 165.0, 257.0


class Face(NamedTuple):
    size: float
    bold: bool = False
    italic: bool = False
    underlined: bool = False


class Word(NamedTuple):
    x: float
    baseline: float
    text: str
    face: Face


class Box(NamedTuple):
    """A rectangle. In `Strip.rules` it stands for the line from one corner to the opposite one."""

    x: float
    y: float
    width: float
    height: float


class Blank(NamedTuple):
    """What a signature field shows until it is signed."""

    text: str
    face: Face


@dataclass
class Strip:
    """A horizontal band of a page that no page break cuts, such as a line or a table's row.

    `gap` is left above it, except at the top of a page, where `heads` are drawn instead.
    """

    height: float
    words: list[Word] = field(default_factory=list)
    rules: list[Box] = field(default_factory=list)
    fields: dict[str, Box] = field(default_factory=dict)
    blanks: dict[str, Blank] = field(default_factory=dict)  # by field
    picture: tuple[Picture, Box] | None = None
    gap: float = 0
    keep: bool = False  # on one page with the next
    new_page: bool = False
    heads: Sequence[Strip] = ()


def beside(*columns: Iterable[Strip]) -> Strip:
    """Return one strip in which columns begin at the same height."""
    whole = Strip(0)
    for column in columns:
        y = 0.0
        for strip in column:
            y += strip.gap
            whole.words += [word._replace(baseline=word.baseline + y) for word in strip.words]
            whole.rules += [rule._replace(y=rule.y + y) for rule in strip.rules]
            whole.fields |= {name: box._replace(y=box.y + y) for name, box in strip.fields.items()}
            whole.blanks |= strip.blanks
            y += strip.height
        whole.height = max(whole.height, y)
    return whole


def keep_together(strips: list[Strip]) -> list[Strip]:
    for strip in strips:
        strip.keep = True
    return strips


def add_gap(strips: list[Strip], gap: float) -> list[Strip]:
    """Leave a gap above the first strip."""
    if strips:
        strips[0].gap = gap
    return strips


def paginate(strips: Iterable[Strip], height: float = HEIGHT) -> list[list[tuple[float, Strip]]]:
    """Return each page's strips with their distance from the top margin."""
    pages: list[list[tuple[float, Strip]]] = [[]]
    y = 0.0
    for strip, needed in _needs(strips):
        if y and (strip.new_page or y + needed > height):
            pages.append([])
            y = 0
            for head in strip.heads:
                pages[-1].append((y, head))
                y += head.height
        elif y:
            y += strip.gap
        pages[-1].append((y, strip))
        y += strip.height
    return pages


def _needs(strips: Iterable[Strip]) -> Iterator[tuple[Strip, float]]:
    """Yield each strip with the height that it needs together with the strips kept with it.

    A chain that would nearly fill a page is not kept together.
    """
    needs: list[tuple[Strip, float]] = []
    for strip in reversed(list(strips)):
        height = strip.gap + strip.height
        after = needs[-1][1] if strip.keep and needs and not needs[-1][0].new_page else 0
        needs.append((strip, height + after if height + after <= HEIGHT * 0.8 else height))
    return reversed(needs)
