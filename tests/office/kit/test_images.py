"""Phones' photos are read upright and lose their location."""

import io

import pypdfium2 as pdfium
import pytest
from PIL import ExifTags, Image

from office.documents.rendering.photos import bind
from office.official.pictures import bare_photos, icon
from office.signing.pdf.views import ink_of


def phone_photo(format: str) -> bytes:
    """Return a photo stored on its side, a HEIC in tiles. Upright, its top right is black."""
    picture = Image.new("RGB", (256, 128), "white")
    picture.paste("black", (0, 0, 64, 32))
    exif = Image.Exif()
    exif[ExifTags.Base.Orientation] = 6
    exif[ExifTags.IFD.GPSInfo] = {ExifTags.GPS.GPSAreaInformation: b"my-home"}
    picture.save(content := io.BytesIO(), format, exif=exif.tobytes(), tile_size=64)
    return content.getvalue()


@pytest.mark.parametrize("format", ["HEIF", "WEBP"])
def test_every_reader_turns_a_photo_and_drops_its_location(format, monkeypatch):
    monkeypatch.setattr(Image, "MAX_IMAGE_PIXELS", Image.MAX_IMAGE_PIXELS)  # `bind` changes it
    content = phone_photo(format)
    assert b"my-home" in content
    assert (b"grid" in content) == (format == "HEIF")
    (jpeg,) = bare_photos(content, (1600,))
    photo = Image.open(io.BytesIO(jpeg)).convert("L")
    assert photo.size == (128, 256)
    assert photo.getpixel((120, 8)) < 30 < photo.getpixel((8, 8))
    bind(io.BytesIO(content), pdf := io.BytesIO())
    with pdfium.PdfDocument(pdf.getvalue()) as document:
        assert document.get_page_size(0) == (421, 842)
    assert b"my-home" not in jpeg + pdf.getvalue() + icon(content, 64) + ink_of(content)
    assert bare_photos(content[:-200], (1600,)) == []
