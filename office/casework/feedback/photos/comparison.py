"""Tells a copy of a photo from a new photo of the same place."""

import io
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from PIL.Image import Image

# For brightness and the two colour bands: cells a side, and how far a copy's cell may be off (of
# 255). The worst cell decides: a mean or a perceptual hash would overlook a small repair.
GRIDS = ((48, 14), (16, 12), (16, 12))


def is_copy(photo: bytes, originals: list[bytes]) -> bool:
    """Say whether a JPEG is one of these, perhaps resized, saved again, turned or mirrored.

    It decodes them, so run it in a child process.
    """
    from PIL.Image import Transpose

    if not (bands := _thumbnail_bands(photo)):
        return photo in originals
    variants = [bands, *([band.transpose(way) for band in bands] for way in Transpose)]
    readable = filter(None, map(_thumbnail_bands, originals))
    return any(_match(variant, original) for original in readable for variant in variants)


def _thumbnail_bands(content: bytes) -> list[Image]:
    """Return a JPEG's brightness and colour bands shrunk to `GRIDS`, or none if unreadable."""
    from PIL import Image

    try:
        bands = Image.open(io.BytesIO(content), formats=["JPEG"]).convert("YCbCr").split()
    except OSError:
        return []
    sized = zip(bands, GRIDS, strict=True)
    return [band.resize((side, side), Image.Resampling.BILINEAR) for band, (side, _) in sized]


def _match(first: list[Image], second: list[Image]) -> bool:
    """Return whether no cell of two pictures' bands differs by more than its tolerance."""
    from PIL.ImageChops import difference

    return all(
        max(difference(image, other).tobytes()) <= tolerance
        for image, other, (_, tolerance) in zip(first, second, GRIDS, strict=True)
    )
