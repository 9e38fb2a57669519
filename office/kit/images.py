"""Opens the pictures that people hand in. Decode their pixels only in a child process."""

from io import SEEK_END
from typing import IO
from xml.etree.ElementTree import Element

from PIL import Image
from pillow_heif import register_heif_opener

FORMATS = ("PNG", "JPEG", "GIF", "BMP", "WEBP", "HEIF")
_MAX_BOXES = 16  # before the pixels of a HEIC
# libheif reports a damaged file with EOFError or RuntimeError too.
UNREADABLE = (
    OSError,
    ValueError,
    SyntaxError,
    EOFError,
    RuntimeError,
    Image.DecompressionBombError,
)

# Each further thread would count against the child's memory limit.
register_heif_opener(thumbnails=False, depth_images=False, aux_images=False, decode_threads=1)


def open_image(source: IO[bytes], *more_formats: str) -> Image.Image:
    """Read a picture's header. This, or decoding it later, may raise one of `UNREADABLE`."""
    image = Image.open(source, formats=(*FORMATS, *more_formats))
    if image.format == "HEIF" and _is_cut_off(source):
        raise OSError("image file is truncated")
    return image


def crop_of(source: Element | None) -> tuple[float, ...]:
    """Return the shares that an Open XML `srcRect` cuts off: left, top, right and bottom."""
    values = (source.get(side, "0") for side in "ltrb") if source is not None else "0000"
    return tuple(
        float(value[:-1]) / 100 if value.endswith("%") else float(value) / 100_000
        for value in values
    )


def _is_cut_off(heic: IO[bytes]) -> bool:
    """Return whether a HEIC file's box of pixels runs past the end of the file.

    libheif itself accepts missing tiles.
    """
    length = heic.seek(0, SEEK_END)
    end = 0
    for _ in range(_MAX_BOXES):
        heic.seek(min(end, length))
        header = heic.read(16)
        size = int.from_bytes(header[:4])
        end += int.from_bytes(header[8:]) if size == 1 else size
        if header[4:8] == b"mdat":
            return end > length
    return False
