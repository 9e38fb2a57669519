"""Phones' photos are read upright and lose their location."""

import io

import pypdfium2 as pdfium
import pytest
from PIL import Image

from office.papers.signing.pdf.views import ink_of
from office.sessions.documents.rendering.photos import bind
from office.text.official.pictures import bare_photos, icon
from tests.office.kit.helpers import phone_photo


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
