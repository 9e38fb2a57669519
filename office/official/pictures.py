"""Pictures in a paper: how large they stand, and the one form in which a paper takes them."""

from __future__ import annotations

import io

from PIL import Image

TALLEST = 190.0  # millimetres, so that a heading fits on the same page
PIXELS_LIMIT = 25_000_000
KEPT = (1600, 1600)


def fitted(png: bytes, line: float) -> tuple[float, float]:
    """Return width and height on the page."""
    with Image.open(io.BytesIO(png)) as picture:
        wide, high = picture.size
    scale = min(line / wide, TALLEST / high)
    return wide * scale, high * scale


def opaque(content: bytes) -> bytes | None:
    """Return a picture as a PNG on white, since PDF/A-1 has no transparency, or None."""
    try:
        with Image.open(io.BytesIO(content), formats=("PNG", "JPEG", "GIF", "BMP")) as picture:
            if picture.width * picture.height > PIXELS_LIMIT:
                return None
            if picture.format == "PNG" and not picture.has_transparency_data:
                picture.load()
                return content
            picture.thumbnail(KEPT)
            seen = picture.convert("RGBA")
    except (OSError, ValueError, SyntaxError, Image.DecompressionBombError):
        return None
    white = Image.new("RGB", seen.size, "white")
    white.paste(seen, mask=seen)
    white.save(made := io.BytesIO(), "PNG")
    return made.getvalue()
