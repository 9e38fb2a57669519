"""Finds what a page holds but does not show.

There are many ways to hide a letter: a bar, its colour, a clip, a layer. All have one effect, so
that is what is tested: the page looks the same whether the letter is drawn or not.

A part is one object of the page, such as a text, a picture or a shape, and is known by its number
in drawing order.
"""

import ctypes
import unicodedata
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from contextlib import closing
from functools import cached_property
from itertools import groupby
from typing import NamedTuple

import pypdfium2 as pdfium
from PIL import Image, ImageChops, ImageFilter, ImageStat
from pypdfium2 import raw

from office.sessions.documents.rendering.geometry import (
    Rect,
    area_of,
    intersection,
    is_unpainted,
    overflows,
    parts_of,
    share_within,
)
from office.sessions.documents.rendering.text_layer import MOST_LETTERS, upright_matrix

SCALE, LONGEST_SIDE = 1.25, 3000  # pixels for a point, and of a whole page
FAINT = 12  # of 255: a smaller difference in shade can't be read
NOISE = 40  # a scan's blank paper and its black bars vary by less
SMALLEST_LETTER = 1.5  # points
RULE = 2.5  # points: a thinner line covers no letter
MOST_LAYERS = 4
CELL = 40  # points: only objects that share a square of this size are compared
SQUARE = 8  # pixels: wider than a stroke of a seal or a signature
LEAST_COVERED = 60  # pixels of outline, about two letters


class Letter(NamedTuple):
    number: int  # in the page's text
    text: str
    part: int
    word: int


