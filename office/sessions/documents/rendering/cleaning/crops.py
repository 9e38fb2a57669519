"""Paints over the parts of a picture that are cropped away, so that it keeps its size and place.

A view is a black and white image of any size, which is white where the picture is shown.
"""

from io import BytesIO

from PIL import Image, ImageChops, ImageFilter, JpegImagePlugin

VIEW_SIDE = 1024
NOISE = 40  # of 255: a scan's blank paper varies by less


def unseen_part(view: Image.Image, size: tuple[int, int]) -> Image.Image:
    """Return the mask of a picture's pixels that a view neither shows nor borders on."""
    seen = view.resize(size, Image.Resampling.BOX).point(lambda shade: 255 * (shade > 0))
    # Viewers blend a pixel with its neighbours.
    return seen.filter(ImageFilter.BoxBlur(1)).point(lambda shade: 255 * (shade == 0))


def is_blank(picture: Image.Image, mask: Image.Image) -> bool:
    """Return whether the masked part of a picture shows nothing but one colour."""
    plain = picture if picture.mode in ("L", "RGB", "CMYK") else picture.convert("RGBA")
    for band in plain.split():
        shades = [shade for shade, count in enumerate(band.histogram(mask)) if count]
        if shades and shades[-1] - shades[0] >= NOISE:
            return False
    return True


def paint_over(picture: Image.Image, view: Image.Image) -> bool:
    """Paint over what a view does not show of a picture. Return False if nothing was there."""
    unseen = unseen_part(view, picture.size)
    if is_blank(picture, unseen):
        return False
    colour = "white" if picture.mode in ("1", "L", "RGB", "RGBA") else 0
    picture.paste(Image.new(picture.mode, picture.size, colour), mask=unseen)
    return True


def joined(view: Image.Image | None, other: Image.Image) -> Image.Image:
    return other if view is None else ImageChops.lighter(view, other)


def encode_again(picture: Image.Image) -> bytes:
    """Return an opened picture in its own format: a JPEG at its own quality, others without loss.

    It loses its notes, except for colour profile, resolution and which way is up.
    """
    options = {key: picture.info[key] for key in ("icc_profile", "dpi") if picture.info.get(key)}
    kind = picture.format
    if isinstance(picture, JpegImagePlugin.JpegImageFile):
        kind, exif = "JPEG", Image.Exif()
        if (orientation := picture.getexif().get(0x0112, 1)) != 1:
            exif[0x0112] = orientation
            options["exif"] = exif
        sampling = JpegImagePlugin.get_sampling(picture)
        options |= {"qtables": picture.quantization, "subsampling": sampling}
    elif kind == "TIFF":
        options["compression"] = "tiff_lzw"
    plain = picture.copy()  # a TIFF would bring its tags along
    plain.info = {key: value for key, value in picture.info.items() if key == "transparency"}
    plain.save(result := BytesIO(), kind, lossless=True, **options)
    return result.getvalue()
