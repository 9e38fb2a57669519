"""Writes a page's stacked fractions in a line, and marks the pictures that may be equations.

A bar is a horizontal stroke, which may be that of a fraction. A gap marker is text that stands in
for content that could not be read.
"""

import re
from itertools import takewhile

from office.kit.word_text import gaps
from office.kit.word_text.equations import SEPARATORS, bracketed
from office.sessions.documents.rendering.layout import Box, Line, join_boxes

_MOST_PAIRS = 500_000  # of a line and a bar or picture; only a map has more
_PICTURE_HEIGHTS = (10, 70)  # in points
# In heights of a letter.
_TOUCHING, _OFF_CENTRE, _OVERHANG, _UNDERLINE, _CLEARANCE = 0.15, 0.25, 0.5, 0.1, 0.6
_PROSE = re.compile(r"[^\W\d]{2}")
_PUNCTUATION = tuple(".,:)")


def with_formulas(lines: list[Line], bars: list[Box], pictures: list[Box]) -> list[Line]:
    """Return an upright page's lines with fractions written inline and possible equations marked.

    `bars` are the page's horizontal strokes.
    """
    if len(lines) * (len(bars) + len(pictures)) > _MOST_PAIRS:
        return lines
    read = list(lines)
    for bar in sorted(bars, key=_width):  # inner fractions first
        _read_fraction(read, bar)
    for picture in pictures:
        if _PICTURE_HEIGHTS[0] < picture.height < _PICTURE_HEIGHTS[1]:
            _mark_picture(read, picture._replace(text=gaps.PICTURE))
    return [
        [word._replace(text=text) for word in line for text in word.text.split(" ")]
        for line in read
    ]


def _read_fraction(lines: list[Line], bar: Box) -> None:
    """Replace the words above and below a stroke by one fraction, if they form one.

    A numerator ends one line, and its denominator begins the next.
    """
    for at in range(1, len(lines)):
        upper, lower = lines[at - 1], lines[at]
        if not (_spans(bar, lower[0]) and _spans(bar, upper[-1])):
            continue
        above = list(takewhile(lambda word: _spans(bar, word), reversed(upper)))[::-1]
        below = list(takewhile(lambda word: _spans(bar, word), lower))
        top, bottom = join_boxes(above), join_boxes(below)
        if not _is_stacked(top, bar, bottom):
            continue
        text = f"{bracketed(top.text)}/{bracketed(bottom.text)}"
        fraction = join_boxes([top, bar, bottom])._replace(text=text)
        before = list(filter(None, [*lines[: at - 1], upper[: -len(above)]]))
        after = list(filter(None, [lower[len(below) :], *lines[at + 1 :]]))
        left, right = _take_neighbours(before, fraction, after)
        is_inline = any(
            abs(word.middle - fraction.middle) < _OFF_CENTRE * word.height
            for word in left[-1:] + right[:1]
        )
        # A letterhead also has words above and below a stroke.
        if is_inline or not (_PROSE.search(top.text) and _PROSE.search(bottom.text)):
            lines[:] = [*before, _joined(left, fraction, right), *after]
        return


def _spans(bar: Box, word: Box) -> bool:
    is_within = bar.left - 1 < word.left and word.right < bar.right + 1
    return is_within and abs(word.middle - bar.middle) < 2 * word.height


def _is_stacked(top: Box, bar: Box, bottom: Box) -> bool:
    """Return whether two terms and a stroke are set like a fraction.

    A table's border is wider than its text, and an underline runs through the letters' box.
    """
    size = min(top.height, bottom.height)
    offsets = (abs(term.left + term.right - bar.left - bar.right) / 2 for term in (top, bottom))
    return (
        -_UNDERLINE * size < bar.middle - top.bottom < _CLEARANCE * size
        and bottom.top - _CLEARANCE * size < bar.middle < bottom.middle
        and max(offsets) < _OFF_CENTRE * size
        and _width(bar) - max(_width(top), _width(bottom)) < _OVERHANG * size
    )


def _joined(left: Line, fraction: Box, right: Line) -> Line:
    """Join a fraction to what touches it. Without brackets, two and a half would read "21/2"."""
    first = [word for word in left[-1:] if fraction.left - word.right < _TOUCHING * word.height]
    last = [word for word in right[:1] if word.left - fraction.right < _TOUCHING * word.height]
    if any(not word.text.endswith(SEPARATORS) for word in first) or any(
        not word.text.startswith(SEPARATORS + _PUNCTUATION) for word in last
    ):
        fraction = fraction._replace(text=f"({fraction.text})")
    whole = join_boxes([*first, fraction, *last], "")
    return [*left[: len(left) - len(first)], whole, *right[len(last) :]]


def _mark_picture(lines: list[Line], note: Box) -> None:
    """Insert a gap marker for a picture that stands inside a sentence or under a colon.

    A DOC file prints an equation as such a picture.
    """
    places = [(at, end, word) for at, line in enumerate(lines) for end, word in enumerate(line, 1)]
    if any(note.holds(word) for _, _, word in places):  # a seal or a background
        return
    beside = [(at, end) for at, end, word in places if _is_next_to(word, note)]
    # Before a capital, it is a bullet or a logo.
    beside += [
        (at, 0)
        for at, line in enumerate(lines)
        if _is_next_to(note, line[0]) and not (beside or line[0].text[:1].isupper())
    ]
    is_alone = not any(note.is_level_with(word) for _, _, word in places)  # unlike a signature
    above = [
        (at, len(line))
        for at, line in enumerate(lines)
        if is_alone
        and line[-1].text.endswith(":")
        and -1 < note.top - line[-1].bottom < 1.5 * line[-1].height
    ]
    for at, end in (beside or above)[-1:]:
        before = list(filter(None, [*lines[:at], lines[at][:end]]))
        after = list(filter(None, [lines[at][end:], *lines[at + 1 :]]))
        left, right = _take_neighbours(before, note, after)
        lines[:] = [*before, [*left, note, *right], *after]


def _take_neighbours(before: list[Line], box: Box, after: list[Line]) -> tuple[Line, Line]:
    left = before.pop() if before and _is_next_to(before[-1][-1], box) else []
    right = after.pop(0) if after and _is_next_to(box, after[0][0]) else []
    return left, right


def _is_next_to(first: Box, other: Box) -> bool:
    reach = 0.75 * min(first.height, other.height)  # the next cell is further away
    return first.is_level_with(other) and -1 < other.left - first.right < reach


def _width(box: Box) -> float:
    return box.right - box.left
