"""Converts a photograph, or the sheets of a TIFF, to a PDF.

A sheet is one image in the file. A map is a sheet that is larger than A3, and keeps more pixels.
"""

import math
from io import BytesIO
from typing import IO

import pypdfium2 as pdfium
from PIL import ExifTags, Image, ImageOps, ImageSequence

from hub.errors import UserError
from office.kit.images import open_image
from office.sessions.documents.rendering.pdf import MOST_PAGES
from office.sessions.documents.rendering.tiles import A3_SIDE

A4_POINTS, A4_PIXELS = 842, 3508  # of its long side, at 300 dpi
MOST_PIXELS = 80_000_000
MOST_MAP_PIXELS = 145_000_000  # A0 at 300 dpi
A0_POINTS, A0_PIXELS = 3370, 9400  # at 200 dpi
MAP_PIXELS = 5000  # more than A3 has at 300 dpi


def bind(source: IO[bytes], target: IO[bytes]) -> None:
    Image.MAX_IMAGE_PIXELS = None  # ours is checked for each sheet, after a JPEG is scaled down
    source.seek(0)
    with open_image(source, "TIFF") as photo, pdfium.PdfDocument.new() as bound:
        points = _long_side(photo)  # before `draft` changes the size
        if points > A4_POINTS:
            factor = math.ceil(max(photo.size) / A0_PIXELS)
            photo.draft(None, (photo.width // factor or 1, photo.height // factor or 1))
        else:
            photo.draft(None, (A4_PIXELS * 2 // 3,) * 2)
        # The other frames of a GIF or a phone's JPEG are no pages.
        for sheet in ImageSequence.Iterator(photo) if photo.format == "TIFF" else [photo]:
            points = _long_side(sheet) if photo.format == "TIFF" else points
            is_map = points > A4_POINTS
            most_pixels = MOST_MAP_PIXELS if is_map else MOST_PIXELS
            if sheet.width * sheet.height > most_pixels or len(bound) >= MOST_PAGES:
                raise UserError("pipeline.too_big")
            paper = _on_paper(_reduced(sheet), A0_PIXELS) if is_map else _on_paper(sheet, A4_PIXELS)
            _add_page(bound, paper, points)
        bound.save(target)


def _long_side(sheet: Image.Image) -> float:
    """Return the long side of a sheet's page in points: A4's, unless it is a map."""
    dpi, pixels = float(sheet.info.get("dpi", (0, 0))[0]), max(sheet.size)
    exif = sheet.getexif().get_ifd(ExifTags.IFD.Exif) if "exif" in sheet.info else {}
    if pixels <= A4_PIXELS or ExifTags.Base.ExposureTime in exif:
        return A4_POINTS  # a camera's dpi says nothing of the paper
    if dpi >= 99:
        return points if (points := pixels * 72 / dpi) > A3_SIDE else A4_POINTS
    return A0_POINTS if pixels > MAP_PIXELS else A4_POINTS  # 72 and 96 are mere defaults


def _reduced(sheet: Image.Image) -> Image.Image:
    """Shrink a map before it is copied: memory has no room for two."""
    factor = math.ceil(max(sheet.size) / A0_PIXELS)
    return sheet.reduce(factor) if factor > 1 and sheet.mode in ("L", "RGB") else sheet


def _on_paper(sheet: Image.Image, pixels: int) -> Image.Image:
    """Return a sheet upright, opaque and in grey or RGB, with at most `pixels` on each side."""
    across, down = (float(dots) for dots in sheet.info.get("dpi", (0, 0)))
    if sheet.mode.startswith("I;16"):
        sheet = sheet.point(lambda grey: grey / 256)
    if sheet.has_transparency_data:
        paper = Image.new("RGBA", sheet.size, "white")
        sheet = Image.alpha_composite(paper, sheet.convert("RGBA"))
    sheet = sheet.convert("L" if sheet.mode in ("1", "L") else "RGB")
    if down and 1.5 < across / down < 2.5:  # a fax has half as many lines as dots
        sheet = sheet.resize((sheet.width, round(sheet.height * across / down)))
    sheet.thumbnail((pixels, pixels))
    ImageOps.exif_transpose(sheet, in_place=True)
    return sheet


def _add_page(bound: pdfium.PdfDocument, sheet: Image.Image, points: float) -> None:
    width, height = (side * points / max(sheet.size) for side in sheet.size)
    sheet.save(content := BytesIO(), "JPEG", quality=88)
    content.seek(0)
    image = pdfium.PdfImage.new(bound)
    image.load_jpeg(content, inline=True)
    image.set_matrix(pdfium.PdfMatrix().scale(width, height))
    page = bound.new_page(width, height)
    page.insert_obj(image)
    page.gen_content()
    page.close()
