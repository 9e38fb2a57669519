"""Binds a photograph, or the sheets of a TIFF, as a PDF."""

from __future__ import annotations

from io import BytesIO
from typing import IO

import pypdfium2 as pdfium
from PIL import Image, ImageOps, ImageSequence

from hub.meeting.base import Refused
from office.documents.rendering.pdf import MOST_PAGES

A4_POINTS, A4_PIXELS = 842, 3508  # of its long side, at 300 dpi
MOST_PIXELS = 80_000_000
_FORMATS = ("PNG", "JPEG", "GIF", "TIFF", "WEBP")


def bind(source: IO[bytes], target: IO[bytes]) -> None:
    Image.MAX_IMAGE_PIXELS = None  # ours is checked for each sheet, after a JPEG is scaled down
    source.seek(0)
    with Image.open(source, formats=_FORMATS) as photo, pdfium.PdfDocument.new() as bound:
        photo.draft(None, (A4_PIXELS * 2 // 3,) * 2)
        # The other frames of a GIF or a phone's JPEG are no pages.
        for sheet in ImageSequence.Iterator(photo) if photo.format == "TIFF" else [photo]:
            if sheet.width * sheet.height > MOST_PIXELS or len(bound) >= MOST_PAGES:
                raise Refused("pipeline.too_big")
            _add(bound, _on_paper(sheet))
        bound.save(target)


def _on_paper(sheet: Image.Image) -> Image.Image:
    across, down = (float(dots) for dots in sheet.info.get("dpi", (0, 0)))
    if sheet.mode.startswith("I;16"):
        sheet = sheet.point(lambda grey: grey / 256)
    if sheet.has_transparency_data:
        paper = Image.new("RGBA", sheet.size, "white")
        sheet = Image.alpha_composite(paper, sheet.convert("RGBA"))
    sheet = sheet.convert("L" if sheet.mode in ("1", "L") else "RGB")
    if down and 1.5 < across / down < 2.5:  # a fax has half as many lines as dots
        sheet = sheet.resize((sheet.width, round(sheet.height * across / down)))
    sheet.thumbnail((A4_PIXELS, A4_PIXELS))
    return ImageOps.exif_transpose(sheet)


def _add(bound: pdfium.PdfDocument, sheet: Image.Image) -> None:
    width, height = (side * A4_POINTS / max(sheet.size) for side in sheet.size)
    sheet.save(content := BytesIO(), "JPEG", quality=88)
    content.seek(0)
    image = pdfium.PdfImage.new(bound)
    image.load_jpeg(content, inline=True)
    image.set_matrix(pdfium.PdfMatrix().scale(width, height))
    page = bound.new_page(width, height)
    page.insert_obj(image)
    page.gen_content()
    page.close()
