"""Makes one page: from its own text where it has one, else by OCR."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from pypdfium2 import raw

from office.documents.rendering import ocr, pictures
from office.documents.rendering.frames import has_framed_stamp
from office.documents.rendering.layout import Box, Line, beside_labels, joined, paragraphs_of
from office.documents.rendering.messages import Made
from office.documents.rendering.repainting import hide_old_fonts, repaint
from office.documents.rendering.stamps import has_stamp
from office.documents.rendering.text_layer import in_unicode, lines_on
from office.kit.old_fonts import readable_words

if TYPE_CHECKING:
    import pypdfium2 as pdfium
    from PIL import Image

    from office.documents.content import Word
    from office.kit.old_fonts import Passage

FEW_WORDS = 60  # a digital signature or a scanner's footer, not the page's text
OCR_SIDES = (2339, 3508)  # A4's long side at 200 and 300 dpi
A4_INCHES = 11.69
_GARBLED = re.compile("[\ufffd\ue000-\uf8ff]")


def made_of(page: pdfium.PdfPage, sample: list[Passage], with_ocr: bool, fields: list[Box]) -> Made:
    """Look at a page and return it, or only that it is stamped."""
    size = page.get_size()
    lines = in_unicode(lines_on(page), sample)
    if has_stamp(lines):
        return Made(stamped=True)
    images = list(page.get_objects([raw.FPDF_PAGEOBJ_IMAGE], max_depth=4))
    picture = _picture(page, lines)
    scanned, blurred = _needs_ocr(lines, images, size, picture), False
    if scanned and with_ocr:
        reading, turn = _recognised(page, images)
        if has_stamp(reading.lines, recognised=True):
            return Made(stamped=True)
        picture, size = picture.rotate(-turn, expand=True), size[::-1] if turn % 180 else size
        lines = _merged(reading.lines, [] if turn else lines)
        blurred = reading.is_poor or (not reading.sure and not lines and bool(images))
    if with_ocr and (images or scanned) and has_framed_stamp(picture):
        return Made(stamped=True)
    lines = beside_labels(lines, fields)
    return _finished(picture, paragraphs_of(lines, *size), bool(images), scanned, blurred)


def _finished(
    picture: Image.Image, paragraphs: list[list[Word]], images: bool, scanned: bool, blurred: bool
) -> Made:
    return Made(
        width=picture.width,
        height=picture.height,
        picture=pictures.encoded(picture, images),
        thumbnail=pictures.thumbnail(picture),
        paragraphs=paragraphs,
        scanned=scanned,
        blurred=blurred,
    )


def _picture(page: pdfium.PdfPage, lines: list[Line]) -> Image.Image:
    scale, hidden = pictures.scale_for(*page.get_size()), hide_old_fonts(page)
    picture = _drawn(page, scale)
    if hidden:
        repaint(picture, lines, hidden, scale)
    return picture


def _drawn(page: pdfium.PdfPage, scale: float, *, grey: bool = False) -> Image.Image:
    # pdfium rounds up, and 1280.0001 is not to be 1281.
    picture: Image.Image = page.render(scale * 0.99999, grayscale=grey).to_pil()
    return picture.convert("L" if grey else "RGB")


def _needs_ocr(
    lines: list[Line],
    images: list[pdfium.PdfImage],
    size: tuple[float, float],
    picture: Image.Image,
) -> bool:
    words = [word.text for line in lines for word in line]
    if not words:
        return bool(pictures.dark(picture.convert("L").reduce(2)).getbbox())  # not a blank page
    if sum(bool(_GARBLED.search(word)) for word in words) > len(words) / 4:
        return True
    if sum(map(_area, images)) < size[0] * size[1] / 2:
        return False
    # Copiers lay the result of an English OCR over a Vietnamese page.
    return len(words) < FEW_WORDS or readable_words(" ".join(words)) < len(words) / 5


def _area(image: pdfium.PdfObject) -> float:
    """Return how much of the page an image covers, through the forms that hold it."""
    area, holder = 1.0, image
    while holder is not None:
        a, b, c, d, _, _ = holder.get_matrix().get()
        area, holder = area * abs(a * d - b * c), holder.container
    return area


def _recognised(page: pdfium.PdfPage, images: list[pdfium.PdfImage]) -> tuple[ocr.Reading, int]:
    """Read a page at its scan's own resolution; return its lines in points, and its turn."""
    native = max((max(image.get_px_size()) for image in images), default=0)
    side = min(max(native, OCR_SIDES[0]), OCR_SIDES[1])
    scale, dpi = side / max(page.get_size()), round(side / A4_INCHES)
    picture = _drawn(page, scale, grey=True)
    reading, turn = ocr.read_page(picture, dpi), 0
    if reading.is_poor and (tried := ocr.upright_turn(picture, dpi)):
        turned = ocr.read_page(picture.rotate(-tried, expand=True), dpi)
        reading, turn = (turned, tried) if turned.sure > reading.sure else (reading, 0)
    lines = [[_scaled(word, 1 / scale) for word in line] for line in reading.lines]
    return reading._replace(lines=lines), turn


def _scaled(word: Box, by: float) -> Box:
    return Box(word.text, word.left * by, word.top * by, word.right * by, word.bottom * by)


def _merged(recognised: list[Line], typed: list[Line]) -> list[Line]:
    """Keep a few typed lines, which are surer than OCR of the same place."""
    words = [word.text for line in typed for word in line]
    if len(words) >= FEW_WORDS or any(map(_GARBLED.search, words)):
        return recognised
    taken = [joined(line) for line in typed]
    free = ([word for word in line if not _is_within(word, taken)] for line in recognised)
    return [*filter(None, free), *typed]


def _is_within(word: Box, lines: list[Box]) -> bool:
    centre = (word.left + word.right) / 2
    return any(line.is_level_with(word) and line.left < centre < line.right for line in lines)