class Visibility:
    """Inspects a page whose annotations are flattened. `stamps` are the areas of its signatures.

    A seal is meant to overlap the signer's name, so nothing within a stamp counts as hidden.
    """

    def __init__(self, page: pdfium.PdfPage, stamps: Sequence[Rect] = ()) -> None:
        self._page, self._stamps, self._bounds = page, stamps, page.get_bbox()
        self._scale = min(SCALE, LONGEST_SIDE / max(page.get_size()))
        self._matrix = upright_matrix(page).scale(self._scale, self._scale).get()
        self._parts = list(parts_of(page))
        self._texts = self._of_type(raw.FPDF_PAGEOBJ_TEXT)
        self._images = self._of_type(raw.FPDF_PAGEOBJ_IMAGE)
        self._renderings: dict[tuple[int, ...], Image.Image] = {}

    def hides_content(self) -> bool:
        """Return whether the page hides text or part of a picture, which the clerk should know."""
        hidden = (letter for letter in self._hidden if not overflows(self._parts[letter.part]))
        letters = [letter.text for letter in hidden if _is_significant(letter.text)]
        is_text = len(letters) > 1 or "".join(letters).isdigit()
        return is_text or self._crops_image() or self._covers_image()

    def trims_content(self) -> bool:
        """Return whether layout hides something, as a narrow cell or an overlaid picture does."""
        overflowing = (
            letter.text.isalnum() and overflows(self._parts[letter.part]) for letter in self._hidden
        )
        return any(overflowing) or bool(self._shades_on_images)

    def recognised_text(self) -> set[int]:
        """Return the parts that a copier's OCR wrote: invisible text, or text under the scan.

        It may stand a whole line away from the print, so no bar can be trusted to cover it.
        """
        scans = (n for n in self._images if share_within(self._bounds, self._parts[n].rect) > 0.5)
        last_scan = max(scans, default=-1)
        return {n for n in self._texts if n < last_scan or is_unpainted(self._parts[n].object)}

    def drop_hidden_text(self) -> frozenset[int]:
        """Switch wholly hidden objects off; return the numbers of the hidden letters that remain.

        pdfium takes a letter typed over the same one for a double, so "80" under "50" must go
        before the text is read.
        """
        hidden = set(self._hidden)
        with closing(self._page.get_textpage()) as text:
            shown = {letter.part for letter in self._letters(text) if letter not in hidden}
        gone = ({letter.part for letter in hidden} - shown) | self.recognised_text()
        self._switch(gone, on=False)
        self._texts = [number for number in self._texts if number not in gone]
        self._renderings.clear()
        return frozenset(letter.number for letter in self._find_hidden())

    @cached_property
    def _hidden(self) -> list[Letter]:
        return self._find_hidden()

    def _find_hidden(self) -> list[Letter]:
        if not self._texts:
            return []
        recognised, ink = self.recognised_text(), dict[int, Image.Image]()
        for layer in self._layers(n for n in self._texts if n not in recognised):
            difference = ImageChops.difference(
                self._render_without(()), self._render_without(layer)
            )
            ink |= dict.fromkeys(layer, difference.point([0] * FAINT + [1] * (256 - FAINT)))
        with closing(self._page.get_textpage()) as text:
            letters = list(self._letters(text))
            hidden = [*self._without_ink(text, letters, ink)]
            hidden += self._over_nothing(
                text, [letter for letter in letters if letter.part in recognised]
            )
            return [
                letter
                for letter in hidden
                if not self._in_stamp(text.get_charbox(letter.number, True))
            ]

    def _letters(self, text: pdfium.PdfTextPage) -> Iterator[Letter]:
        parts = {bytes(self._parts[number].object.raw): number for number in self._texts}
        handle, word = text.raw, 0
        for number in range(min(text.count_chars(), MOST_LETTERS)):
            letter = chr(raw.FPDFText_GetUnicode(handle, number) % 0x110000)
            if letter.isspace():
                word += 1
            elif (part := parts.get(bytes(raw.FPDFText_GetTextObject(handle, number)))) is not None:
                yield Letter(number, letter, part, word)

    def _without_ink(
        self, text: pdfium.PdfTextPage, letters: list[Letter], ink: dict[int, Image.Image]
    ) -> Iterator[Letter]:
        """Yield the letters that are too tiny to read, or whose box has no `ink` of their own
        object.
        """
        handle, sides = text.raw, [ctypes.c_double() for _ in range(4)]
        masks = {id(mask): mask for mask in ink.values()}
        pixels = {key: mask.tobytes() for key, mask in masks.items()}
        for letter in letters:
            if (mask := ink.get(letter.part)) is None:
                continue
            raw.FPDFText_GetCharBox(handle, letter.number, *sides)
            left, right, bottom, top = [side.value for side in sides]
            if left == right or bottom == top:  # the font has no such letter
                continue
            if top - bottom < SMALLEST_LETTER and _is_tiny(text.get_charbox(letter.number, True)):
                yield letter
                continue
            x, y, x_end, y_end = self._in_pixels((left, bottom, right, top))
            if letter.text.isalnum():  # accents and tails stick out of a tight bar
                y, y_end = y + (y_end - y) // 3, y_end - (y_end - y) // 4
            if not _has_ink(pixels[id(mask)], mask.size, (x, y, x_end, y_end)):
                yield letter

    def _over_nothing(self, text: pdfium.PdfTextPage, letters: list[Letter]) -> list[Letter]:
        """Return the letters of OCR words that lie over a black bar or an erased passage.

        Words over blank paper count only if they form a few runs, or the page has no picture.
        """
        on_bars, on_paper = list[Letter](), list[Letter]()
        for _, group in groupby(letters, lambda letter: letter.word):
            word = list(group)
            lefts, bottoms, rights, tops = zip(
                *(text.get_charbox(letter.number, True) for letter in word), strict=True
            )
            x, y, x_end, y_end = self._in_pixels((min(lefts), min(bottoms), max(rights), max(tops)))
            inset = min(y_end - y, x_end - x) // 3
            core = self._render_without(self._texts).crop(
                (x + inset, y + inset, x_end - inset, y_end - inset)
            )
            darkest, lightest = ImageStat.Stat(core).extrema[0]
            if lightest - darkest < NOISE and sum(letter.text.isalnum() for letter in word) > 1:
                (on_bars if lightest < 128 else on_paper).extend(word)
        # An erased passage is a run of words. Specks give few letters, a shifted layer many runs.
        words = {letter.word for letter in on_paper}
        runs = sum(words.isdisjoint((word - 1, word - 2)) for word in words)
        is_erased = len(on_paper) > 8 and runs <= 8
        return on_bars + on_paper if is_erased or not self._images else on_bars

    def _layers(self, texts: Iterable[int]) -> list[list[int]]:
        """Sort text objects into layers in which none lies on another.

        The upper one's ink would otherwise pass for the lower one's.
        """
        layers: dict[int, list[int]] = defaultdict(list)
        placed: dict[tuple[int, int], list[tuple[Rect, int]]] = defaultdict(list)
        for number in texts:
            rect = self._parts[number].rect
            cells = [placed[cell] for cell in _cells(intersection(rect, self._bounds))]
            near = {other for cell in cells for other in cell[-50:]}
            taken = {layer for other, layer in near if _lie_on_each_other(rect, other)}
            layer = min(set(range(MOST_LAYERS)) - taken, default=MOST_LAYERS - 1)
            layers[layer].append(number)
            for cell in cells:
                cell.append((rect, layer))
        return list(layers.values())

    def _crops_image(self) -> bool:
        is_cropped = share_within(self._page.get_mediabox(), self._bounds) < 0.9
        least = 0.9 if is_cropped else 0.001
        rects = (self._parts[number].rect for number in self._images)
        return any(share_within(rect, self._bounds) < least for rect in rects if _is_thick(rect))

    @cached_property
    def _covers(self) -> list[int]:
        large = sorted(self._images, key=lambda n: -area_of(self._parts[n].rect))[:50]
        return [
            number
            for number, (object, rect) in enumerate(self._parts)
            if object.type != raw.FPDF_PAGEOBJ_TEXT
            and any(
                n < number and _is_thick(intersection(rect, self._parts[n].rect)) for n in large
            )
            and not self._in_stamp(rect)
        ]

    @cached_property
    def _shades_on_images(self) -> list[int]:
        """The grey value of each small square of the page that `_covers` change in every pixel."""
        if not self._covers:
            return []
        shown, beneath = (
            self._render_without(self._texts),
            self._render_without([*self._texts, *self._covers]),
        )
        changed = _at_least(ImageChops.difference(shown, beneath), FAINT).reduce(SQUARE)
        squares = zip(shown.reduce(SQUARE).tobytes(), changed.tobytes(), strict=True)
        return [shade for shade, share in squares if share == 255]

    def _covers_image(self) -> bool:
        """Return whether scanned print lies under a plain shape, or a picture under a black one."""
        covers = self._covers
        has_shape = not set(covers).issubset(self._images)
        if has_shape and self._shades_on_images.count(0) > 3:
            return True
        # A scan may itself lie on a picture, so large pictures stay for one of the two looks.
        small = [n for n in covers if share_within(self._bounds, self._parts[n].rect) < 0.5]
        return any(map(self._uncovers_print, {tuple(covers), tuple(small)} - {()}))

    def _uncovers_print(self, covers: Sequence[int]) -> bool:
        """Return whether print appears when these objects are left out."""
        shown, beneath = (
            self._render_without(self._texts),
            self._render_without([*self._texts, *covers]),
        )
        near_outlines = _at_least(_outlines(shown, FAINT).filter(ImageFilter.BoxBlur(1)), 1)
        lost = ImageChops.subtract(_outlines(beneath, 128), near_outlines)
        shades = beneath.crop(lost.getbbox()).histogram()
        is_print = sum(shades[170:]) > sum(shades) / 2 and any(shades[:120])
        return is_print and lost.histogram()[255] >= LEAST_COVERED

    def _render_without(self, parts: Iterable[int]) -> Image.Image:
        key = tuple(parts)
        if key not in self._renderings:
            self._switch(key, on=False)
            self._renderings[key] = self._page.render(self._scale, grayscale=True).to_pil().copy()
            self._switch(key, on=True)
        return self._renderings[key]

    def _switch(self, parts: Iterable[int], *, on: bool) -> None:
        for number in parts:
            raw.FPDFPageObj_SetIsActive(self._parts[number].object.raw, on)

    def _of_type(self, type: int) -> list[int]:
        return [number for number, part in enumerate(self._parts) if part.object.type == type]

    def _in_stamp(self, rect: Rect) -> bool:
        return any(share_within(rect, stamp) > 0.3 for stamp in self._stamps)

    def _in_pixels(self, rect: Rect) -> tuple[int, int, int, int]:
        a, b, c, d, e, f = self._matrix
        left, bottom, right, top = rect
        x, x_end = a * left + c * top + e, a * right + c * bottom + e
        y, y_end = b * left + d * top + f, b * right + d * bottom + f
        if x > x_end:
            x, x_end = x_end, x
        if y > y_end:
            y, y_end = y_end, y
        return int(x), int(y), int(x_end) + 1, int(y_end) + 1


