"""Sorts the objects of a PDF page into images, printed text and a scan's text layer."""

import ctypes
import math
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cached_property

import pypdfium2 as pdfium
from pypdfium2 import raw

from office.sessions.documents.rendering.layout import Box, Line
from office.sessions.documents.rendering.text_layer import upright_matrix

DEPTH = 8  # a flattened signature has its image five forms deep
M_SEGMENTS = 12  # the outline of an "M" has at least so many
LETTER_HEIGHTS = (5, 150)  # in points
BAR_HEIGHT, MOST_STROKES = 2.5, 5000


class PageObjects:
    """A page's objects by kind.

    Create it before `hide_old_fonts`, which makes printed text look like a text layer.
    """

    def __init__(self, page: pdfium.PdfPage) -> None:
        self._to_shown = upright_matrix(page)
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

    def _add(self, element: pdfium.PdfObject) -> None:
        if element.type == raw.FPDF_PAGEOBJ_TEXT:
            self._texts.append(element)
            if raw.FPDFTextObj_GetTextRenderMode(element) != raw.FPDF_TEXTRENDERMODE_INVISIBLE:
                self._printed.append(element)
        elif element.type == raw.FPDF_PAGEOBJ_IMAGE:
            self.images.append(element)
            self.image_share += (share := self._area_of(element) / self._area)
            if share > 0.9:  # some scanners put their text under the image
                self._printed.clear()
        elif 0 < (segments := raw.FPDFPath_CountSegments(element)) < M_SEGMENTS:
            if len(self._strokes) < MOST_STROKES:
                self._strokes.append(element)
        elif not self.has_outlines and segments >= M_SEGMENTS:
            self.has_outlines = LETTER_HEIGHTS[0] < self.box_of(element).height < LETTER_HEIGHTS[1]

    def box_of(self, element: pdfium.PdfObject) -> Box:
        """Return an object's bounds on the shown page, in points from the top left."""
        return Box("", *self._matrix(element.container).on_rect(*element.get_bounds()))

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

    def _matrix(self, element: pdfium.PdfObject | None) -> pdfium.PdfMatrix:
        if element is None:
            return self._to_shown
        return element.get_matrix().multiply(self._matrix(element.container))
