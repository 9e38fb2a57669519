"""Renders a PDF's pages, finds its signature fields, and makes a picture black and white."""

from io import BytesIO
from typing import Any

import pypdfium2
from PIL import Image, ImageOps
from pyhanko.pdf_utils.form_tools import get_single_field_annot
from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.sign.fields import enumerate_sig_fields

from hub.errors import UserError
from office.kit.images import UNREADABLE, open_image
from office.papers.signing.pdf.certificates import is_test
from office.papers.signing.pdf.structure import pages_in
from office.papers.signing.preview import Layout, Place

SCALE = 2.4
LONGEST_SIDE = 3000  # pixels: a stranger's page may have any size
LARGEST, MOST_PIXELS = (900, 900), 50_000_000
PAPER_FROM = 170  # of 255: whatever is lighter is no ink


def layout_of(pdf: bytes) -> Layout:
    """Return the page sizes, where the signature fields stand, and whether a test key signed."""
    reader = PdfFileReader(BytesIO(pdf), strict=False)
    pages = list(pages_in(reader.root["/Pages"]))
    places = {
        str(name): place
        for name, value, field in enumerate_sig_fields(reader)
        if (place := _place(pages, get_single_field_annot(field.get_object()), value is not None))
    }
    tested = any(is_test(signature.signer_cert) for signature in reader.embedded_regular_signatures)
    document = pypdfium2.PdfDocument(pdf)
    try:
        return Layout([document.get_page_size(n) for n in range(len(pages))], places, tested)
    finally:
        document.close()


def _place(pages: list[Any], widget: Any, signed: bool) -> Place | None:
    """Return where a widget stands, or None if it is on no page."""
    left, bottom, right, top = map(float, widget["/Rect"])
    for number, page in enumerate(pages):
        notes = page["/Annots"] if "/Annots" in page else ()  # `get` follows no link
        if any(note.get_object() is widget for note in notes):
            return Place(number, left, top, right - left, top - bottom, signed)
    return None


def page_of(pdf: bytes, number: int) -> bytes:
    """Render a page as a PNG. The first has the number 0."""
    document, result = pypdfium2.PdfDocument(pdf), BytesIO()
    try:
        document.init_forms()  # or no signature is drawn
        scale = min(SCALE, LONGEST_SIDE / max(document.get_page_size(number)))
        document[number].render(scale=scale).to_pil().save(result, "PNG", compress_level=2)
    finally:
        document.close()
    return result.getvalue()


def ink_of(content: bytes) -> bytes:
    """Return a scan or a transparent picture in black and white, without its margins."""
    try:
        picture = open_image(BytesIO(content))
        if picture.width * picture.height > MOST_PIXELS:
            raise UserError("signing.picture_unreadable")
        upright = ImageOps.exif_transpose(picture).convert("RGBA")
    except UNREADABLE:
        raise UserError("signing.picture_unreadable") from None
    grey = Image.alpha_composite(Image.new("RGBA", upright.size, "white"), upright).convert("L")
    grey.thumbnail(LARGEST)
    inked = ImageOps.autocontrast(grey).point(lambda light: 255 * (light >= PAPER_FROM))
    drawn, result = ImageOps.invert(inked).getbbox(), BytesIO()
    if drawn is None:
        raise UserError("signing.picture_empty")
    inked.crop(drawn).convert("1").save(result, "PNG")
    return result.getvalue()
