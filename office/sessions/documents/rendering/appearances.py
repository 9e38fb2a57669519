"""Writes text into an annotation's rectangle, in a font that has the Vietnamese letters."""

import ctypes
import re
from functools import cache
from typing import Any, NamedTuple, Self

import pypdfium2 as pdfium
from PIL import ImageFont
from pypdfium2 import raw

MOST_LETTERS = 10_000  # of one annotation
LEADING, ASCENT = 1.2, 0.95  # in font sizes
PADDING, SMALLEST = 1.0, 2.0  # in points
MEASURED_SIZE = 1000
# A colour, then a rectangle filled with "f", or two filled with "f*", which leaves a border.
_FILLED_RECT = re.compile(r"(?:(\d?\.?\d+) g|((?:\d?\.?\d+ ){3})rg)\s[-\d.\sre]+re\s+f(\*?)")


class Style(NamedTuple):
    """How to write a text.

    `size` shrinks until it fits, and `align` is 0 for left and 1 for right.
    """

    size: float = 12
    family: str = "official"
    colour: tuple[int, int, int] = (0, 0, 0)
    align: float = 0
    multiline: bool = False


class Appearances:
    def __init__(self, page: pdfium.PdfPage) -> None:
        self._page, self._fonts = page, dict[str, Any]()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        for font in self._fonts.values():
            raw.FPDFFont_Close(font)

    def draw_frame(self, widget: Any, appearance: str) -> None:
        """Draw a field's background and border, in the colours of its `appearance` stream."""
        left, bottom, right, top = rect_of(widget)
        for gray, rgb, is_border in _FILLED_RECT.findall(appearance[:1000].partition("BMC")[0]):
            colour = [round(255 * float(part)) for part in rgb.split() or [gray] * 3]
            rect = raw.FPDFPageObj_CreateNewRect(left, bottom, right - left, top - bottom)
            raw.FPDFPageObj_SetFillColor(rect, *colour, 255)
            raw.FPDFPageObj_SetStrokeColor(rect, *colour, 255)
            raw.FPDFPageObj_SetStrokeWidth(rect, 1)
            raw.FPDFPath_SetDrawMode(rect, not is_border, bool(is_border))
            raw.FPDFPage_InsertObject(self._page, rect)

    def write(self, annotation: Any, text: str, style: Style) -> None:
        """Replace an annotation by text.

        The text lies under the other annotations, which may be black bars.
        """
        raw.FPDFAnnot_SetFlags(annotation, raw.FPDF_ANNOT_FLAG_HIDDEN)
        to_page, width, height = self._upright(annotation)
        room = width - 2 * PADDING
        lines, style = _fit(text[:MOST_LETTERS], style, room, height)
        top = height if style.multiline else (height + LEADING * style.size) / 2
        for number, line in enumerate(lines):
            x = PADDING + (room - _width(line, style)) * style.align
            y = top - (ASCENT + number * LEADING) * style.size
            if line and y > 0:
                place = pdfium.PdfMatrix().translate(x, y).multiply(to_page)
                raw.FPDFPage_InsertObject(self._page, self._text(line, style, place))

    def _upright(self, annotation: Any) -> tuple[pdfium.PdfMatrix, float, float]:
        left, bottom, right, top = rect_of(annotation)
        width, height, turn = right - left, top - bottom, self._page.get_rotation()
        if turn % 180 and width > 2 * height:  # the field was turned together with its page
            turn = 0
        corner = ((left, bottom), (right, bottom), (right, top), (left, top))[turn // 90]
        matrix = pdfium.PdfMatrix().rotate(turn, ccw=True).translate(*corner)
        return (matrix, height, width) if turn % 180 else (matrix, width, height)

    def _text(self, line: str, style: Style, place: pdfium.PdfMatrix) -> Any:
        text = raw.FPDFPageObj_CreateTextObj(self._page.pdf, self._font(style.family), style.size)
        raw.FPDFText_SetText(text, _utf16_buffer(line))
        raw.FPDFPageObj_SetFillColor(text, *style.colour, 255)
        raw.FPDFPageObj_Transform(text, *place.get())
        return text

    def _font(self, family: str) -> Any:
        from office.kit.fonts import font_path

        if family not in self._fonts:
            content = font_path(family, 400).read_bytes()
            data = (ctypes.c_uint8 * len(content)).from_buffer_copy(content)
            self._fonts[family] = raw.FPDFText_LoadFont(
                self._page.pdf, data, len(data), raw.FPDF_FONT_TRUETYPE, True
            )
        return self._fonts[family]


def rect_of(annotation: Any) -> tuple[float, float, float, float]:
    """Return left, bottom, right and top; a file may name any two opposite corners."""
    raw.FPDFAnnot_GetRect(annotation, rect := raw.FS_RECTF())
    (left, right), (bottom, top) = sorted((rect.left, rect.right)), sorted((rect.bottom, rect.top))
    return left, bottom, right, top


def _fit(text: str, style: Style, width: float, height: float) -> tuple[list[str], Style]:
    style = style._replace(size=max(min(style.size, height / LEADING, 200), SMALLEST))
    while True:
        lines = _wrap(text, style, width) if style.multiline else [" ".join(text.split())]
        fits = len(lines) * LEADING * style.size <= height + PADDING
        if style.size <= SMALLEST or (fits and all(_width(line, style) <= width for line in lines)):
            return lines, style
        style = style._replace(size=style.size * 0.9)


def _wrap(text: str, style: Style, width: float) -> list[str]:
    lines = []
    for paragraph in text.splitlines():
        lines.append("")
        for word in paragraph.split():
            if lines[-1] and _width(f"{lines[-1]} {word}", style) > width:
                lines.append("")
            lines[-1] = f"{lines[-1]} {word}".lstrip()
    return lines


def _width(text: str, style: Style) -> float:
    return sum(_advance(letter, style.family) for letter in text) * style.size


@cache
def _advance(letter: str, family: str) -> float:
    """Return a letter's width, in font sizes."""
    from office.kit.fonts import font_path

    return (
        ImageFont.truetype(font_path(family, 400), MEASURED_SIZE).getlength(letter) / MEASURED_SIZE
    )


def _utf16_buffer(text: str) -> Any:
    content = f"{text}\0".encode("utf-16-le")
    return (raw.FPDF_WCHAR * (len(content) // 2)).from_buffer_copy(content)
