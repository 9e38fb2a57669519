"""Pictures in a paper: the one form in which a paper takes them."""

from __future__ import annotations

import io
from functools import reduce

from PIL import ExifTags, Image, ImageChops, ImageOps

from office.kit.images import UNREADABLE, open_image

PIXELS_LIMIT = 25_000_000
KEPT = (1600, 1600)
SMALL = 500_000  # bytes; a larger PNG is a photograph
PALE = 200  # of 255, in each colour: paper, also as a scanner sees it
NOISE = 24  # of 255: what JPEG and scanners add to an even margin


def compact(content: bytes) -> bytes | None:
    """Return a picture small enough to be kept with a text, or None. Its result stays as it is."""
    try:
        with open_image(io.BytesIO(content)) as picture:
            if picture.width * picture.height > PIXELS_LIMIT:
                return None
            small = picture.format == "JPEG" or (picture.format == "PNG" and len(content) <= SMALL)
            plain = picture.mode == "RGB" and not picture.has_transparency_data
            upright = picture.getexif().get(ExifTags.Base.Orientation, 1) == 1
            if small and plain and upright and max(picture.size) <= KEPT[0]:
                picture.load()
                return content
            picture.thumbnail(KEPT)
            white = _on_white(ImageOps.exif_transpose(picture).convert("RGBA"))
    except UNREADABLE:
        return None
    png = _saved(white, "PNG")
    return png if len(png) <= SMALL else _saved(white, "JPEG")


def opaque(content: bytes) -> bytes | None:
    """Return a picture as a PNG on white, since PDF/A-1 has no transparency, or None."""
    try:
        with open_image(io.BytesIO(content)) as picture:
            if picture.width * picture.height > PIXELS_LIMIT:
                return None
            if picture.format == "PNG" and not picture.has_transparency_data:
                picture.load()
                return content
            picture.thumbnail(KEPT)
            seen = picture.convert("RGBA")
    except UNREADABLE:
        return None
    return _saved(_on_white(seen), "PNG")


def bare_photos(content: bytes, sides: tuple[int, ...]) -> list[bytes]:
    """Return a JPEG for each longest side, falling: upright, without what the camera noted.

    The list is empty for what is no picture.
    """
    if (upright := _upright(content, sides[0])) is None:
        return []
    white = _on_white(upright)
    result = []
    for side in sides:
        white.thumbnail((side, side))
        result.append(_saved(white, "JPEG"))
    return result


def icon(content: bytes, side: int) -> bytes | None:
    """Return a small PNG with its transparency, without margins and notes, or None."""
    if (upright := _upright(content, KEPT[0])) is None:
        return None
    trimmed = upright.crop(_inside_margins(upright))
    trimmed.thumbnail((side, side))
    trimmed.info.clear()
    return _saved(trimmed, "PNG")


def _inside_margins(picture: Image.Image) -> tuple[int, int, int, int] | None:
    """A margin is transparent or pale. A coloured ground, as a flag's, belongs to the picture."""
    corner = picture.crop((0, 0, 1, 1))
    *colour, opacity = corner.tobytes()
    if opacity <= NOISE:
        ink = picture.getchannel("A")
    elif min(colour) >= PALE:
        apart = ImageChops.difference(_on_white(picture), _on_white(corner).resize(picture.size))
        ink = reduce(ImageChops.lighter, apart.split())
    else:
        return None
    return ink.point(lambda entry: 255 * (entry > NOISE)).getbbox()


def _upright(content: bytes, side: int) -> Image.Image | None:
    try:
        with open_image(io.BytesIO(content)) as picture:
            if picture.width * picture.height > PIXELS_LIMIT:
                return None
            picture.thumbnail((side, side))
            return ImageOps.exif_transpose(picture).convert("RGBA")
    except UNREADABLE:
        return None


def _on_white(seen: Image.Image) -> Image.Image:
    white = Image.new("RGB", seen.size, "white")
    white.paste(seen, mask=seen)
    return white


def _saved(picture: Image.Image, kind: str) -> bytes:
    picture.save(result := io.BytesIO(), kind, quality=88)
    return result.getvalue()
