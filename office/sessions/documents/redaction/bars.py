"""The black bars of a public copy, and where a phrase stands on a page.

Positions are on a grid of 4096 by 4096 over the page.
"""

from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from hub.errors import UserError
from office.kit.tabular.words import normalize_text
from office.sessions.documents.content import GRID, Area, Word

MOST_BARS = 2000
LONGEST_PHRASE = 200
PADDING = 6  # on the grid: accents and italics reach beyond a word's box


class Bar(NamedTuple):
    page: int
    area: Area


def parse_area(*percentages: str) -> Area:
    """Read left, top, width and height in per cent of the page."""
    try:
        numbers = (float(raw_value.replace(",", ".").strip(" %")) for raw_value in percentages)
        x, y, width, height = (round(number * GRID / 100) for number in numbers)
    except ValueError, OverflowError:
        raise UserError("redaction.bad_area") from None
    if not (0 <= x < GRID and 0 <= y < GRID and width > 0 and height > 0):
        raise UserError("redaction.bad_area")
    return Area(x, y, min(width, GRID - x), min(height, GRID - y))


def find_phrase(phrase: str, words: Sequence[Word]) -> Iterator[Area]:
    """Yield an area for each line of each match. Case, accents, spaces and dots do not count."""
    sought = normalize_text(phrase[:LONGEST_PHRASE]).replace(" ", "")
    fragments = [
        (fragment, at)
        for at, word in enumerate(words)
        for fragment in normalize_text(word.text).split()
    ]
    for start, (_, first) in enumerate(fragments):
        read = ""
        for fragment, last in fragments[start : start + len(sought)]:
            read += fragment
            if read == sought:
                lines = groupby(words[first : last + 1], lambda word: word.y)
                yield from (_padded_area(list(line)) for _, line in lines)
            if not sought.startswith(read):
                break


def _padded_area(words: list[Word]) -> Area:
    x, y = max(min(word.x for word in words) - PADDING, 0), max(words[0].y - PADDING, 0)
    right = max(word.x + word.width for word in words) + PADDING
    bottom = max(word.y + word.height for word in words) + PADDING
    return Area(x, y, right - x, bottom - y)
