"""Encodes a page for tablets: 8 greys without loss for plain print, lossy WebP for the rest."""

from io import BytesIO

from PIL import Image, ImageChops

SHORT_SIDE, LONG_SIDE = 1280, 2048  # enough to read; more only makes the first page slower
THUMBNAIL = (200, 283)
SHADES = (0, 48, 96, 140, 180, 214, 238, 255)  # closer near white, where tables are shaded
_GREYS = [min(SHADES, key=lambda shade: abs(shade - grey)) for grey in range(256)]


def scale_for(width: float, height: float) -> float:
    """Return the pixels per point at which a page of this size is rendered."""
    return min(SHORT_SIDE / min(width, height), LONG_SIDE / max(width, height))


def paper_of(grey: Image.Image) -> int:
    return max(range(255, 127, -1), key=grey.histogram().__getitem__)


def dark(grey: Image.Image) -> Image.Image:
    limit = paper_of(grey) * 0.7
    return grey.point(lambda shade: 255 * (shade < limit))


def colour_mask(picture: Image.Image, least: int) -> Image.Image:
    red, green, blue = picture.split()
    most = ImageChops.lighter(ImageChops.difference(red, green), ImageChops.difference(red, blue))
    return most.point(lambda difference: 255 * (difference >= least))


def encoded(picture: Image.Image, has_images: bool) -> bytes:
    """Encode a page as WebP: lossless in a few greys if it is plain print, and otherwise lossy."""
    content = BytesIO()
    if has_images or colour_mask(picture, 12).getbbox():
        picture.save(content, "WEBP", quality=75, method=2)
    else:
        greys = picture.convert("L").point(_GREYS)
        greys.save(content, "WEBP", lossless=True, quality=50, method=4)
    return content.getvalue()


def thumbnail(picture: Image.Image) -> bytes:
    small = picture.copy()
    small.thumbnail(THUMBNAIL)
    small.save(content := BytesIO(), "WEBP", quality=60)
    return content.getvalue()
