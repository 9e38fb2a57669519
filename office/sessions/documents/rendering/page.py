"""Renders one PDF page, and reads its words from its own text or else by OCR.

A turn is a clockwise rotation in degrees. `typed` is the page's own text, and `sample` is text from
the whole file, which helps to recognise old Vietnamese font encodings.
"""

from contextlib import nullcontext
from io import BytesIO

import pypdfium2 as pdfium
from PIL import Image

from office.kit.old_fonts import Passage
from office.sessions.documents.rendering import ocr, pictures, scans
from office.sessions.documents.rendering.formulas import with_formulas
from office.sessions.documents.rendering.frames import has_inked_stamp
from office.sessions.documents.rendering.layout import (
    Box,
    Line,
    beside_labels,
    paragraphs_of,
    rotate_lines,
)
from office.sessions.documents.rendering.messages import RenderedPage
from office.sessions.documents.rendering.missing_fonts import hide_old_fonts, repaint
from office.sessions.documents.rendering.objects import PageObjects
from office.sessions.documents.rendering.stamps import has_stamp, is_doubtful
from office.sessions.documents.rendering.text_layer import in_unicode, lines_on
from office.sessions.documents.rendering.tiles import tile_scale, tiles_of

OCR_SIDES = (2339, 3508)  # A4's long side at 200 and 300 dpi
A4_INCHES = 11.69


def process_page(
    page: pdfium.PdfPage,
    sample: list[Passage],
    with_ocr: bool,
    fields: list[Box],
    hidden: frozenset[int] = frozenset(),
) -> RenderedPage:
    """Render a page and read its words, without the `hidden` letters.

    If it has a sure secrecy stamp, return only that fact.
    """
    size = page.get_size()
    lines = typed = in_unicode(lines_on(page, hidden), sample)
    if (is_marked := has_stamp(typed)) and not is_doubtful(typed):
        return RenderedPage(stamped=True)
    objects, old_fonts = PageObjects(page), hide_old_fonts(page)
    scale, has_graphics = pictures.scale_for(*size), bool(objects.images) or objects.has_outlines
    picture = graphics = _render(page, scale)
    if old_fonts:
        repaint(picture, typed, old_fonts, scale)
    if has_graphics and typed:
        graphics = _graphics(page, objects, typed, scale)
    scanned, blurred, turn = scans.needs_ocr(typed, objects, graphics, scale), False, 0
    may_have_inked_stamp = with_ocr and (has_graphics or scanned)
    if scanned and with_ocr:
        reading, turn = _run_ocr(page, objects, typed)
        if has_stamp(reading.lines, recognised=True):
            if not is_doubtful(reading.lines, recognised=True):
                return RenderedPage(stamped=True)
            is_marked, may_have_inked_stamp = True, False  # its table's cell would pass for a frame
        lines = scans.merged(
            rotate_lines(reading.lines, -turn, *_turned_size(size, turn)), typed, objects
        )
        blurred = reading.is_poor or (not reading.sure and not lines and bool(objects.images))
    if may_have_inked_stamp and _is_stamped(graphics, {0, turn, objects.text_turn}):
        return RenderedPage(stamped=True)
    sharper = tile_scale(size, typed, objects)
    tiles = tiles_of(page, sharper, turn, typed, old_fonts) if sharper else []
    if with_ocr and tiles and has_graphics and _has_stamp_in_corner(tiles):
        return RenderedPage(stamped=True)
    picture = picture.rotate(-turn, expand=True) if turn else picture
    if not turn:
        unread = [] if scanned else [objects.box_of(image) for image in objects.images]
        lines = with_formulas(lines, objects.bars, unread)
    lines = rotate_lines(beside_labels(lines, fields), turn, *size)
    return RenderedPage(
        stamped=is_marked,
        doubtful=is_marked,
        width=picture.width,
        height=picture.height,
        picture=pictures.encoded(picture, bool(objects.images)),
        thumbnail=pictures.thumbnail(picture),
        tiles=tiles,
        paragraphs=paragraphs_of(lines, *_turned_size(size, turn)),
        scanned=scanned,
        blurred=blurred and not tiles,  # OCR reads only the large print of a map
    )


def _turned_size(size: tuple[float, float], turn: int) -> tuple[float, float]:
    return (size[1], size[0]) if turn % 180 else size


def _is_stamped(graphics: Image.Image, turns: set[int]) -> bool:
    """Return whether a page shows an inked stamp at any of these turns.

    A stamp that was added to the file is upright even where the scan is not.
    """
    return any(has_inked_stamp(graphics.rotate(-turn, expand=True)) for turn in turns)


def _has_stamp_in_corner(tiles: list[list[bytes]]) -> bool:
    """Return whether a corner tile has a stamp, which is too small to read on a whole map's
    picture.
    """
    corners = {tiles[row][column] for row in (0, -1) for column in (0, -1)}
    return any(has_inked_stamp(Image.open(BytesIO(tile)).convert("RGB")) for tile in corners)


def _render(page: pdfium.PdfPage, scale: float, *, grey: bool = False) -> Image.Image:
    # pdfium rounds up, and 1280.0001 is not to be 1281.
    picture: Image.Image = page.render(scale * 0.99999, grayscale=grey).to_pil()
    return picture.convert("L" if grey else "RGB")


def _graphics(
    page: pdfium.PdfPage, objects: PageObjects, typed: list[Line], scale: float, grey: bool = False
) -> Image.Image:
    """Draw a page without the text that is already known: a signature may lie over a stamp."""
    with nullcontext() if not typed or scans.is_garbled(typed) else objects.without_text():
        return _render(page, scale, grey=grey)


def _run_ocr(
    page: pdfium.PdfPage, objects: PageObjects, typed: list[Line]
) -> tuple[ocr.Reading, int]:
    """Read a page at its scan's own resolution; return its lines in points, and its turn."""
    native = max((max(image.get_px_size()) for image in objects.images), default=0)
    side = min(max(native, OCR_SIDES[0]), OCR_SIDES[1])
    scale, dpi = side / max(page.get_size()), round(side / A4_INCHES)
    picture = _graphics(page, objects, typed, scale, grey=True)
    reading, turn = ocr.read_page(picture, dpi), 0
    if reading.is_doubtful and (tried := ocr.upright_turn(picture, dpi)):
        other = ocr.read_page(picture.rotate(-tried, expand=True), dpi)
        reading, turn = (other, tried) if other.sure > reading.sure else (reading, 0)
    lines = [[_scaled(word, 1 / scale) for word in line] for line in reading.lines]
    return reading._replace(lines=lines), turn


def _scaled(word: Box, by: float) -> Box:
    return Box(word.text, word.left * by, word.top * by, word.right * by, word.bottom * by)