def _is_significant(letter: str) -> bool:
    """Return whether a hidden letter matters.

    Fonts without a table of their letters give control codes, which count too.
    """
    return letter.isalnum() or unicodedata.category(letter) == "Cc"


def _has_ink(pixels: bytes, size: tuple[int, int], area: tuple[int, int, int, int]) -> bool:
    width, height = size
    x, y, x_end, y_end = area
    if x < 0 or y < 0 or x_end > width or y_end > height:
        x, y, x_end, y_end = max(x, 0), max(y, 0), min(max(x_end, 0), width), min(y_end, height)
    return any(1 in pixels[row + x : row + x_end] for row in range(y * width, y_end * width, width))


def _outlines(grey: Image.Image, least: int) -> Image.Image:
    return _at_least(grey.filter(ImageFilter.FIND_EDGES), least)


def _at_least(grey: Image.Image, least: int) -> Image.Image:
    return grey.point([0] * least + [255] * (256 - least))


def _cells(rect: Rect) -> list[tuple[int, int]]:
    left, bottom, right, top = (int(side // CELL) for side in rect)
    return [(x, y) for x in range(left, right + 1)[:200] for y in range(bottom, top + 1)[:200]]


def _lie_on_each_other(first: Rect, other: Rect) -> bool:
    if first[3] < other[1] or other[3] < first[1] or first[2] < other[0] or other[2] < first[0]:
        return False
    return area_of(intersection(first, other)) > 0.4 * min(area_of(first), area_of(other))


def _is_thick(rect: Rect) -> bool:
    return min(rect[2] - rect[0], rect[3] - rect[1]) > RULE


def _is_tiny(rect: Rect) -> bool:
    return max(rect[2] - rect[0], rect[3] - rect[1]) < SMALLEST_LETTER
