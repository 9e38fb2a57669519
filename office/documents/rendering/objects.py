"""Sorts the objects of a PDF page into images, printed text and a scan's text layer."""

from __future__ import annotations

import ctypes
import math
from contextlib import contextmanager
from functools import cached_property
from typing import TYPE_CHECKING

from pypdfium2 import raw

from office.documents.rendering.layout import Box, Line
from office.documents.rendering.text_layer import _upright

if TYPE_CHECKING:
    from collections.abc import Iterator

    import pypdfium2 as pdfium

DEPTH = 8  # a flattened signature has its image five forms deep
M_SEGMENTS = 12  # the outline of an "M" has at least so many
LETTER_HEIGHTS = (5, 150)  # in points
BAR_HEIGHT, MOST_STROKES = 2.5, 5000


class PageObjects:
    """Make it before `hide_old_fonts`, which makes printed text look like a text layer."""

    def __init__(self, page: pdfium.PdfPage) -> None:
        self._to_shown = _upright(page)
        self._texts: list[pdfium.PdfObject] = []
        self._printed: list[pdfium.PdfObject] = []
        self._strokes: list[pdfium.PdfObject] = []
        self.images: list[pdfium.PdfImage] = []
        self.image_share = 0.0  # of the page's area
        self.has_outlines = False  # of what may be letters
        self._area = math.prod(page.get_size())
        is_active = ctypes.c_int()
        for entry in page.get_objects(max_depth=DEPTH):
            raw.FPDFPageObj_GetIsActive(entry, is_active)
            if is_active.value:  # hidden text is switched off
                self._add(entry)

    def _add(self, one: pdfium.PdfObject) -> None:
        if one.type == raw.FPDF_PAGEOBJ_TEXT:
            self._texts.append(one)
            if raw.FPDFTextObj_GetTextRenderMode(one) != raw.FPDF_TEXTRENDERMODE_INVISIBLE:
                self._printed.append(one)
        elif one.type == raw.FPDF_PAGEOBJ_IMAGE:
            self.images.append(one)
            self.image_share += (share := self._area_of(one) / self._area)
            if share > 0.9:  # some scanners put their text under the image
                self._printed.clear()
        elif 0 < (segments := raw.FPDFPath_CountSegments(one)) < M_SEGMENTS:
            if len(self._strokes) < MOST_STROKES:
                self._strokes.append(one)
        elif not self.has_outlines and segments >= M_SEGMENTS:
            self.has_outlines = LETTER_HEIGHTS[0] < self.box_of(one).height < LETTER_HEIGHTS[1]

    def box_of(self, one: pdfium.PdfObject) -> Box:
        return Box("", *self._matrix(one.container).on_rect(*one.get_bounds()))

    @property
    def bars(self) -> list[Box]:
        """The horizontal strokes: borders, underlines and the bars of fractions."""
        boxes = map(self.box_of, self._strokes)
        return [box for box in boxes if box.height < BAR_HEIGHT < box.right - box.left]

    @cached_property
    def image_scale(self) -> float:
        """The pixels per point of the largest image."""
        largest = max(self.images, key=self._area_of)
        return math.sqrt(math.prod(largest.get_px_size()) / max(self._area_of(largest), 1))

    @property
    def text_turn(self) -> int:
        """The clockwise turn of the page that would make its text upright."""
        if not self._texts:
            return 0
        matrix = self._matrix(self._texts[len(self._texts) // 2])
        return -round(math.degrees(math.atan2(matrix.b, matrix.a)) / 90) % 4 * 90

    def split(self, lines: list[Line]) -> tuple[list[Line], list[Line]]:
        """Return the printed lines, and those of the invisible text layer."""
        if len(self._printed) == len(self._texts):
            return lines, []
        boxes = [self.box_of(entry) for entry in self._printed]
        printed: list[Line] = []
        layer: list[Line] = []
        for line in lines:
            is_printed = any(box.holds(line[0]) or line[0].holds(box) for box in boxes)
            (printed if is_printed else layer).append(line)
        return printed, layer

    @contextmanager
    def without_text(self) -> Iterator[None]:
        """Leave the text out of what is rendered meanwhile."""
        for text in self._printed:
            raw.FPDFPageObj_SetIsActive(text, False)
        try:
            yield
        finally:
            for text in self._printed:
                raw.FPDFPageObj_SetIsActive(text, True)

    def _area_of(self, image: pdfium.PdfObject) -> float:
        a, b, c, d, _, _ = self._matrix(image).get()
        return float(abs(a * d - b * c))

    def _matrix(self, one: pdfium.PdfObject | None) -> pdfium.PdfMatrix:
        """Return the matrix from an object's own space to the shown page."""
        if one is None:
            return self._to_shown
        return one.get_matrix().multiply(self._matrix(one.container))
