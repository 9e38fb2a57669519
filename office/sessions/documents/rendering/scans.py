"""Decides whether a page needs OCR, and joins what OCR reads with the page's own text.

Print is ink in shapes of the size of letters or words.
"""

import re
from typing import TYPE_CHECKING

from PIL import Image

from office.kit.old_fonts import readable_words
from office.sessions.documents.rendering import pictures
from office.sessions.documents.rendering.layout import Line, join_boxes
from office.sessions.documents.rendering.shapes import print_on

if TYPE_CHECKING:
    from office.sessions.documents.rendering.objects import PageObjects

FEW_WORDS = 60  # a digital signature or a scanner's footer, not the page's text
# In shapes of print, of which a word has about two.
ONE_LINE, ONE_PARAGRAPH = 15, 150
_GARBLED = re.compile("[\ufffd\ue000-\uf8ff]")


def is_garbled(lines: list[Line]) -> bool:
    words = _words(lines)
    return sum(bool(_GARBLED.search(word)) for word in words) > len(words) / 4


def needs_ocr(lines: list[Line], objects: PageObjects, graphics: Image.Image, scale: float) -> bool:
    """Return whether a page has print that its own text does not cover.

    `graphics` is the page without its text, at `scale` pixels per point.
    """
    if not lines:
        return bool(pictures.dark(graphics.convert("L").reduce(2)).getbbox())  # not a blank page
    if is_garbled(lines):
        return True
    if objects.image_share < 0.2:
        return False
    printed, layer = objects.split(lines)
    if objects.image_share < 0.5:  # a scan pasted on a typed page, unless it is a chart
        least = max(ONE_PARAGRAPH, len(_words(lines)))
    elif _is_foreign(layer) or (not layer and len(_words(printed)) < FEW_WORDS):
        return True
    else:  # a text layer leaves out seals and handwriting
        least = ONE_LINE + len(_words(layer)) // 3
    return _unread_print(graphics, layer, scale) > least


def merged(recognised: list[Line], lines: list[Line], objects: PageObjects) -> list[Line]:
    """Merge the lines from OCR with the page's own.

    Where both have text, the page's own is kept.
    """
    if is_garbled(lines):
        return recognised
    printed, layer = objects.split(lines)
    layer = [] if _is_foreign(layer) else layer
    # OCR has not seen printed text, so it has also read under a bar of "█".
    bars = [word for line in printed for word in line if re.search("[▀-◼]", word.text)]
    taken = [*map(join_boxes, layer), *bars]
    free = (
        [word for word in line if not any(box.holds(word) for box in taken)] for line in recognised
    )
    legible = (line for line in printed if not is_garbled([line]))
    return [*filter(None, free), *layer, *legible]


def _words(lines: list[Line]) -> list[str]:
    return [word.text for line in lines for word in line]


def _is_foreign(layer: list[Line]) -> bool:
    """Return whether a text layer is not Vietnamese. Copiers often run an English OCR."""
    words = [word for word in _words(layer) if word[:2].isalpha()]
    return readable_words(" ".join(words)) < len(words) / 5


def _unread_print(graphics: Image.Image, layer: list[Line], scale: float) -> int:
    """Count the shapes of print that no text layer accounts for."""
    ink = pictures.dark(graphics.convert("L"))
    for word in (word for line in layer for word in line):
        left, top, right, bottom = (round(side * scale) for side in word[1:5])
        ink.paste(0, (left - 2, top - 2, right + 2, bottom + 2))
    ink = ink.reduce(2)
    shapes = print_on(ink)
    covered = sum((right - left) * (bottom - top) for left, top, right, bottom in shapes)
    is_photograph = covered < sum(ink.histogram()[1:]) / 10
    return 0 if is_photograph else len(shapes)
