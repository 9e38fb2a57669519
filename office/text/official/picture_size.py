"""Compute how large a picture stands in a paper."""

import io

from PIL import Image

TALLEST = 190.0  # millimetres, so that a heading fits on the same page


def fit_size(png: bytes, line: float) -> tuple[float, float]:
    """Return a picture's size in millimetres, scaled to fit the width `line` and `TALLEST`."""
    with Image.open(io.BytesIO(png)) as picture:
        wide, high = picture.size
    scale = min(line / wide, TALLEST / high)
    return wide * scale, high * scale
