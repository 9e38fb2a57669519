"""Builds a new page from a page's picture and its visible words.

Nothing else of the old one is kept.
"""

import math
from collections.abc import Sequence
from io import BytesIO

from fpdf import FPDF
from fpdf.enums import TextMode
from PIL import Image

from office.kit.fonts import font_path, supported_characters
from office.sessions.documents.content import GRID, Area, Word

MARK = "BẢN SAO đã lược bỏ một số thông tin, không có chữ ký số · Redacted COPY, not signed"
MARK_HEIGHT = 14  # points
MARGIN = 2  # pixels: compression leaves a halo around print


def picture_page(
    tiles: list[list[bytes]], words: Sequence[Word], long_side: float, bars: Sequence[Area]
) -> bytes:
    """Return a one-page PDF of a picture with black bars.

    The words outside the bars are added invisibly, for searching and for screen readers.
    """
    picture = _join_tiles(tiles)
    across, down = (side / GRID for side in picture.size)
    for bar in bars:
        start = int(bar.x * across) - MARGIN, int(bar.y * down) - MARGIN
        right, bottom = (bar.x + bar.width) * across, (bar.y + bar.height) * down
        picture.paste("black", (*start, math.ceil(right) + MARGIN, math.ceil(bottom) + MARGIN))
    width, height = (side * long_side / max(picture.size) for side in picture.size)
    pdf = _blank_pdf(width, height)
    picture.save(content := BytesIO(), "JPEG", quality=85)
    pdf.image(content, 0, 0, width, height)
    pdf.text_mode = TextMode.INVISIBLE
    for word in words:
        text = "".join(filter(supported_characters("serif").__contains__, word.text))
        if not (text and word.width and word.height) or any(bar.touches(word) for bar in bars):
            continue
        pdf.set_font_size(0.75 * word.height * height / GRID)
        pdf.set_stretching(100)
        pdf.set_stretching(100 * word.width * width / GRID / (pdf.get_string_width(text) or 1))
        pdf.text(word.x * width / GRID, (word.y + 0.8 * word.height) * height / GRID, f"{text} ")
    return bytes(pdf.output())


def copy_mark() -> bytes:
    pdf = _blank_pdf(420, MARK_HEIGHT)
    pdf.set_text_color(170, 0, 0)
    pdf.text((pdf.w - pdf.get_string_width(MARK)) / 2, MARK_HEIGHT - 3, MARK)
    return bytes(pdf.output())


def _join_tiles(tiles: list[list[bytes]]) -> Image.Image:
    width, height = Image.open(BytesIO(tiles[0][0])).size
    picture = Image.new("RGB", (width * len(tiles[0]), height * len(tiles)))
    for y, row in enumerate(tiles):
        for x, tile in enumerate(row):
            picture.paste(Image.open(BytesIO(tile)), (x * width, y * height))
    return picture


def _blank_pdf(width: float, height: float) -> FPDF:
    pdf = FPDF(unit="pt", format=(width, height))
    pdf.add_font("serif", fname=font_path("serif", 400))
    pdf.set_font("serif", size=8)
    pdf.add_page()
    return pdf
