"""Pictures in a paper: the one form in which a paper takes them."""

import io
from collections.abc import Sequence
from functools import reduce
from math import ceil

from PIL import ExifTags, Image, ImageChops, ImageOps

from office.kit.images import UNREADABLE, open_image

PIXELS_LIMIT = 25_000_000
KEPT = (1600, 1600)
SMALL = 500_000  # bytes; a larger PNG is a photograph
PALE = 200  # of 255, in each colour: paper, also as a scanner sees it
NOISE = 24  # of 255: what JPEG and scanners add to an even margin


def compact(content: bytes) -> bytes | None:
    """Return a picture as a small, upright PNG or JPEG on white, or None if it is unreadable.

    A result that is passed in again comes back unchanged.
    """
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
    png = _encode(white, "PNG")
    return png if len(png) <= SMALL else _encode(white, "JPEG")


def cropped(content: bytes, crop: Sequence[float]) -> bytes:
    """Return a picture without these shares at its left, top, right and bottom.

    What is unreadable gives nothing.
    """
    left, top, right, bottom = (max(share, 0) for share in crop)
    if not any((left, top, right, bottom)):
        return content
    if (whole := _upright(content, 2 * KEPT[0])) is None or max(left + right, top + bottom) >= 1:
        return b""
    x, y = int(left * whole.width), int(top * whole.height)
    part = whole.crop((x, y, ceil((1 - right) * whole.width), ceil((1 - bottom) * whole.height)))
    return _encode(_on_white(part), "PNG")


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
            with_alpha = picture.convert("RGBA")
    except UNREADABLE:
        return None
    return _encode(_on_white(with_alpha), "PNG")


def bare_photos(content: bytes, sides: tuple[int, ...]) -> list[bytes]:
    """Return an upright JPEG without metadata for each of `sides`, which go from large to small.

    The list is empty for what is no picture.
    """
    if (upright := _upright(content, sides[0])) is None:
        return []
    white = _on_white(upright)
    result = []
    for side in sides:
        white.thumbnail((side, side))
        result.append(_encode(white, "JPEG"))
    return result


def icon(content: bytes, side: int) -> bytes | None:
    """Return a small PNG with its transparency, without margins and notes, or None."""
    if (upright := _upright(content, KEPT[0])) is None:
        return None
    trimmed = upright.crop(_inside_margins(upright))
    trimmed.thumbnail((side, side))
    trimmed.info.clear()
    return _encode(trimmed, "PNG")


def _inside_margins(picture: Image.Image) -> tuple[int, int, int, int] | None:
    """Return the box inside a picture's transparent or pale margin, or None if it has none.

    A coloured ground, such as a flag's, belongs to the picture.
    """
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


def _on_white(picture: Image.Image) -> Image.Image:
    white = Image.new("RGB", picture.size, "white")
    white.paste(picture, mask=picture)
    return white


def _encode(picture: Image.Image, kind: str) -> bytes:
    picture.save(result := io.BytesIO(), kind, quality=88)
    return result.getvalue()
