"""Cuts a map, or another page whose picture is too coarse for its print, into sharper tiles."""

import math
from io import BytesIO

import pypdfium2 as pdfium
from PIL import Image
from pypdfium2 import raw

from office.sessions.documents.rendering import pictures
from office.sessions.documents.rendering.layout import Line
from office.sessions.documents.rendering.missing_fonts import repaint
from office.sessions.documents.rendering.objects import PageObjects

TILE = 1024  # its longest side, in pixels
MAP_SCALE = 2.5  # pixels a point, so a label of 6 points has 15
MOST_PIXELS, LONGEST = 64_000_000, 24 * TILE
MOST_BYTES = 12 << 20  # of a page's tiles: every tablet fetches them for its offline copy
ILLEGIBLE, LEGIBLE = 9, 16  # heights of a word, in pixels
SOME_WORDS = 30
A3_SIDE, SLIDE_SIDE = 1300, 2000  # long sides in points, with some room
SCREEN_SCALE = 1.35  # 96 dpi


def tile_scale(size: tuple[float, float], lines: list[Line], objects: PageObjects) -> float:
    """Return the pixels per point of a page's tiles, or 0 if its picture is sharp enough."""
    shown, wanted = pictures.scale_for(*size), 0.0
    heights = sorted(word.height for line in lines for word in line if word.height > 0.5)
    is_slide = max(size) < SLIDE_SIDE and math.isclose(size[0] / size[1], 16 / 9, rel_tol=0.01)
    if max(size) > A3_SIDE and not is_slide:
        is_scan = objects.image_share > 0.5 and not objects.has_outlines
        wanted = _scan_scale(objects.image_scale, shown) if is_scan else MAP_SCALE
    # On an ordinary sheet, a little small print is a signature or a footnote.
    rank = 0 if max(size) > A3_SIDE else max(SOME_WORDS, len(heights) // 4)
    is_small = rank < len(heights) and heights[rank] * shown < ILLEGIBLE
    if is_small and (rank == 0 or objects.image_share < 0.5):
        wanted = max(wanted, min(LEGIBLE / heights[rank], 6 * shown))
    scale = min(wanted, math.sqrt(MOST_PIXELS / math.prod(size)), LONGEST / max(size))
    return scale if scale > 1.3 * shown else 0


def _scan_scale(native: float, shown: float) -> float:
    # Phones and converters save an A4 scan at a screen's resolution, which makes its page huge.
    is_ordinary = native < SCREEN_SCALE and native < 2.5 * shown
    return 0 if is_ordinary else min(native, MAP_SCALE)


def tiles_of(
    page: pdfium.PdfPage, scale: float, turn: int, lines: list[Line], old_fonts: set[str]
) -> list[list[bytes]]:
    """Return rows of tiles of one size, for the page turned clockwise by `turn`."""
    width, height = (side * scale for side in page.get_size())
    columns, rows = math.ceil(width / TILE), math.ceil(height / TILE)
    across, down = math.ceil(width / columns), math.ceil(height / rows)
    tiles, budget = [], MOST_BYTES // (columns * rows)
    for row in range(rows):  # the whole page would not fit in memory beside its scan
        strip = _strip(page, (across * columns, down * rows), row * down, down)
        if old_fonts:
            repaint(strip, lines, old_fonts, down * rows / page.get_height(), row * down)
        cuts = (strip.crop((x, 0, x + across, down)) for x in range(0, strip.width, across))
        tiles.append([_encoded(cut.rotate(-turn, expand=True), budget) for cut in cuts])
    for _ in range(turn // 90):
        tiles = [[*column] for column in zip(*reversed(tiles), strict=True)]
    return tiles


def _strip(page: pdfium.PdfPage, size: tuple[int, int], top: int, height: int) -> Image.Image:
    bitmap = pdfium.PdfBitmap.new_native(size[0], height, raw.FPDFBitmap_BGR)
    bitmap.fill_rect((255, 255, 255, 255), 0, 0, size[0], height)
    raw.FPDF_RenderPageBitmap(bitmap, page, 0, -top, *size, 0, raw.FPDF_ANNOT)
    strip: Image.Image = bitmap.to_pil()
    return strip


def _encoded(tile: Image.Image, budget: int) -> bytes:
    """Encode a tile as WebP, lowering the quality until it fits a budget in bytes."""
    for quality in (70, 40, 10):
        tile.save(content := BytesIO(), "WEBP", quality=quality, method=1)
        if content.tell() <= budget:
            break
    return content.getvalue()
