"""Finds the connected shapes of ink on a mask."""

import re
from bisect import bisect_left
from collections.abc import Iterator
from operator import itemgetter
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from PIL import Image

Area = tuple[int, int, int, int]

_INK = re.compile(rb"[^\x00]+")
_END = itemgetter(1)


def connected_areas(mask: Image.Image) -> Iterator[Area]:
    pixels, width = mask.tobytes(), mask.width
    rows = [
        [run.span() for run in _INK.finditer(pixels[start : start + width].rstrip(b"\0"))]
        for start in range(0, len(pixels), width)
    ]
    rows.append([])  # the neighbour of both the last row and the first
    for y, row in enumerate(rows):
        while row:
            yield _take_shape(rows, y, row.pop())


def _take_shape(rows: list[list[tuple[int, int]]], y: int, run: tuple[int, int]) -> Area:
    shape = [(y, *run)]
    for at, left, right in shape:  # which grows
        for near in (at - 1, at + 1):
            runs = rows[near]
            first = bisect_left(runs, left, key=_END)
            while first < len(runs) and runs[first][0] <= right:
                shape.append((near, *runs.pop(first)))
    ys, lefts, rights = zip(*shape, strict=True)
    return min(lefts), min(ys), max(rights), max(ys) + 1


def print_on(mask: Image.Image) -> list[Area]:
    """Return the shapes of a letter's or a word's size, on a page at about 75 dpi."""
    return [
        (left, top, right, bottom)
        for left, top, right, bottom in connected_areas(mask)
        if 4 <= min(right - left, bottom - top) <= 20 and max(right - left, bottom - top) <= 80
    ]
